package io.minikafka.common;

/**
 * The free space that a broker does not give to producers. It is for what workers and consumers need to go on, and so to free the
 * disk: acknowledgements, commits, the ends of transactions and dead letters.
 */
public final class DiskHeadroom {
    private static final long MAX_BYTES = 128 << 20;

    private DiskHeadroom() {}

    /** An eighth of the disk, but at most 128 MiB. */
    public static long of(long totalBytes) {
        return Math.min(totalBytes / 8, MAX_BYTES);
    }
}
