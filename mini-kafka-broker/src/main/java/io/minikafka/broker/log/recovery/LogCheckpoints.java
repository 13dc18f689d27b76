package io.minikafka.broker.log.recovery;

import io.minikafka.broker.log.sync.FlushProgress;
import java.util.Optional;

/**
 * What is known of a log before it is opened: its entries in the checkpoint files, and whether there are others like it.
 *
 * @param progress how far it was on the disk when the broker stopped
 * @param cleanedUpTo the log may have been compacted up to this offset; from there on its offsets have no gaps
 * @param replicated whether other brokers have replicas, so that this one can get again what it has lost
 * @param failure why an attempt to open it has failed; then it is out of service, and its files are not touched again
 */
public record LogCheckpoints(FlushProgress progress, long cleanedUpTo, boolean replicated, Optional<String> failure) {
    public static LogCheckpoints failed(FlushProgress progress, String failure) {
        return new LogCheckpoints(progress, 0, false, Optional.of(failure));
    }

    public long recoveryPoint() {
        return progress.recoveryPoint();
    }

    long syncedOffset() {
        return progress.syncedOffset();
    }
}
