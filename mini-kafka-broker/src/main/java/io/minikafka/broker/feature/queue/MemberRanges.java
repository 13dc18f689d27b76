package io.minikafka.broker.feature.queue;

import io.minikafka.broker.feature.queue.core.Acquired.Range;
import io.minikafka.broker.log.RegionBatches.Header;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the ranges that a ShareFetch response names, in the shape that Apache Kafka gives them.
 *
 * <p>They include the transaction markers that the claim has passed, which the member acknowledges as gaps. The queue has finished
 * those already, so nothing depends on that acknowledgement. Aborted records are never included.
 */
final class MemberRanges {
    private final List<Range> ranges = new ArrayList<>();
    private final int batchSize;

    private MemberRanges(int batchSize) {
        this.batchSize = batchSize;
    }

    /**
     * Joins locked records and markers.
     *
     * @param batches ascending; all that the claim has read
     * @param markers ascending; those of the batches that the member learns of
     * @param batchSize a range with so many offsets ends before the next batch; 0 for no limit
     */
    static List<Range> of(List<Header> batches, List<Range> locked, List<Header> markers, int batchSize) {
        MemberRanges result = new MemberRanges(batchSize);
        int range = 0;
        int marker = 0;
        for (Header batch : batches) {
            if (marker < markers.size() && markers.get(marker).first() == batch.first()) {
                result.add(batch.first(), batch.last(), 1);
                marker++;
            }
            for (; range < locked.size() && locked.get(range).first() <= batch.last(); range++) {
                Range one = locked.get(range);
                result.add(
                        Math.max(one.first(), batch.first()), Math.min(one.last(), batch.last()), one.deliveryCount());
                if (one.last() > batch.last()) {
                    break;
                }
            }
        }
        return result.ranges;
    }

    /** Adds offsets of one batch. */
    private void add(long first, long last, int deliveryCount) {
        Range before = ranges.isEmpty() ? null : ranges.get(ranges.size() - 1);
        if (before != null
                && before.last() + 1 == first
                && before.deliveryCount() == deliveryCount
                && (batchSize <= 0 || first - before.first() < batchSize)) {
            ranges.set(ranges.size() - 1, new Range(before.first(), last, deliveryCount));
        } else {
            ranges.add(new Range(first, last, deliveryCount));
        }
    }
}
