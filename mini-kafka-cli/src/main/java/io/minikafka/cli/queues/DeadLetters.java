package io.minikafka.cli.queues;

import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.QueueHeaders;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.Header;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.producer.ProducerRecord;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** Reads the dead letters of a group that were not copied back yet, up to the end that their topic had at first. */
final class DeadLetters {
    private static final Duration POLL = Duration.ofMillis(200);

    private final MiniKafkaConsumer<byte[], byte[]> consumer;
    private final Map<TopicPartition, Long> ends;
    private final Duration timeout;

    DeadLetters(MiniKafkaConsumer<byte[], byte[]> consumer, Map<TopicPartition, Long> ends, Duration timeout) {
        this.consumer = consumer;
        this.ends = ends;
        this.timeout = timeout;
    }

    /** Gives {@code each} the letters of {@code groupId} in parts, with the offsets to commit after them. */
    void read(
            String groupId,
            BiConsumer<List<ConsumerRecord<byte[], byte[]>>, Map<TopicPartition, OffsetAndMetadata>> each) {
        consumer.unsubscribe(); // forgets the positions of an earlier reading
        consumer.assign(ends.keySet());
        Map<TopicPartition, OffsetAndMetadata> done = positions();
        long progressNanos = System.nanoTime();
        while (!done.entrySet().stream().allMatch(at -> at.getValue().offset() == ends.get(at.getKey()))) {
            List<ConsumerRecord<byte[], byte[]>> letters = new ArrayList<>();
            for (ConsumerRecord<byte[], byte[]> letter : consumer.poll(POLL)) {
                if (letter.offset() < ends.get(letter.topicPartition())
                        && header(letter, QueueHeaders.DEAD_GROUP).equals(groupId)) {
                    letters.add(letter);
                }
            }
            Map<TopicPartition, OffsetAndMetadata> next = positions();
            if (!next.equals(done)) {
                each.accept(letters, next);
                done = next;
                progressNanos = System.nanoTime();
            } else if (System.nanoTime() - progressNanos > timeout.toNanos()) {
                throw new BrokerException(
                        ErrorCode.REQUEST_TIMED_OUT, "no dead letter came for " + Amount.time(timeout.toMillis()));
            }
        }
    }

    private Map<TopicPartition, OffsetAndMetadata> positions() {
        Map<TopicPartition, OffsetAndMetadata> positions = new HashMap<>();
        ends.forEach((partition, end) ->
                positions.put(partition, new OffsetAndMetadata(Math.min(end, consumer.position(partition)))));
        return positions;
    }

    /**
     * The record that a letter was made from. Empty if the letter has no copy of it, or if it names a partition that is not
     * in {@code allowed}: whoever may write a letter must not choose another topic with it.
     */
    static Optional<ProducerRecord<byte[], byte[]>> original(
            ConsumerRecord<byte[], byte[]> letter, Set<TopicPartition> allowed) {
        String topic = header(letter, QueueHeaders.DEAD_TOPIC);
        String number = header(letter, QueueHeaders.DEAD_PARTITION);
        List<Header> own = letter.headers().stream()
                .filter(header -> !header.key().startsWith(QueueHeaders.DEAD_PREFIX))
                .filter(header -> !QueueHeaders.isTime(header))
                .toList();
        boolean hasCopy = letter.key() != null || letter.value() != null || !own.isEmpty();
        if (!hasCopy
                || !number.matches("[0-9]{1,9}")
                || !allowed.contains(new TopicPartition(topic, Integer.parseInt(number)))) {
            return Optional.empty();
        }
        return Optional.of(new ProducerRecord<>(topic, Integer.valueOf(number), letter.key(), letter.value(), own));
    }

    /** Empty text if the letter has no such header. */
    static String header(ConsumerRecord<byte[], byte[]> letter, String name) {
        Header header = letter.headers().lastHeader(name);
        return header == null || header.value() == null ? "" : new String(header.value(), StandardCharsets.UTF_8);
    }
}
