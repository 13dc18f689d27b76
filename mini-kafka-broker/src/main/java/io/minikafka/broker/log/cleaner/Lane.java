package io.minikafka.broker.log.cleaner;

/**
 * The passes that can run at the same time, one in each lane. The main lane is for any log. The others are for urgent logs, by their
 * size, so that such a log never waits for the end of a far larger one.
 */
enum Lane {
    MAIN,
    SMALL,
    MEDIUM,
    LARGE,
    HUGE;

    private static final int MAX_URGENT_MAP_BYTES = 2 << 20;
    private static final long SMALL_BYTES = 16L << 20;
    private static final long MEDIUM_BYTES = 256L << 20;
    private static final long LARGE_BYTES = 4L << 30;

    static Lane ofUrgent(DirtyRange range) {
        long bytes = range.totalBytes();
        if (bytes <= MEDIUM_BYTES) {
            return bytes <= SMALL_BYTES ? SMALL : MEDIUM;
        }
        return bytes <= LARGE_BYTES ? LARGE : HUGE;
    }

    /** The memory for the keys of a pass. The lanes for urgent logs together take at most as much as the main lane by default. */
    int mapBytes(CleanerConfig config) {
        return this == MAIN
                ? config.dedupeBufferBytes()
                : Math.min(MAX_URGENT_MAP_BYTES, config.dedupeBufferBytes() / (values().length - 1));
    }
}
