package io.minikafka.broker.group.offsets;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;

/**
 * A change of a committed offset by an administrator. The result stays within the log.
 *
 * @param topicId of the partition's topic
 * @param leaderEpoch of the partition, read before {@code logEnd}. If the log loses records, a later epoch gives their offsets to
 *     new ones
 * @param logStart the lowest result
 * @param logEnd the highest result
 * @param how the meaning of {@code value}
 */
public record OffsetMove(
        TopicPartition partition, String topicId, int leaderEpoch, long logStart, long logEnd, How how, long value) {
    public enum How {
        /** To the offset {@code value}. */
        TO,
        /** By {@code value}, from the committed offset. */
        BY
    }

    /** Returns the new offset. Throws a {@link BrokerException} if the change needs a committed offset and there is none. */
    public long from(long committed) {
        if (how == How.TO) {
            return clamped(value);
        }
        if (committed < 0) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMS,
                    "nothing is committed for " + partition
                            + " that could be shifted; allowed: \"earliest\", \"latest\", an offset or a time");
        }
        boolean beyond = value > 0 && committed > Long.MAX_VALUE - value;
        return clamped(beyond ? Long.MAX_VALUE : committed + value);
    }

    private long clamped(long offset) {
        return Math.min(Math.max(offset, logStart), logEnd);
    }
}
