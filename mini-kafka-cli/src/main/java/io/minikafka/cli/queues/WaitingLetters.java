package io.minikafka.cli.queues;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.records.FilterOptions;
import io.minikafka.cli.records.ShownRecords;
import io.minikafka.common.OffsetRanges;
import io.minikafka.common.RedrivePosition;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.formats.WireFormat;
import io.minikafka.consumer.ConsumerRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Applies the selection of a command to the waiting dead letters of a queue. It changes nothing. */
final class WaitingLetters implements AutoCloseable {
    private final CommonOptions common;
    private final DeadLetterTopic topic;
    private final LetterSelection selection;
    private final ShownRecords records;
    private final LetterReader reader;
    private long selected;

    WaitingLetters(CommonOptions common, DeadLetterTopic topic, LetterSelection selection, ShownRecords records) {
        this.common = common;
        this.topic = topic;
        this.selection = selection;
        this.records = records;
        this.reader = new LetterReader(common, topic, Map.of());
    }

    /**
     * Reads the topic up to the end that it has now. Fails if the selection cannot be decided for a dead letter.
     *
     * @param chooses gets each selected dead letter, and returns whether the plan is to settle it
     */
    LetterPlan plan(Session session, Predicate<ConsumerRecord<byte[], byte[]>> chooses) {
        requireNoSearchInSettings();
        Set<LetterPlace> named = selection.places(topic.name());
        Set<LetterPlace> missing = new LinkedHashSet<>(named);
        Map<TopicPartition, RedrivePosition> positions = session.retrying(() -> topic.positions(session));
        Map<TopicPartition, Long> ends = reader.ends();
        Predicate<ConsumerRecord<byte[], byte[]>> matches = matches(positions, ends);
        List<LetterPlan.Part> parts = new ArrayList<>();
        for (TopicPartition partition : topic.partitions()) {
            parts.add(part(partition, positions.get(partition), ends.get(partition), letter -> {
                boolean isMeant = named.isEmpty() || missing.remove(LetterPlace.of(letter));
                if (!isMeant || selected == selection.max() || !matches.test(letter)) {
                    return false;
                }
                selected++;
                return chooses.test(letter);
            }));
        }
        if (!missing.isEmpty()) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    "no dead letter of queue " + topic.groupId() + " waits at "
                            + missing.stream().map(LetterPlace::toString).collect(Collectors.joining(", ")) + " of "
                            + topic.name() + "; nothing was changed",
                    "mini-kafka queues dead-letters " + topic.groupId()
                            + " shows those that were not retried or discarded yet");
        }
        return new LetterPlan(parts);
    }

    /** The plan without what other commands have settled since it was made. The caller must have its producer epoch. */
    LetterPlan refresh(Session session, LetterPlan plan) {
        Map<TopicPartition, RedrivePosition> positions = topic.stablePositions(session);
        List<LetterPlan.Part> parts = new ArrayList<>();
        for (LetterPlan.Part old : plan.parts()) {
            RedrivePosition now = positions.get(old.partition());
            parts.add(
                    now.equals(old.position())
                            ? old
                            : part(
                                    old.partition(),
                                    now,
                                    old.end(),
                                    letter -> old.chosen().contains(letter.offset())));
        }
        return new LetterPlan(parts);
    }

    /** Reads the chosen dead letters of a part again, in their order. */
    void forEach(LetterPlan.Part part, Consumer<ConsumerRecord<byte[], byte[]>> each) {
        reader.read(
                part.partition(),
                part.position(),
                part.end(),
                () -> !part.chosen().isEmpty(),
                letter -> {
                    if (part.chosen().contains(letter.offset())) {
                        each.accept(letter);
                    }
                });
    }

    private LetterPlan.Part part(
            TopicPartition partition,
            RedrivePosition position,
            long end,
            Predicate<ConsumerRecord<byte[], byte[]>> isChosen) {
        OffsetRanges chosen = new OffsetRanges();
        OffsetRanges kept = new OffsetRanges();
        reader.read(
                partition,
                position,
                end,
                () -> true,
                letter -> (isChosen.test(letter) ? chosen : kept).add(letter.offset()));
        return new LetterPlan.Part(partition, position, end, chosen, position.settle(chosen, kept, end));
    }

    private void requireNoSearchInSettings() {
        Set<String> names =
                common.clientSettings(LetterReader.ownSettings(common, topic)).keySet();
        if (!Collections.disjoint(names, LetterReader.SEARCH_SETTINGS)) {
            throw CliException.usage(
                    "fetch.search and fetch.where of --command-config cannot select dead letters",
                    "use --search or --where");
        }
    }

    /** The broker's search hides the dead letters that do not match, and a position needs those too. So it has a reading of its own. */
    private Predicate<ConsumerRecord<byte[], byte[]>> matches(
            Map<TopicPartition, RedrivePosition> positions, Map<TopicPartition, Long> ends) {
        FilterOptions filter = selection.filter();
        Map<String, String> search =
                new HashMap<>(Map.of("fetch.skip.untestable", "false", "fetch.match.case", "false"));
        filter.addTo(search);
        if (!filter.isInBroker()) {
            return filter.inThisProcess();
        }
        Map<TopicPartition, OffsetRanges> found = new HashMap<>();
        try (LetterReader searching = new LetterReader(common, topic, search)) {
            for (TopicPartition partition : topic.partitions()) {
                OffsetRanges offsets = new OffsetRanges();
                searching.read(
                        partition,
                        positions.get(partition),
                        ends.get(partition),
                        () -> true,
                        letter -> offsets.add(letter.offset()));
                found.put(partition, offsets);
            }
        } catch (BrokerException e) {
            throw e.code() == ErrorCode.INVALID_PARAMS ? new CliException(ExitCode.USAGE, e.getMessage(), "", e) : e;
        }
        return filter.inThisProcess()
                .and(letter -> isTestable(letter, WireFormat.KEY) && isTestable(letter, WireFormat.VALUE))
                .and(letter -> found.get(letter.topicPartition()).contains(letter.offset()));
    }

    /** The broker takes each field of what it cannot decode as null, so its result for such a record means nothing. */
    private boolean isTestable(ConsumerRecord<byte[], byte[]> letter, WireFormat part) {
        if (!selection.filter().mayRead(part) || !records.isUndecodable(letter, part)) {
            return true;
        }
        if (selection.filter().skipsUntestable()) {
            return false;
        }
        throw new CliException(
                ExitCode.FAILED,
                "--where cannot test the dead letter at " + LetterPlace.of(letter) + ", because its "
                        + part.name().toLowerCase(Locale.ROOT)
                        + " names a schema that is unknown, is hidden from this user, or does not fit; nothing was changed",
                "--skip-untestable lets such dead letters wait, and --at selects one by its place");
    }

    @Override
    public void close() {
        reader.close();
    }
}
