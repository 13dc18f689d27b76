package io.minikafka.broker.topic.config;

/**
 * How far a record's timestamp may differ from the broker's clock when the record arrives.
 *
 * @param beforeMaxMs how far the timestamp may be in the past
 * @param afterMaxMs how far the timestamp may be in the future
 */
public record TimestampBounds(long beforeMaxMs, long afterMaxMs) {

    /** The earliest timestamp that is accepted at {@code nowMs}. */
    public long oldestAt(long nowMs) {
        return nowMs - beforeMaxMs; // cannot overflow: both are positive
    }

    public long newestAt(long nowMs) {
        return afterMaxMs > Long.MAX_VALUE - nowMs ? Long.MAX_VALUE : nowMs + afterMaxMs;
    }
}
