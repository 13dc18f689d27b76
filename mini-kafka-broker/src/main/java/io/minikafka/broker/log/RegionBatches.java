package io.minikafka.broker.log;

import io.minikafka.broker.log.segment.BatchWalker;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Goes through the batch headers of a region, as far as its user wants, and then cuts the region to some of these batches.
 *
 * <p>Threads: one.
 */
public final class RegionBatches {
    private final LogRegion region;
    private final BatchWalker walker;
    private final RegionTransactions transactions; // null if none in the region is aborted
    private final List<Header> seen = new ArrayList<>();

    /**
     * A batch with these offsets, between two positions of the file.
     *
     * @param hasRecords false for a marker, an empty batch, and one that the region knows as aborted
     */
    public record Header(long first, long last, boolean hasRecords, boolean isMarker, int start, int end) {}

    /** Borrows {@code region}, which is not empty. */
    public RegionBatches(LogRegion region) {
        int start = (int) region.position();
        this.region = region;
        this.walker = new BatchWalker(region.channel(), start, start + region.sizeInBytes(), BatchWalker.NEAR_BYTES);
        this.transactions = region.abortedTransactions().isEmpty() ? null : region.transactions();
    }

    /**
     * Goes to the next batch. Returns false at the end, and before a batch that cannot be read.
     *
     * @throws BrokerException KAFKA_STORAGE_ERROR if that is the first one
     */
    public boolean advance() {
        try {
            if (walker.advance()) {
                boolean hasRecords =
                        !isAborted() && !walker.isControl() && walker.sizeInBytes() > RecordBatch.HEADER_BYTES;
                return seen.add(new Header(
                        walker.baseOffset(),
                        walker.lastOffset(),
                        hasRecords,
                        walker.isControl(),
                        walker.position(),
                        walker.nextPosition()));
            } else if (seen.isEmpty()) {
                throw new IOException("there is no valid batch");
            }
        } catch (IOException | BrokerException e) {
            if (seen.isEmpty()) {
                throw region.reportFailure()
                        .orElseGet(() -> new BrokerException(
                                ErrorCode.KAFKA_STORAGE_ERROR,
                                "reading at position " + region.position() + " of a segment: " + e.getMessage(),
                                e));
            }
        }
        return false;
    }

    private boolean isAborted() throws IOException {
        return transactions != null
                && walker.isTransactional()
                && transactions.next(walker.read()) == RegionTransactions.Outcome.ABORTED;
    }

    public Header current() {
        return seen.get(seen.size() - 1);
    }

    /** The batches so far, in their order. The caller does not change the list. */
    public List<Header> seen() {
        return seen;
    }

    public int count() {
        return seen.size();
    }

    /** Gives the region away for one from the batch with the offset {@code first} to that with {@code last}. Both were seen. */
    public LogRegion cut(long first, long last) {
        int from = 0;
        while (seen.get(from).last < first) {
            from++;
        }
        int to = seen.size() - 1;
        while (seen.get(to).first > last) {
            to--;
        }
        int start = seen.get(from).start;
        return region.narrowTo(new LogRegion.Extent(start, seen.get(to).end - start, first, last - first + 1));
    }
}
