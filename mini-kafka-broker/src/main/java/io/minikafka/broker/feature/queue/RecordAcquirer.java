package io.minikafka.broker.feature.queue;

import io.minikafka.broker.feature.queue.core.Acquired;
import io.minikafka.broker.feature.queue.core.Batch;
import io.minikafka.broker.feature.queue.core.Claim;
import io.minikafka.broker.feature.queue.core.QueuePartition;
import io.minikafka.broker.feature.queue.core.QueueTime;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.log.RegionBatches;
import io.minikafka.broker.log.recovery.LogCheck;
import io.minikafka.broker.topic.NotLocalException;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/** Locks the records of one file region for a claim. It reads batch headers, and copies records only for {@link BatchExcerpts}. A worker rejects a corrupt batch, so with other replicas each batch is checked before its records are locked. On the thread of the queues. */
final class RecordAcquirer {
    static final Acquired NOTHING = new Acquired(List.of(), 0, false);

    /** The most regions that one claim reads while it skips markers and aborted batches. Then other requests have their turn. */
    private static final int MAX_READS = 4;

    /** Workers share a batch of this size, or with more offsets than that: no claim continues to its end. */
    private static final int SHARED_BYTES = 32 << 10;

    private static final int SHARED_OFFSETS = 256;

    private static final long NONE = -1;

    private final QueuePartition state;
    private final LeaderLog log;
    private final BatchExcerpts excerpts;
    private final Claim claim;
    private final int maxBytes;
    private final int batchSize;
    private boolean hasChanged;
    private boolean hasPart;

    RecordAcquirer(
            QueuePartition state, LeaderLog log, BatchExcerpts excerpts, Claim claim, int maxBytes, int batchSize) {
        this.state = state;
        this.log = log;
        this.excerpts = excerpts;
        this.claim = claim;
        this.maxBytes = maxBytes;
        this.batchSize = batchSize;
    }

    /** Whether it has locked or finished anything. */
    boolean hasChanged() {
        return hasChanged;
    }

    /** {@code owner} takes over the part, if there are records, or markers for a member. */
    Acquired run(QueueTime now, Consumer<Delivery.Part> owner) {
        long end = log.readableOffset();
        long from = state.firstAvailable(end, claim.others()).orElse(NONE);
        for (int reads = 0; reads < MAX_READS && from != NONE; reads++) {
            Acquired acquired = acquire(from, end, now, owner);
            long next = state.firstAvailable(end, claim.others()).orElse(NONE);
            hasChanged |= acquired.records() > 0 || next != from;
            if (hasPart || next == from) {
                return acquired;
            }
            from = next;
        }
        return NOTHING;
    }

    private Acquired acquire(long from, long end, QueueTime now, Consumer<Delivery.Part> owner) {
        // Without a limit the log need not search for an end; but it names the aborted transactions up to there.
        int readBytes = log.isolation() == IsolationLevel.READ_COMMITTED ? maxBytes : Integer.MAX_VALUE;
        try (LogRegion region = log.read(from, end, readBytes)) {
            if (region.isEmpty()) {
                log.requireIntact(from, 1); // a damaged offset can look like a gap
                return state.acquire(
                        claim, from, List.of(new Batch(from, end - 1, false)).iterator(), now);
            }
            RegionBatches batches = new RegionBatches(region);
            long firstNew = state.firstNew();
            Acquired acquired = state.acquire(claim, from, new Fitting(batches, region.position(), from), now);
            List<Acquired.Range> ranges = claim.isMember()
                    ? MemberRanges.of(
                            batches.seen(), acquired.ranges(), markers(batches, firstNew, acquired), batchSize)
                    : acquired.ranges();
            if (!ranges.isEmpty()) {
                LogRegion cut = cut(
                        batches,
                        ranges.get(0).first(),
                        ranges.get(ranges.size() - 1).last());
                owner.accept(new Delivery.Part(log.partition(), cut, acquired.ranges(), ranges));
                hasPart = true;
            }
            return acquired;
        } catch (NotLocalException e) { // the download wakes the queue
            return NOTHING;
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.OFFSET_OUT_OF_RANGE || from >= log.startOffset()) {
                throw e;
            }
            state.advance(now); // the start of the log has just moved
            return NOTHING;
        }
    }

    /** Only the first part of a response can be an excerpt, which bounds the heap of the response. */
    private boolean mayGetExcerpt(RegionBatches.Header batch) {
        return claim.emptyHanded() && (!claim.wholeBatches() || isShared(batch));
    }

    private static boolean isShared(RegionBatches.Header batch) {
        return batch.hasRecords()
                && (batch.end() - batch.start() >= SHARED_BYTES || batch.last() - batch.first() >= SHARED_OFFSETS);
    }

    private LogRegion cut(RegionBatches batches, long first, long last) {
        LogRegion region = batches.cut(first, last);
        RegionBatches.Header batch = batches.seen().stream()
                .filter(seen -> seen.last() >= first)
                .findFirst()
                .orElseThrow();
        return mayGetExcerpt(batch) ? excerpts.cut(log, batch, region, first, last) : region;
    }

    /** The markers that the claim has passed. They count as records here, so that the member can acknowledge all in one request. */
    private List<RegionBatches.Header> markers(RegionBatches batches, long firstNewBefore, Acquired acquired) {
        return batches.seen().stream()
                .filter(batch -> batch.isMarker() && batch.first() >= firstNewBefore && batch.last() < state.firstNew())
                .limit(Math.max(0, claim.maxRecords() - acquired.records()))
                .toList();
    }

    /** The batches that fit into the response. Its first one may have any size. */
    private final class Fitting implements Iterator<Batch> {
        private final RegionBatches batches;
        private final long startPosition;
        private long checkedPosition;
        private long checkedOffset;
        private long nextOffset; // the first one after the pieces so far
        private boolean hasNext;
        private boolean isOver;

        Fitting(RegionBatches batches, long startPosition, long startOffset) {
            this.batches = batches;
            this.startPosition = startPosition;
            this.checkedPosition = startPosition;
            this.checkedOffset = startOffset;
            this.nextOffset = startOffset;
        }

        @Override
        public boolean hasNext() {
            if (!hasNext && !isOver) {
                hasNext = batches.count() < Queues.MAX_RECORDS
                        && batches.advance()
                        && (batches.current().end() <= startPosition + maxBytes
                                || (claim.emptyHanded() && batches.count() == 1))
                        && isIntact(batches.current());
                isOver = !hasNext;
            }
            return hasNext;
        }

        /** Checks as many bytes as it has checked before, so that a few jobs cost a small read, and many jobs few reads. */
        private boolean isIntact(RegionBatches.Header batch) {
            boolean isFirst = batches.count() == 1;
            if (batch.end() <= checkedPosition
                    || !log.partition().log().damage().isReplicated()
                    || (isFirst && mayGetExcerpt(batch) && excerpts.serves(log, batch, claim.maxRecords()))) {
                return true;
            }
            try {
                long bytes = Math.max(batch.end() - checkedPosition, checkedPosition - startPosition);
                LogCheck.Step step = log.requireIntact(checkedOffset, (int) bytes);
                checkedPosition = step.bytes() == 0 ? Long.MAX_VALUE : checkedPosition + step.bytes();
                checkedOffset = step.nextOffset();
                return true;
            } catch (BrokerException e) {
                if (isFirst) {
                    throw e;
                }
                return false; // the earlier batches are locked already
            }
        }

        @Override
        public Batch next() {
            RegionBatches.Header header = batches.current();
            boolean inPieces = claim.wholeBatches() && isShared(header);
            long first = inPieces ? Math.max(nextOffset, header.first()) : header.first();
            long last = inPieces ? Math.min(header.last(), first + Math.max(0, claim.maxRecords() - 1)) : header.last();
            nextOffset = last + 1;
            hasNext = last < header.last();
            return new Batch(first, last, header.hasRecords());
        }
    }
}
