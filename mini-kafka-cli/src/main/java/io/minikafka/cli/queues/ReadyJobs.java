package io.minikafka.cli.queues;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.QueueCount;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeProducers;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.serialization.ByteArrayDeserializer;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Corrects the counts of a queue. The broker counts each offset that no worker has reached as a ready job, so this reads those offsets
 * in partitions with transactions, and subtracts the markers and the records that the queue will skip.
 */
final class ReadyJobs {
    private static final long MAX_READ_OFFSETS = 10_000;
    private static final long MAX_READ_BYTES = 16 << 20;
    private static final Duration MAX_WAIT = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(50);

    private final MiniKafkaConsumer<byte[], byte[]> consumer;
    private final long deadlineNanos = System.nanoTime() + MAX_WAIT.toNanos();
    private long offsetsLeft = MAX_READ_OFFSETS;
    private long bytesLeft = MAX_READ_BYTES;

    private ReadyJobs(MiniKafkaConsumer<byte[], byte[]> consumer) {
        this.consumer = consumer;
    }

    /** What cannot be read within the limits, or by this user, stays counted. */
    static DescribeQueues.Group counted(Session session, CommonOptions common, DescribeQueues.Group queue) {
        try {
            Set<TopicPartition> doubtful = withTransactions(session, queue);
            if (doubtful.isEmpty()) {
                return queue;
            }
            try (MiniKafkaConsumer<byte[], byte[]> consumer = open(session, common, queue.groupId)) {
                ReadyJobs jobs = new ReadyJobs(consumer);
                List<DescribeQueues.Partition> partitions = queue.partitions.stream()
                        .map(one -> doubtful.contains(one.partition) ? without(one, jobs.offsetsWithoutJob(one)) : one)
                        .toList();
                return new DescribeQueues.Group(queue.groupId, queue.state, queue.members, partitions, queue.error);
            }
        } catch (CliException | BrokerException | ConfigException unreadable) {
            return queue;
        }
    }

    private static Set<TopicPartition> withTransactions(Session session, DescribeQueues.Group queue) {
        List<TopicPartition> unread = queue.partitions.stream()
                .filter(one -> one.progress.nextOffset >= 0 && one.progress.nextOffset < one.progress.endOffset)
                .map(one -> one.partition)
                .toList();
        return unread.isEmpty()
                ? Set.of()
                : session.call(new DescribeProducers.Request(unread)).partitions.stream()
                        .filter(one -> one.producers.stream().anyMatch(producer -> producer.coordinatorEpoch >= 0))
                        .map(one -> one.partition)
                        .collect(Collectors.toSet());
    }

    private static MiniKafkaConsumer<byte[], byte[]> open(Session session, CommonOptions common, String groupId) {
        Map<String, String> settings = common.clientSettings();
        settings.keySet().removeAll(LetterReader.SEARCH_SETTINGS);
        settings.put(
                "isolation.level",
                QueueQuery.value(session.get(session.admin().describeGroupConfigs(groupId)), "share.isolation.level"));
        settings.put("enable.auto.commit", "false");
        settings.put("auto.offset.reset", "none");
        settings.put("fetch.max.wait.ms", "10");
        settings.put("default.api.timeout.ms", Long.toString(MAX_WAIT.toMillis()));
        return new MiniKafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private long offsetsWithoutJob(DescribeQueues.Partition one) {
        if (offsetsLeft <= 0 || !mayRead()) {
            return 0;
        }
        List<TopicPartition> only = List.of(one.partition);
        long from = Math.max(
                one.progress.nextOffset, consumer.beginningOffsets(only).get(one.partition));
        long readable =
                Math.min(one.progress.endOffset, consumer.endOffsets(only).get(one.partition));
        long end = Math.min(readable, from + offsetsLeft);
        consumer.assign(only);
        consumer.seek(one.partition, from);
        long reached = from;
        long jobs = 0;
        while (reached < end && mayRead()) {
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                bytesLeft -= DeadLetters.bytes(record);
                jobs += record.offset() < end ? 1 : 0;
            }
            reached = Math.min(end, consumer.position(one.partition));
        }
        offsetsLeft -= reached - from;
        return reached - from - jobs;
    }

    private boolean mayRead() {
        return bytesLeft > 0 && System.nanoTime() - deadlineNanos < 0;
    }

    private static DescribeQueues.Partition without(DescribeQueues.Partition one, long offsets) {
        long fewer = Math.min(offsets, one.count(QueueCount.READY));
        Map<QueueCount, Long> counts = new EnumMap<>(QueueCount.class);
        for (QueueCount count : QueueCount.values()) {
            counts.put(count, one.count(count) - (count == QueueCount.READY ? fewer : 0));
        }
        DescribeQueues.Progress old = one.progress;
        long lag = old.lag - fewer;
        DescribeQueues.Progress progress = new DescribeQueues.Progress(
                old.startOffset,
                old.nextOffset,
                old.endOffset,
                lag,
                lag > 0 ? old.oldestMs : OptionalLong.empty(),
                old.lagUnknown);
        return new DescribeQueues.Partition(one.partition, progress, counts, one.limits, one.deadLetterError);
    }
}
