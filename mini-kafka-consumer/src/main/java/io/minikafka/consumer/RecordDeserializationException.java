package io.minikafka.consumer;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.Headers;
import io.minikafka.common.record.TimestampType;
import java.nio.ByteBuffer;
import java.util.Locale;

/**
 * A deserializer failed. The position stays at the record; {@code seek(partition, offset + 1)} skips it. The exception has
 * the record as it was received, for example to send it to a dead letter topic. A share consumer releases the record.
 */
@SuppressWarnings("serial") // applications catch it; nobody serializes it
public final class RecordDeserializationException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The part of the record that could not be deserialized. */
    public enum DeserializationExceptionOrigin {
        KEY,
        VALUE
    }

    private final DeserializationExceptionOrigin origin;
    private final ConsumerRecord<byte[], byte[]> record;

    /**
     * Tests may create it too, for {@link MockConsumer#setPollException}.
     *
     * @param record as it was received
     */
    public RecordDeserializationException(
            DeserializationExceptionOrigin origin, ConsumerRecord<byte[], byte[]> record, RuntimeException cause) {
        super(
                "the " + origin.name().toLowerCase(Locale.ROOT) + " of " + record.topicPartition() + " at offset "
                        + record.offset() + " cannot be deserialized: " + cause,
                cause);
        this.origin = origin;
        this.record = record;
    }

    public DeserializationExceptionOrigin origin() {
        return origin;
    }

    public TopicPartition topicPartition() {
        return record.topicPartition();
    }

    public long offset() {
        return record.offset();
    }

    /** In ms since the epoch; {@link #timestampType} says whose clock. */
    public long timestamp() {
        return record.timestamp();
    }

    public TimestampType timestampType() {
        return record.timestampType();
    }

    /** The serialized key; null if the record has none. */
    public ByteBuffer keyBuffer() {
        return record.key() == null ? null : ByteBuffer.wrap(record.key());
    }

    /** The serialized value; null if the record has none. */
    public ByteBuffer valueBuffer() {
        return record.value() == null ? null : ByteBuffer.wrap(record.value());
    }

    public Headers headers() {
        return record.headers();
    }
}
