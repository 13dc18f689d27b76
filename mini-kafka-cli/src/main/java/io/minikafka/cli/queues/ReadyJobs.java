package io.minikafka.cli.queues;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.CountJobs;
import io.minikafka.common.api.DescribeProducers;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.serialization.ByteArrayDeserializer;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Corrects the counts of a queue whose brokers are too old to do it. They count each offset that no worker has reached as a ready job, so
 * this reads those offsets in partitions with transactions, and subtracts the markers and the records that the queue will skip.
 */
public final class ReadyJobs {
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
    public static DescribeQueues.Group counted(Session session, CommonOptions common, DescribeQueues.Group queue) {
        try {
            Set<TopicPartition> doubtful = withTransactions(session, queue);
            if (doubtful.isEmpty()) {
                return queue;
            }
            try (MiniKafkaConsumer<byte[], byte[]> consumer = open(session, common, queue.groupId)) {
                ReadyJobs jobs = new ReadyJobs(consumer);
                List<DescribeQueues.Partition> partitions = queue.partitions.stream()
                        .map(one -> doubtful.contains(one.partition) ? one.without(jobs.count(one)) : one)
                        .toList();
                return new DescribeQueues.Group(queue.groupId, queue.state, queue.members, partitions, queue.error);
            }
        } catch (CliException | BrokerException | ConfigException unreadable) {
            return queue;
        }
    }

    private static Set<TopicPartition> withTransactions(Session session, DescribeQueues.Group queue) {
        List<TopicPartition> unread = queue.partitions.stream()
                .filter(one -> !one.progress.recounted)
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

    private CountJobs.Count count(DescribeQueues.Partition one) {
        if (offsetsLeft <= 0 || !mayRead()) {
            return new CountJobs.Count(0, one.progress.nextOffset);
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
                bytesLeft -= (long) Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize());
                jobs += record.offset() < end ? 1 : 0;
            }
            reached = Math.min(end, consumer.position(one.partition));
        }
        offsetsLeft -= reached - from;
        return new CountJobs.Count(reached - from - jobs, reached);
    }

    private boolean mayRead() {
        return bytesLeft > 0 && System.nanoTime() - deadlineNanos < 0;
    }
}
