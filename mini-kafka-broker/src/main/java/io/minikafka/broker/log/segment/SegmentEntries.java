package io.minikafka.broker.log.segment;

/** How many entries the index files of a segment hold when it is opened. */
public record SegmentEntries(int inOffsetIndex, int inTimeIndex, int inTransactionIndex) {
    public static final SegmentEntries NONE = new SegmentEntries(0, 0, 0);
}
