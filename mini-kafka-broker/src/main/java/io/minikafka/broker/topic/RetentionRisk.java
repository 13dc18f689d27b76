package io.minikafka.broker.topic;

import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.RetentionConfig;
import io.minikafka.common.api.UnreadRecord;
import java.util.Optional;

/** Tells whether a record has used three quarters of a retention limit. Threads: any. */
final class RetentionRisk {
    private RetentionRisk() {}

    static UnreadRecord none(long offset) {
        return new UnreadRecord(offset, Optional.empty(), 0);
    }

    /** @param timestamp negative if the record has none */
    static UnreadRecord of(Partition partition, long offset, long timestamp) {
        PartitionLog log = partition.log();
        RetentionConfig limits = partition.config().queues().unread();
        long ageMs = log.nowMs() - timestamp;
        if (timestamp >= 0 && limits.retentionMs() >= 0 && isNear(ageMs, limits.retentionMs())) {
            return new UnreadRecord(offset, Optional.of("retention.ms"), limits.retentionMs() - ageMs);
        }
        if (limits.retentionBytes() >= 0 && isNear(bytesOfLaterSegments(log.view(), offset), limits.retentionBytes())) {
            return new UnreadRecord(offset, Optional.of("retention.bytes"), 0);
        }
        return none(offset);
    }

    private static boolean isNear(long used, long limit) {
        return used >= limit - limit / 4;
    }

    private static long bytesOfLaterSegments(LogView view, long offset) {
        long bytes = 0;
        for (int i = view.segmentCount() - 1; i >= 0 && view.segment(i).baseOffset() > offset; i--) {
            bytes += view.bytesOf(i);
        }
        return bytes;
    }
}
