package io.minikafka.cli.records;

import io.minikafka.cli.failure.CliException;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.consumer.ConsumerRebalanceListener;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads as a member of a group: each assigned partition to its end at the time of the assignment, or without an end. */
final class GroupSource implements Source {
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration COORDINATOR_TIMEOUT = Duration.ofSeconds(1);
    private static final long UNKNOWN = -1;

    private final MiniKafkaConsumer<byte[], byte[]> consumer;
    private final Optional<OpenTransactions> toEnd;
    private final boolean isFiltered;
    private final long assignmentTimeoutNanos;
    private final long startNanos = System.nanoTime();
    private final Map<TopicPartition, Long> ends = new HashMap<>(); // of the assigned partitions
    private final Map<TopicPartition, Long> processed = new HashMap<>(); // by this member, of assigned partitions
    private final Map<TopicPartition, Long> uncommitted = new HashMap<>();
    private final long commitIntervalNanos;
    private long uncommittedSinceNanos;
    private boolean isPolling;

    /**
     * @param toEnd gives the ends; empty to read on for ever
     * @param assignmentTimeout for the first partition, since other members may own all of them
     * @param isFiltered whether the broker leaves out records, which count as processed
     * @param commitInterval how long a commit waits, so that a closed output shows before
     */
    GroupSource(
            MiniKafkaConsumer<byte[], byte[]> consumer,
            List<String> topics,
            Optional<OpenTransactions> toEnd,
            Duration assignmentTimeout,
            boolean isFiltered,
            Duration commitInterval) {
        this.commitIntervalNanos = commitInterval.toNanos();
        this.isFiltered = isFiltered;
        this.consumer = consumer;
        this.toEnd = toEnd;
        this.assignmentTimeoutNanos = assignmentTimeout.toNanos();
        consumer.subscribe(topics, new Assignment());
    }

    private final class Assignment implements ConsumerRebalanceListener {
        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            partitions.forEach(partition -> ends.put(partition, UNKNOWN));
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            try {
                if (isPolling) { // otherwise the consumer closes, perhaps because the output has failed
                    commit();
                }
            } catch (BrokerException e) {
                return; // the next owner prints the records again
            } finally {
                onPartitionsLost(partitions);
            }
        }

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            partitions.forEach(ends::remove);
            partitions.forEach(processed::remove);
            partitions.forEach(uncommitted::remove);
        }
    }

    @Override
    public List<ConsumerRecord<byte[], byte[]>> next() {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        isPolling = true;
        try {
            consumer.poll(POLL).forEach(records::add);
        } finally {
            isPolling = false;
        }
        if (ends.isEmpty() && toEnd.isPresent() && System.nanoTime() - startNanos > assignmentTimeoutNanos) {
            requireCoordinator();
            if (consumer.groupMetadata().generationId() <= 0) {
                throw CliException.failed(
                        "this consumer could not join the group",
                        "mini-kafka doctor looks for the cause, such as a full disk");
            }
            throw CliException.failed(
                    "the group has assigned no partition to this consumer; other members own them",
                    "mini-kafka groups describe shows the owners; --follow waits until they leave");
        }
        return records;
    }

    /** Fails with the reason if the coordinator does not answer. Joining the group goes on trying, and says nothing. */
    private void requireCoordinator() {
        consumer.committed(
                Set.of(new TopicPartition(consumer.subscription().iterator().next(), 0)), COORDINATOR_TIMEOUT);
    }

    @Override
    public boolean isDone() {
        passMarkers();
        if (!uncommitted.isEmpty() && System.nanoTime() - uncommittedSinceNanos >= commitIntervalNanos) {
            uncommittedSinceNanos = System.nanoTime();
            consumer.commitAsync(offsets(), (sent, failure) -> {
                if (failure == null) {
                    sent.forEach((partition, next) -> uncommitted.remove(partition, next.offset()));
                }
            });
        }
        if (toEnd.isEmpty() || ends.isEmpty()) {
            return false;
        }
        List<TopicPartition> unknown = ends.keySet().stream()
                .filter(partition -> ends.get(partition) == UNKNOWN)
                .toList();
        if (!unknown.isEmpty()) {
            ends.putAll(toEnd.get().endOffsets(consumer, unknown));
        }
        return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
    }

    /** Markers of transactions are no records, but would count as lag. All records that were polled are processed now. */
    private void passMarkers() {
        Map<TopicPartition, Long> passed = new HashMap<>();
        for (TopicPartition partition : (isFiltered ? ends : processed).keySet()) {
            long position = consumer.position(partition);
            if (position > processed.getOrDefault(partition, 0L)) {
                passed.put(partition, position);
            }
        }
        processed(passed);
    }

    @Override
    public long remaining() {
        return ends.entrySet().stream()
                .filter(end -> end.getValue() != UNKNOWN)
                .mapToLong(end -> Math.max(0, end.getValue() - consumer.position(end.getKey())))
                .sum();
    }

    @Override
    public void processed(Map<TopicPartition, Long> nextOffsets) {
        if (uncommitted.isEmpty()) {
            uncommittedSinceNanos = System.nanoTime();
        }
        nextOffsets.forEach((partition, next) -> {
            if (ends.containsKey(partition)) {
                uncommitted.put(partition, next);
                processed.put(partition, next);
            }
        });
    }

    @Override
    public void commit() {
        if (!uncommitted.isEmpty()) {
            consumer.commitSync(offsets());
            uncommitted.clear();
        }
    }

    /** A position moves back if its topic was created again, or has lost records. */
    private Map<TopicPartition, OffsetAndMetadata> offsets() {
        Map.copyOf(uncommitted)
                .forEach((partition, next) -> uncommitted.put(partition, Math.min(next, consumer.position(partition))));
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        uncommitted.forEach((partition, next) -> offsets.put(partition, new OffsetAndMetadata(next)));
        return offsets;
    }
}
