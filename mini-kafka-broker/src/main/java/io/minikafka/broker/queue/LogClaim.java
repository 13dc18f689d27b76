package io.minikafka.broker.queue;

import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.log.RegionBatches;
import io.minikafka.broker.queue.core.Acquired;
import io.minikafka.broker.queue.core.Batch;
import java.util.Iterator;
import java.util.List;

/** The batches of a region that one claim may get: as many as fit into its response. On the thread of the queues. */
final class LogClaim implements Iterator<Batch> {
    static final Acquired NOTHING = new Acquired(List.of(), 0, false);

    private final RegionBatches batches;
    private final long endPosition;
    private final boolean takesAnyFirst;
    private boolean hasNext;
    private boolean isOver;

    /** @param takesAnyFirst whether the first batch counts even if it is larger than {@code maxBytes} */
    LogClaim(LogRegion region, int maxBytes, boolean takesAnyFirst) {
        this.batches = new RegionBatches(region);
        this.endPosition = region.position() + maxBytes;
        this.takesAnyFirst = takesAnyFirst;
    }

    @Override
    public boolean hasNext() {
        if (!hasNext && !isOver) {
            hasNext = batches.count() < Queues.MAX_RECORDS
                    && batches.advance()
                    && (batches.current().end() <= endPosition || (takesAnyFirst && batches.count() == 1));
            isOver = !hasNext;
        }
        return hasNext;
    }

    @Override
    public Batch next() {
        hasNext = false;
        RegionBatches.Header header = batches.current();
        return new Batch(header.first(), header.last(), header.hasRecords());
    }

    /** Gives the region away for the part of it that has these records. */
    LogRegion regionOf(List<Acquired.Range> ranges) {
        return batches.cut(ranges.get(0).first(), ranges.get(ranges.size() - 1).last());
    }
}
