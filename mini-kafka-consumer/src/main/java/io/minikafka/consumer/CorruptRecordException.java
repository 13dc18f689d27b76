package io.minikafka.consumer;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;

/**
 * The records at the position are corrupt. The position does not move: the next poll reads them again, and a seek skips
 * them. A share consumer releases them.
 */
@SuppressWarnings("serial") // applications catch it; nobody serializes it
public final class CorruptRecordException extends BrokerException {
    private static final long serialVersionUID = 1L;

    private final TopicPartition partition;
    private final long offset;

    CorruptRecordException(TopicPartition partition, long offset, String why, Throwable cause) {
        super(ErrorCode.CORRUPT_MESSAGE, partition + " cannot be read at offset " + offset + ": " + why, cause);
        this.partition = partition;
        this.offset = offset;
    }

    public TopicPartition topicPartition() {
        return partition;
    }

    /** The position of the consumer. */
    public long offset() {
        return offset;
    }
}
