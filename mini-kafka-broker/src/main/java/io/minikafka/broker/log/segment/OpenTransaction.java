package io.minikafka.broker.log.segment;

/**
 * A transaction that has records in a log and no marker that consumers can read.
 *
 * @param producerEpoch the epoch of its first batch
 * @param firstOffset the offset of its first record
 * @param sinceMs when that was appended, or a later time if that is not known
 * @param markerOffset where its marker is; {@link #NO_MARKER} if it has none
 */
public record OpenTransaction(long producerId, short producerEpoch, long firstOffset, long sinceMs, long markerOffset) {
    static final long NO_MARKER = Long.MAX_VALUE;

    public OpenTransaction(long producerId, short producerEpoch, long firstOffset, long sinceMs) {
        this(producerId, producerEpoch, firstOffset, sinceMs, NO_MARKER);
    }

    /** For another broker, which need not know the offsets. */
    public static OpenTransaction of(long producerId, short producerEpoch, long sinceMs) {
        return new OpenTransaction(producerId, producerEpoch, 0, sinceMs);
    }

    boolean isEnded() {
        return markerOffset != NO_MARKER;
    }

    OpenTransaction endedAt(long offset) {
        return new OpenTransaction(producerId, producerEpoch, firstOffset, sinceMs, offset);
    }
}
