package io.minikafka.broker.log.segment;

import io.minikafka.broker.storage.OpenFiles;
import java.util.List;

/**
 * What a {@link Segment} needs only while it is in use. This takes ten times the heap of the rest, so a closed segment drops it when it
 * is idle, and makes it anew for the next user.
 *
 * <p>Threads: as {@link Segment}.
 */
final class SegmentParts implements OpenFiles.Reopenable {
    final LazyChannel log;
    final OffsetIndex offsetIndex;
    final TimeIndex timeIndex;
    final SegmentBatches batches;
    final SegmentEnd end;
    private final Segment segment;

    SegmentParts(Segment segment, LazyChannel log, OffsetIndex offsetIndex, TimeIndex timeIndex) {
        this.segment = segment;
        this.log = log;
        this.end = new SegmentEnd(segment, log);
        this.offsetIndex = offsetIndex;
        this.timeIndex = timeIndex;
        this.batches = new SegmentBatches(segment);
    }

    /** That of the batches is the first. */
    List<LazyChannel> channels() {
        return List.of(log, offsetIndex.file().channel(), timeIndex.file().channel());
    }

    /** Whether it knows something that a later flush needs. */
    boolean awaitsFlush(boolean areBatchesSynced) {
        return !offsetIndex.file().isOnDisk() || !timeIndex.file().isOnDisk() || (!areBatchesSynced && end.isKnown());
    }

    @Override
    public void tryClose() {
        segment.tryDropParts();
    }

    /** It is in use for as long as one of its files is open. */
    @Override
    public boolean takeUsed() {
        return channels().stream().anyMatch(LazyChannel::isOpen);
    }
}
