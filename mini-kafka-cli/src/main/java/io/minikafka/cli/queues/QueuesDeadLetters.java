package io.minikafka.cli.queues;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.records.ShownRecords;
import io.minikafka.common.QueueHeaders;
import io.minikafka.common.api.CountDeadLetters;
import io.minikafka.common.api.LetterRange;
import io.minikafka.common.api.SettleDeadLetters;
import io.minikafka.common.record.Header;
import io.minikafka.consumer.ConsumerRecord;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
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
public final class QueuesDeadLetters extends ClientCommand {
    @Mixin
    private LetterSelection selection;

    @Option(
            names = "--state",
            paramLabel = "STATE",
            description =
                    "Shows the dead letters in this state: pending (the default), retried, discarded, or settled if it is"
                            + " not known which of the two.")
    private String state = "pending";

    @Parameters(paramLabel = "GROUP", description = "Id of the share group.")
    private String groupId;

    @Override
    public Integer call() {
        selection.check();
        boolean isPending = state.equals("pending");
        if (!isPending
                && (selection.isGiven()
                        || !List.of("retried", "discarded", "settled").contains(state))) {
            throw CliException.usage(
                    "--state is '" + state + "'",
                    "allowed: pending, or without a selection retried, discarded or settled");
        }
        try (Session session = new Session(common);
                ShownRecords records = new ShownRecords(common, streams, "queues dead-letters");
                LetterSteps steps = new LetterSteps(session, common, streams, groupId, selection)) {
            LetterTable table = new LetterTable(records, steps.reader);
            if (isPending) {
                steps.plan(
                        SettleDeadLetters.LIST,
                        false,
                        Optional.empty(),
                        common.json() ? places -> steps.reader.read(places, records::printJson) : table::add);
            } else {
                readSettled(session, steps.reader, common.json() ? records::printJson : table::addLetter);
            }
            table.printTo(streams.out());
            if (table.isEmpty() && !common.json()) {
                streams.out()
                        .line(
                                isPending
                                        ? selection.noneIn(steps.topic)
                                        : steps.topic + " has no " + state + " dead letters of this queue");
            }
        }
        return ExitCode.OK;
    }

    private void readSettled(Session session, LetterReader reader, Consumer<ConsumerRecord<byte[], byte[]>> each) {
        CountDeadLetters.Group counted = QueueMethods.countDeadLetters(session, groupId);
        List<LetterRange> settled = counted.settled.orElseThrow(
                () -> CliException.failed("the states of the dead letters are unknown", counted.reason.orElse("")));
        Map<String, List<LetterRange>> ranges = Map.of("retried", counted.retried, "discarded", counted.discarded);
        byte[] own = groupId.getBytes(StandardCharsets.UTF_8);
        for (LetterRange range : ranges.getOrDefault(state, settled)) {
            reader.read(range, letter -> {
                Header group = letter.headers().lastHeader(QueueHeaders.DEAD_GROUP);
                boolean hasOutcome = ranges.values().stream()
                        .flatMap(List::stream)
                        .anyMatch(one -> one.partition == range.partition
                                && one.from <= letter.offset()
                                && letter.offset() < one.to);
                if (group != null && Arrays.equals(group.value(), own) && hasOutcome == ranges.containsKey(state)) {
                    each.accept(letter);
                }
            });
        }
    }
}
