package io.minikafka.cli.flow;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import io.minikafka.cli.groups.VerdictText;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.api.DescribeFlow;
import io.minikafka.common.api.DescribeFlow.Link;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code flow}. */
@Command(
        name = "flow",
        description = "Shows which clients write to each topic, and which groups, queues and mirrors read it, with"
                + " their rates over 30 to 60 seconds, their lag and their verdicts.")
public final class FlowCommand extends SessionCommand {
    @Parameters(arity = "0..1", paramLabel = "TOPIC", description = "Shows only this topic.")
    private String topic;

    @Override
    protected void run(Session session) {
        DescribeFlow.Result flow =
                session.getOfTopic(topic, session.calling(new DescribeFlow.Request(Optional.ofNullable(topic))));
        if (common.json()) {
            streams.out().json(flow);
        } else if (flow.topics.isEmpty()) {
            streams.out().line(session.none("topics", "mini-kafka topics create makes one"));
        } else {
            print(flow);
        }
        streams.out().flush();
        flow.missing.forEach(streams::warn);
    }

    private void print(DescribeFlow.Result flow) {
        Map<String, List<Link>> writers = flow.writers.stream().collect(Collectors.groupingBy(link -> link.topic));
        Map<String, List<Link>> readers = flow.readers.stream().collect(Collectors.groupingBy(link -> link.topic));
        TextTable table = new TextTable("TOPIC, WRITERS AND READERS", ">RECORDS/MIN", ">LAG", "VERDICT");
        for (DescribeFlow.Topic one : flow.topics) {
            table.row(one.name, Amount.countOrUnknown(one.writtenPerMinute, one.writtenPerMinute < 0), "", "");
            writers.getOrDefault(one.name, List.of()).forEach(link -> addRow(table, "<-", link));
            readers.getOrDefault(one.name, List.of()).forEach(link -> addRow(table, "->", link));
        }
        table.printTo(streams.out());
    }

    private static void addRow(TextTable table, String arrow, Link link) {
        boolean hasLag = link.lag >= 0 || link.kind.equals(Link.GROUP) || !link.verdict.isEmpty();
        table.row(
                "  " + arrow + " " + name(link),
                Amount.countOrUnknown(link.perMinute, link.perMinute < 0),
                hasLag ? Amount.countOrUnknown(link.lag, link.lag < 0) : "",
                VerdictText.name(link.verdict));
    }

    private static String name(Link link) {
        String name = switch (link.kind) {
            case Link.OTHER -> link.name.isEmpty() ? "unnamed writers" : link.name;
            case Link.MIRROR -> link.name.isEmpty() ? "mirrors of other clusters" : "mirror " + link.name;
            default -> link.kind + " " + (link.name.isEmpty() ? "without an id" : link.name);
        };
        return name
                + (link.user.isEmpty() ? "" : " of user " + link.user)
                + (link.hosts.isEmpty() ? "" : " at " + String.join(", ", link.hosts));
    }
}
