package io.minikafka.cli.queues;

import io.minikafka.common.QueueHeaders;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.Header;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.producer.ProducerRecord;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the parts of a dead letter. */
final class DeadLetters {
    private DeadLetters() {}

    /** The size of its key, value and header values. */
    static long bytes(ConsumerRecord<byte[], byte[]> letter) {
        long bytes = (long) Math.max(0, letter.serializedKeySize()) + Math.max(0, letter.serializedValueSize());
        for (Header header : letter.headers()) {
            bytes += header.value() == null ? 0 : header.value().length;
        }
        return bytes;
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
