package io.minikafka.broker.log.cleaner;

import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.storage.DiskUse;
import io.minikafka.common.error.BrokerException;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives back the space in active segments, for a disk that is nearly full. Otherwise a queue could not be drained: its finished
 * records, and the acknowledgements that later ones have replaced, would stay until their segment is full.
 *
 * <p>Threads: the cleaner's.
 */
final class ScarceRoom {
    private static final Logger LOG = LoggerFactory.getLogger(ScarceRoom.class);

    /** Less is not worth a new segment. */
    private static final int MIN_BYTES = 16 << 10;

    private ScarceRoom() {}

    static void reclaim(PartitionLog log) {
        long bytes = log.sizeInBytes();
        if (bytes < MIN_BYTES || log.durability().outOfService().isPresent()) {
            return;
        }
        try {
            if (log.logStartOffset() == log.logEndOffset()) {
                log.deleteRecordsBefore(log.logStartOffset());
            } else if (log.config().diskUse() == DiskUse.STATE) {
                // With half of the log in it, the segment makes compaction due.
                log.rollIf(active -> active.sizeInBytes() >= Math.max(MIN_BYTES, bytes / 2), log.nowMs());
            }
        } catch (IOException | BrokerException e) {
            LOG.debug("{} cannot give back space now", log.partition(), e);
        }
    }
}
