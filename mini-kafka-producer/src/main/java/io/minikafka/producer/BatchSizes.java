package io.minikafka.producer;

/**
 * The sizes of the arrays of batches. With {@code batch.size}, each has that size. Otherwise a batch begins small, and doubles its
 * array whenever the next record does not fit. So a batch is as large as its partition's backlog, and a quiet partition takes
 * little memory. Immutable.
 */
final class BatchSizes {
    /** Leaves room for the array's header. G1 would otherwise spend two regions on an array of the size of one. */
    private static final int SLACK_BYTES = 64;

    private static final int SMALLEST_BYTES = 1024;

    /** Larger batches gain no speed, and a reader needs memory for a whole batch. */
    private static final int LARGEST_BYTES = (1 << 20) - SLACK_BYTES;

    /** The buffer needs room for the batches in flight, and for those that fill meanwhile. */
    private static final int BATCHES_IN_BUFFER = 8;

    private final int maxBytes;
    private final boolean grows;

    private BatchSizes(int maxBytes, boolean grows) {
        this.maxBytes = maxBytes;
        this.grows = grows;
    }

    static BatchSizes fixed(int bytes) {
        return new BatchSizes(bytes, false);
    }

    static BatchSizes growing(int maxRequestBytes, long bufferBytes) {
        long bytes = Math.min(Math.min(LARGEST_BYTES, maxRequestBytes), bufferBytes / BATCHES_IN_BUFFER);
        return new BatchSizes((int) Math.max(1, bytes), true);
    }

    boolean grows() {
        return grows;
    }

    /** The size up to which a batch takes records, before compression. Its first record may be larger. */
    int maxBytes() {
        return maxBytes;
    }

    /**
     * The same for a topic that accepts batches of up to {@code topicBytes}, with room for a codec that enlarges random data. An
     * explicit {@code batch.size} ignores the topic, as in Kafka.
     */
    int maxBytes(int topicBytes) {
        return grows ? Math.min(maxBytes, Math.max(1, topicBytes - topicBytes / 64 - SLACK_BYTES)) : maxBytes;
    }

    /** The length of the array for a batch that needs so many bytes now. */
    int arrayBytes(int neededBytes) {
        if (!grows || neededBytes >= maxBytes) {
            return Math.max(maxBytes, neededBytes);
        }
        int powerOfTwo = Math.max(SMALLEST_BYTES, 2 * Integer.highestOneBit(neededBytes + SLACK_BYTES - 1));
        return Math.min(maxBytes, powerOfTwo - SLACK_BYTES);
    }

    /** Whether other batches are likely to need an array of this length. */
    boolean isCommon(int length) {
        return length > 0 && length <= maxBytes && length == arrayBytes(length);
    }

    /** For error messages. */
    @Override
    public String toString() {
        return grows ? "" : "batch.size " + maxBytes + ", ";
    }
}
