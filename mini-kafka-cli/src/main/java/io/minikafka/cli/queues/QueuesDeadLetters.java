package io.minikafka.cli.queues;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.records.ShownRecords;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.api.SettleDeadLetters;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code queues dead-letters}. */
@Command(
        name = "dead-letters",
        description = {
            "Shows the dead letters of a queue that were neither retried nor discarded, with their "
                    + "partitions, offsets and reasons.",
            "The table shows the first 100, and truncates long texts. --json prints all of them in full, "
                    + "as consume does."
        },
        footer = {"Example:", "  mini-kafka queues dead-letters mailers --search 'disk quota'"})
public final class QueuesDeadLetters implements Callable<Integer> {
    private final Streams streams;

    @Mixin
    private CommonOptions common;

    @Mixin
    private LetterSelection selection;

    @Parameters(paramLabel = "GROUP", description = "Id of the share group.")
    private String groupId;

    public QueuesDeadLetters(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() {
        selection.check();
        try (Session session = new Session(common);
                ShownRecords records = new ShownRecords(common, streams, "queues dead-letters");
                LetterSteps steps = new LetterSteps(session, common, streams, groupId, selection)) {
            LetterTable table = new LetterTable(records, steps.reader);
            steps.plan(
                    SettleDeadLetters.LIST,
                    false,
                    Optional.empty(),
                    common.json() ? places -> steps.reader.read(places, records::printJson) : table::add);
            table.printTo(streams.out());
            if (table.isEmpty() && !common.json()) {
                streams.out().line(selection.noneIn(steps.topic));
            }
        }
        return ExitCode.OK;
    }
}
