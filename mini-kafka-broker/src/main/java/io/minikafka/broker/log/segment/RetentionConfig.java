package io.minikafka.broker.log.segment;

/**
 * Which segments of a log may be deleted, oldest first.
 *
 * @param retentionMs the maximum age of the newest record in a segment; -1 for no limit
 * @param retentionBytes segments are deleted while the rest of the log has at least this size; -1 for no limit
 */
public record RetentionConfig(long retentionMs, long retentionBytes) {
    public static final long UNLIMITED = -1;
    public static final RetentionConfig FOREVER = new RetentionConfig(UNLIMITED, UNLIMITED);

    public RetentionConfig {
        if (retentionMs < UNLIMITED || retentionBytes < UNLIMITED) {
            throw new IllegalArgumentException("retentionMs " + retentionMs + " and retentionBytes " + retentionBytes
                    + " must be at least " + UNLIMITED);
        }
    }
}
