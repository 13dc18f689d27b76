package io.minikafka.broker.log.cleaner;

import io.minikafka.broker.log.WritePacing;
import java.io.IOException;
import java.nio.channels.FileChannel;

/**
 * Syncs a large file while it is written, so that its bytes never fill the queue of the disk for long.
 *
 * <p>Threads: one.
 */
final class EarlySyncs {
    private final WritePacing pacing;
    private final long maxUnsyncedBytes;
    private long unsyncedBytes;

    /** @param maxUnsyncedBytes applies even if no other log has traffic */
    EarlySyncs(WritePacing pacing, long maxUnsyncedBytes) {
        this.pacing = pacing;
        this.maxUnsyncedBytes = maxUnsyncedBytes;
    }

    void written(FileChannel channel, int bytes) throws IOException {
        unsyncedBytes += bytes;
        if (unsyncedBytes >= maxUnsyncedBytes || pacing.isSyncDue(unsyncedBytes)) {
            channel.force(false);
            unsyncedBytes = 0;
        }
    }
}
