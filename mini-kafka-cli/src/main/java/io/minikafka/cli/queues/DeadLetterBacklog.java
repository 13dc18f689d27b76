package io.minikafka.cli.queues;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.RedrivePosition;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ListOffsets;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.error.BrokerException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The number of a queue's own dead letters that wait. The dead-letter topic is read to find it, because other queues may share it.
 *
 * @param isExact false if {@code records} is an upper limit, because the topic or the position could not be read, or not all of it
 */
record DeadLetterBacklog(String topic, long records, boolean isExact) {
    private static final long MAX_READ_OFFSETS = 10_000;
    private static final long MAX_READ_BYTES = 16 << 20;

    /** Empty if the queue has no such topic, the user may not see it, or one of its partitions has no leader. */
    static Optional<DeadLetterBacklog> of(Session session, CommonOptions common, String groupId) {
        return DeadLetterTopic.find(session, groupId).flatMap(topic -> of(session, common, topic));
    }

    /** For a table: one word. A script always gets a number. */
    String figure(boolean isForTerminal) {
        return (isExact || !isForTerminal ? "" : "<=") + Amount.count(records);
    }

    /** Such as "2 dead letters in dlq.jobs". */
    String phrase() {
        return (isExact ? "" : "at most ") + Amount.count(records, "dead letter") + " in " + topic;
    }

    private static Optional<DeadLetterBacklog> of(Session session, CommonOptions common, DeadLetterTopic topic) {
        Map<TopicPartition, Long> starts = offsets(session, topic, ListOffsets.EARLIEST);
        Map<TopicPartition, Long> ends = offsets(session, topic, ListOffsets.LATEST);
        if (Math.min(starts.size(), ends.size()) < topic.partitions().size()) {
            return Optional.empty();
        }
        Map<TopicPartition, RedrivePosition> known = positionsIfKnown(session, topic);
        List<Span> spans = topic.partitions().stream()
                .map(one ->
                        new Span(one, known.getOrDefault(one, RedrivePosition.START), starts.get(one), ends.get(one)))
                .filter(span -> span.mostWaiting(span.start) > 0)
                .toList();
        if (spans.isEmpty()) {
            return Optional.of(new DeadLetterBacklog(topic.name(), 0, true));
        }
        try (LetterReader reader = new LetterReader(common, topic, Map.of())) {
            return Optional.of(count(reader, topic.name(), spans, !known.isEmpty()));
        } catch (BrokerException | ConfigException unreadable) {
            long most = spans.stream()
                    .mapToLong(span -> span.mostWaiting(span.start))
                    .sum();
            return Optional.of(new DeadLetterBacklog(topic.name(), most, false));
        }
    }

    private static DeadLetterBacklog count(
            LetterReader reader, String topic, List<Span> spans, boolean knowsPositions) {
        AtomicLong found = new AtomicLong();
        long unread = 0;
        long allowedOffsets = MAX_READ_OFFSETS;
        for (Span span : spans) {
            long from = Math.max(span.start, span.position.offset());
            long end = Math.min(span.end, from + allowedOffsets);
            long reached = reader.read(
                    span.partition,
                    span.position,
                    end,
                    () -> reader.bytesRead() < MAX_READ_BYTES,
                    letter -> found.incrementAndGet());
            allowedOffsets -= end - from;
            unread += span.mostWaiting(Math.max(from, reached));
        }
        return new DeadLetterBacklog(topic, found.get() + unread, unread == 0 && (knowsPositions || found.get() == 0));
    }

    /** Empty if the user may not see them, or if they cannot be read. */
    private static Map<TopicPartition, RedrivePosition> positionsIfKnown(Session session, DeadLetterTopic topic) {
        try {
            return topic.positions(session);
        } catch (CliException unknown) {
            return Map.of();
        }
    }

    private static Map<TopicPartition, Long> offsets(Session session, DeadLetterTopic topic, long timestamp) {
        List<ListOffsets.Partition> asked = topic.partitions().stream()
                .map(one -> new ListOffsets.Partition(one, Optional.empty(), timestamp))
                .toList();
        Map<TopicPartition, Long> offsets = new HashMap<>();
        session.call(new ListOffsets.Request(IsolationLevel.READ_COMMITTED, asked)).partitions.stream()
                .filter(found -> found.error.isEmpty())
                .forEach(found -> offsets.put(found.partition, found.offset));
        return offsets;
    }

    /** The records of a partition, from its first offset to its end. */
    private record Span(TopicPartition partition, RedrivePosition position, long start, long end) {
        long mostWaiting(long from) {
            return position.mostWaiting(from, end);
        }
    }
}
