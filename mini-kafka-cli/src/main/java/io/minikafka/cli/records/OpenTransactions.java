package io.minikafka.cli.records;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.mirror.MirroredTopics;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeProducers;
import io.minikafka.common.api.ListOffsets;
import io.minikafka.common.api.ListTransactions;
import io.minikafka.consumer.Consumer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * The transactions that are open when a command starts. They hold back all later records of their partitions, so a command that
 * reads committed records to the end waits for them, or fails.
 */
public final class OpenTransactions {
    /** Most transactions end sooner, and are not worth a note. */
    static final Duration QUIET = Duration.ofSeconds(5);

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Streams streams;
    private final long startNanos = System.nanoTime();
    private final Map<TopicPartition, Long> awaited = new HashMap<>(); // ends at the start that may not be readable yet
    private boolean isSaid;

    public OpenTransactions(Streams streams) {
        this.streams = streams;
    }

    /** Where the first open transaction of a partition begins. */
    private record Held(TopicPartition partition, long producerId, long fromOffset) {}

    /** Notes that the command needs all records that the partitions have now before {@code untilOffset}. */
    public OpenTransactions in(Session session, Collection<TopicPartition> partitions, long untilOffset) {
        ends(session, partitions, IsolationLevel.READ_UNCOMMITTED)
                .forEach((partition, end) -> awaited.put(partition, Math.min(end, untilOffset)));
        return this;
    }

    /** Returns when those records are readable, and fails at {@code --timeout}. */
    public void await(Session session) {
        while (true) {
            ends(session, awaited.keySet(), IsolationLevel.READ_COMMITTED)
                    .forEach((partition, end) -> awaited.compute(partition, (same, to) -> end < to ? to : null));
            Duration waited = Duration.ofNanos(System.nanoTime() - startNanos);
            if (awaited.isEmpty()) {
                return;
            } else if (streams.interrupts().happened()) {
                throw streams.interrupts().explanation().orElseThrow();
            } else if (waited.compareTo(session.timeout) >= 0) {
                throw CliException.failed(
                        "an open transaction has not ended within " + Amount.time(session.timeout.toMillis())
                                + " (--timeout), so the result would be incomplete",
                        describe(session, awaited.keySet()).orElse("mini-kafka transactions list shows it"));
            } else if (waited.compareTo(QUIET) > 0) {
                sayOnce(session, awaited.keySet());
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    /** The end offsets, which include the records that are still awaited. */
    Map<TopicPartition, Long> endOffsets(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        Map<TopicPartition, Long> ends = new HashMap<>(consumer.endOffsets(partitions));
        ends.replaceAll((partition, end) -> Math.max(end, awaited.getOrDefault(partition, end)));
        return ends;
    }

    /** Names the open transaction in these partitions, if there is one. */
    void sayOnce(Session session, Collection<TopicPartition> partitions) {
        if (!isSaid) {
            describe(session, partitions).ifPresent(text -> {
                isSaid = true;
                streams.out().flush();
                streams.note(text);
            });
        }
    }

    private static Map<TopicPartition, Long> ends(
            Session session, Collection<TopicPartition> partitions, IsolationLevel isolation) {
        List<ListOffsets.Partition> asked = partitions.stream()
                .map(partition -> new ListOffsets.Partition(partition, Optional.empty(), ListOffsets.LATEST))
                .toList();
        return asked.isEmpty() ? Map.of() : session.offsets(new ListOffsets.Request(isolation, asked));
    }

    private Optional<String> describe(Session session, Collection<TopicPartition> partitions) {
        List<TopicPartition> asked = partitions.stream()
                .filter(partition -> !partition.topic().equals("__consumer_offsets")) // holds back nothing
                .sorted()
                .toList();
        try {
            List<Held> held = asked.isEmpty() ? List.of() : held(session.call(new DescribeProducers.Request(asked)));
            return held.isEmpty()
                    ? Optional.empty()
                    : Optional.of(describe(
                            held,
                            session.call(new ListTransactions.Request(0)).transactions,
                            MirroredTopics.of(session)));
        } catch (CliException e) {
            isSaid = true; // the user may not be allowed to know more
            return Optional.empty();
        }
    }

    private static List<Held> held(DescribeProducers.Result found) {
        List<Held> held = new ArrayList<>();
        for (DescribeProducers.Partition partition : found.partitions) {
            partition.producers.stream()
                    .filter(producer -> producer.currentTxnStartOffset >= 0)
                    .min(Comparator.comparingLong(producer -> producer.currentTxnStartOffset))
                    .ifPresent(first ->
                            held.add(new Held(partition.partition, first.producerId, first.currentTxnStartOffset)));
        }
        return held;
    }

    private static String describe(
            List<Held> held, List<ListTransactions.Transaction> open, Map<String, String> mirrorsByTopic) {
        Held first = held.get(0);
        String others = held.size() == 1
                ? ""
                : ", and " + Amount.count(held.size() - 1, "more partition") + " for this or another one";
        String mirror = mirrorsByTopic.get(first.partition().topic());
        String whose = mirror != null
                ? "producer " + first.producerId() + others + "; it is open at the source of mirror " + mirror
                : open.stream()
                        .filter(one -> one.producerId == first.producerId())
                        .findFirst()
                        .map(one -> one.transactionalId + others + "; mini-kafka transactions describe "
                                + one.transactionalId + " shows it, mini-kafka transactions abort "
                                + one.transactionalId + " ends it")
                        .orElseGet(
                                () -> "producer " + first.producerId() + others + "; mini-kafka transactions producers "
                                        + first.partition() + " shows it, mini-kafka transactions abort --producer-id "
                                        + first.producerId() + " " + first.partition() + " ends it");
        return "records of " + first.partition() + " from offset " + first.fromOffset()
                + " on wait for the open transaction of " + whose;
    }
}
