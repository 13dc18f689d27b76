package io.minikafka.broker.topic.config;

import io.minikafka.common.record.Compression;
import java.util.Map;
import java.util.Optional;

/**
 * How the batches of a topic are compressed.
 *
 * @param type the codec for all batches; empty to keep the producer's
 * @param level the level of that codec
 */
public record TopicCompression(Optional<Compression> type, int level) {
    static final String PRODUCER = "producer";
    static final String UNCOMPRESSED = "uncompressed";

    /** Kafka's values of {@code compression.type} for topics and brokers. */
    static final String[] NAMES = {PRODUCER, UNCOMPRESSED, "gzip", "snappy", "lz4", "zstd"};

    /** @param levels by codec; codecs without levels are absent */
    static TopicCompression of(String name, Map<Compression, Integer> levels) {
        if (name.equals(PRODUCER)) {
            return new TopicCompression(Optional.empty(), 0);
        }
        Compression type = name.equals(UNCOMPRESSED) ? Compression.NONE : Compression.ofName(name);
        return new TopicCompression(Optional.of(type), levels.getOrDefault(type, type.defaultLevel()));
    }
}
