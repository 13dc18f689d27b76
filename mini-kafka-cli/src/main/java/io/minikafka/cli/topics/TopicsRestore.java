package io.minikafka.cli.topics;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.StartPlace;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.failure.Failures;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.Progress;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.common.api.DescribeTopicRestore;
import io.minikafka.common.api.RestoreTopic;
import io.minikafka.common.error.ErrorCode;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code topics restore}. */
@Command(
        name = "restore",
        description = {
            "Brings a topic back from the bucket into the running cluster, with its offsets, its configs and the offsets"
                    + " of its groups. It overwrites no topic and moves no active group, and prints what is left to do.",
            "The brokers continue after Ctrl-C. Repeat the command to see the outcome, or to continue after a failure."
        })
public final class TopicsRestore extends ClientCommand {
    private static final String TIMES = "a time such as 2026-01-31T12:00:00Z or 2026-01-31T12:00 (in the time zone of"
            + " this machine), an age such as 30m or 2h, or latest";

    @Option(
            names = "--at",
            required = true,
            paramLabel = "TIME",
            description = "Restores the newest restore point up to this time: " + TIMES + ".")
    private String at;

    @Option(names = "--as", paramLabel = "NAME", description = "Gives the restored topic another name.")
    private String newName = "";

    @Option(
            names = "--accept-incomplete",
            description = "Restores the rest if objects are lost, or if a partition has only an earlier state.")
    private boolean acceptIncomplete;

    @Option(
            names = "--accept-new-readers",
            description = "Restores although the ACLs let users read the topic who could not at that time.")
    private boolean acceptNewReaders;

    @Option(names = "--dry-run", description = "Shows the size and the groups, and changes nothing.")
    private boolean dryRun;

    @Parameters(paramLabel = "TOPIC", description = "The name that the topic had at that time.")
    private String topic;

    @Override
    public Integer call() {
        RestoreTopic.Request request =
                new RestoreTopic.Request(topic, atMs(), newName, acceptIncomplete, acceptNewReaders, dryRun);
        streams.interrupts()
                .explain(
                        "stopped waiting",
                        dryRun
                                ? "nothing was changed"
                                : "the brokers continue a restore that has begun, and the same command shows the outcome");
        Progress progress = new Progress(streams);
        DescribeTopicRestore.Result result;
        try (Session session = new Session(common)) {
            result = await(session, request, progress);
        } finally {
            progress.clear();
        }
        if (!result.failure.isEmpty()) {
            throw CliException.failed(result.failure, "");
        }
        if (common.json()) {
            streams.out().json(result);
        } else {
            print(result);
        }
        return ExitCode.OK;
    }

    private long atMs() {
        if (at.equals("latest")) {
            return Long.MAX_VALUE;
        }
        return StartPlace.parseTime(at, InstantSource.system(), ZoneId.systemDefault())
                .orElseThrow(() -> CliException.usage("--at is '" + at + "'", "allowed: " + TIMES))
                .number();
    }

    private DescribeTopicRestore.Result await(Session session, RestoreTopic.Request first, Progress progress) {
        Set<String> said = new HashSet<>();
        RestoreTopic.Request request = first;
        String id = start(session, request);
        while (true) {
            Optional<DescribeTopicRestore.Result> known = describe(session, id);
            if (known.isEmpty()) {
                id = start(session, request);
                continue;
            }
            DescribeTopicRestore.Result now = known.get();
            if (now.ended) {
                return now;
            }
            if (now.timeMs >= 0) { // the next broker has to continue with the same restore point
                request = new RestoreTopic.Request(
                        topic, now.timeMs, newName, acceptIncomplete, acceptNewReaders, dryRun);
            }
            Stream.concat(
                            now.todo.stream(),
                            now.waitingFor.isEmpty() ? Stream.empty() : Stream.of("Waiting: " + now.waitingFor))
                    .filter(said::add)
                    .forEach(sentence -> {
                        progress.clear();
                        streams.note(sentence);
                    });
            progress.show(() -> now.timeMs < 0
                    ? "reading the restore point"
                    : Progress.bar(now.copiedOffsets, now.offsets) + " of " + Amount.bytes(now.bytes));
        }
    }

    private static String start(Session session, RestoreTopic.Request request) {
        return session.retrying(() -> session.call(request)).restoreId;
    }

    /** Empty if the broker of the run has stopped. */
    private static Optional<DescribeTopicRestore.Result> describe(Session session, String id) {
        return session.retrying(() -> Failures.unless(
                ErrorCode.RESOURCE_NOT_FOUND, () -> session.call(new DescribeTopicRestore.Request(id))));
    }

    private void print(DescribeTopicRestore.Result result) {
        Output out = streams.out();
        boolean isRenamed = !newName.isEmpty() && !newName.equals(topic);
        out.line("topic " + topic + (dryRun ? " would be restored" : " was restored")
                + (isRenamed ? " as " + newName : "")
                + " from " + Instant.ofEpochMilli(result.timeMs) + ": " + Amount.count(result.partitions, "partition")
                + ", " + Amount.bytes(result.bytes) + (dryRun ? "; nothing was changed" : ""));
        if (!result.groups.isEmpty()) {
            out.line("with the offsets of the groups " + SafeText.of(String.join(", ", result.groups)));
        }
        List<String> todo = new ArrayList<>(result.todo);
        todo.add(
                isRenamed
                        ? "Point the clients to " + newName + ". ACLs and schema subjects that name " + topic
                                + " do not apply to it"
                        : "Restart the clients that have used " + topic + " since that time");
        out.line("left to do:");
        todo.forEach(sentence -> out.line("- " + SafeText.of(sentence)));
    }
}
