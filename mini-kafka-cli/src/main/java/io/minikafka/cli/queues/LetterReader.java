package io.minikafka.cli.queues;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.QueueHeaders;
import io.minikafka.common.RedrivePosition;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.serialization.ByteArrayDeserializer;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Reads the dead letters of one queue that wait, which are those that were neither retried nor discarded. */
final class LetterReader implements AutoCloseable {
    /** With one of these settings, a consumer gets only some of the records. */
    static final Set<String> SEARCH_SETTINGS = Set.of("fetch.search", "fetch.where");

    private static final Duration POLL = Duration.ofMillis(50);

    private final DeadLetterTopic topic;
    private final Duration timeout;
    private final MiniKafkaConsumer<byte[], byte[]> consumer;
    private long bytesRead;

    /** @param search the settings of the consumer that choose records; empty to read all */
    LetterReader(CommonOptions common, DeadLetterTopic topic, Map<String, String> search) {
        Map<String, String> settings = common.clientSettings();
        settings.keySet().removeAll(SEARCH_SETTINGS);
        settings.putAll(search);
        settings.putAll(ownSettings(common, topic));
        settings.putIfAbsent("fetch.max.wait.ms", "10"); // a fetch at the end of one partition delays the next one
        ByteArrayDeserializer bytes = new ByteArrayDeserializer();
        this.topic = topic;
        this.timeout = Duration.ofMillis(common.timeoutMs());
        this.consumer = new MiniKafkaConsumer<>(settings, bytes, bytes);
    }

    /** The settings that override those of {@code --command-config}. */
    static Map<String, String> ownSettings(CommonOptions common, DeadLetterTopic topic) {
        return Map.of(
                "group.id", topic.redriveId(),
                "enable.auto.commit", "false",
                "auto.offset.reset", "earliest",
                "isolation.level", "read_committed",
                "default.api.timeout.ms", Long.toString(common.timeoutMs()));
    }

    Map<TopicPartition, Long> ends() {
        return consumer.endOffsets(topic.partitions());
    }

    /** The size of all records so far, including those of other queues. */
    long bytesRead() {
        return bytesRead;
    }

    /**
     * Gives {@code each} the dead letters that wait before {@code end}, in their order.
     *
     * @param continues is asked before each record
     * @return the offset of the first record that was not read
     */
    long read(
            TopicPartition partition,
            RedrivePosition position,
            long end,
            BooleanSupplier continues,
            Consumer<ConsumerRecord<byte[], byte[]>> each) {
        if (position.offset() >= end || !continues.getAsBoolean()) {
            return position.offset();
        }
        List<TopicPartition> one = List.of(partition);
        long next = Math.max(position.offset(), consumer.beginningOffsets(one).get(partition));
        consumer.assign(one);
        consumer.seek(partition, next);
        long progressNanos = System.nanoTime();
        while (next < end) {
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                if (record.offset() >= end || !continues.getAsBoolean()) {
                    return Math.min(end, record.offset());
                }
                bytesRead += DeadLetters.bytes(record);
                if (!position.isSettled(record.offset())
                        && DeadLetters.header(record, QueueHeaders.DEAD_GROUP).equals(topic.groupId())) {
                    each.accept(record);
                }
            }
            long reached = consumer.position(partition);
            if (reached < next) {
                throw new BrokerException(
                        ErrorCode.OFFSET_OUT_OF_RANGE, partition + " has lost records while it was read");
            } else if (reached > next) {
                next = reached;
                progressNanos = System.nanoTime();
            } else if (System.nanoTime() - progressNanos > timeout.toNanos()) {
                throw new BrokerException(
                        ErrorCode.REQUEST_TIMED_OUT, "no dead letter came for " + Amount.time(timeout.toMillis()));
            }
        }
        return end;
    }

    @Override
    public void close() {
        consumer.close();
    }
}
