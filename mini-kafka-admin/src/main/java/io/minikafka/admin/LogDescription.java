package io.minikafka.admin;

import io.minikafka.common.api.DescribeLogDirs;
import java.util.List;
import java.util.Optional;

/** The log of one partition. Immutable. */
public final class LogDescription {
    private final DescribeLogDirs.Partition told;
    private final List<LossDescription> losses;

    LogDescription(DescribeLogDirs.Partition told) {
        this.told = told;
        this.losses = Values.list(told.losses, LossDescription::new);
    }

    /** The offset of the first record. */
    public long logStartOffset() {
        return told.logStartOffset;
    }

    /** The offset after the last record. */
    public long logEndOffset() {
        return told.logEndOffset;
    }

    /** The offset after the last record that consumers can read, or -1 while a new leader does not know it. */
    public long highWatermark() {
        return told.highWatermark;
    }

    /** {@code read_committed} consumers can read up to here: to the first open transaction, or to the high watermark. -1 if that is. */
    public long lastStableOffset() {
        return told.lastStableOffset;
    }

    /** The size of the segments without their indexes, in bytes. */
    public long sizeBytes() {
        return told.sizeBytes;
    }

    /** The number of segments, including the active one. */
    public int segments() {
        return told.segments;
    }

    /** What the partition has lost, or may have lost, as a text for people. Empty if nothing. */
    public Optional<String> loss() {
        return told.loss;
    }

    /** The losses that are reported until {@link Admin#dismissLosses()}, oldest first. */
    public List<LossDescription> losses() {
        return losses;
    }

    @Override
    public String toString() {
        return "offsets " + logStartOffset() + " to " + logEndOffset() + ", " + sizeBytes() + " bytes in " + segments()
                + " segments";
    }
}
