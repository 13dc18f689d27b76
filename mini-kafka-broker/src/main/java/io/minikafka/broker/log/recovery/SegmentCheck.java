package io.minikafka.broker.log.recovery;

import io.minikafka.broker.log.segment.BatchScanner;
import io.minikafka.broker.log.segment.BatchSearch;
import io.minikafka.broker.log.segment.BatchWalker;
import io.minikafka.broker.log.segment.IndexEntry;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;

/**
 * Walks through the intact batches of a segment, and can resume after damage. The CRC covers neither the offset nor the leader epoch of a
 * batch, so the offset is compared with the batches around it, and the epoch with the log's list of epochs.
 *
 * <p>Threads: one, which holds a reference to the segment.
 */
final class SegmentCheck {
    private final Segment segment;
    private final FileChannel channel;
    private final int bytes;
    private final long endOffset;
    private final boolean isReplicated;
    private final NavigableMap<Long, Integer> epochs;
    private final int chunkBytes;

    private BatchScanner scanner; // null if it has to begin again at the position
    private int position;
    private long nextOffset;

    /** @param plannedBytes about how much the caller is going to read */
    SegmentCheck(CheckedLog log, boolean isReplicated, LogView view, int index, FileChannel channel, int plannedBytes) {
        this.segment = view.segment(index);
        this.channel = channel;
        this.bytes = view.bytesOf(index);
        this.endOffset = view.endOffsetOf(index);
        this.isReplicated = isReplicated;
        this.epochs = log.epochs();
        this.chunkBytes = Math.max(BatchWalker.NEAR_BYTES, Math.min(plannedBytes, BatchWalker.FAR_BYTES));
        this.nextOffset = segment.baseOffset();
    }

    /** An intact batch. */
    record Batch(long baseOffset, long nextOffset, int position, int bytes) {}

    /** The offset after the last intact batch. */
    long nextOffset() {
        return nextOffset;
    }

    /** Goes to the last batch before {@code offset}, or to an earlier one if the headers between them are not in order. */
    void seek(long offset) throws IOException {
        if (offset <= nextOffset) {
            return;
        }
        Optional<IndexEntry> entry = indexEntry(offset - 1);
        if (entry.isPresent()) {
            BatchWalker indexed = header(entry.get().position());
            if (indexed.advance() && indexed.lastOffset() == entry.get().lastOffset()) {
                position = indexed.position();
                nextOffset = indexed.baseOffset();
            }
        }
        BatchWalker walker = new BatchWalker(channel, position, bytes, BatchWalker.NEAR_BYTES);
        long expected = nextOffset;
        while (walker.advance() && walker.baseOffset() >= expected && walker.lastOffset() < offset) {
            position = walker.position();
            nextOffset = expected;
            expected = walker.lastOffset() + 1;
        }
    }

    private Optional<IndexEntry> indexEntry(long offset) {
        try {
            return segment.isIndexUsable()
                    ? segment.offsetIndex()
                            .floorByOffset(offset)
                            .filter(entry -> entry.position() >= 0 && entry.position() < bytes)
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // the index is only a hint
        }
    }

    private BatchWalker header(int at) {
        return new BatchWalker(channel, at, bytes, RecordBatch.HEADER_BYTES);
    }

    /** Empty at the end of the segment, and at {@link #damage}. */
    Optional<Batch> next() throws IOException {
        if (scanner == null) {
            scanner = new BatchScanner(channel, position, bytes, nextOffset, Long.MAX_VALUE, chunkBytes);
        }
        Optional<RecordBatch> found = scanner.next();
        if (found.isEmpty() || !hasItsOffset(found.get()) || !hasItsEpoch(found.get())) {
            scanner = null;
            return Optional.empty();
        }
        Batch batch =
                new Batch(found.get().baseOffset(), found.get().nextOffset(), position, scanner.position() - position);
        position = scanner.position();
        nextOffset = batch.nextOffset();
        return Optional.of(batch);
    }

    /** Compaction leaves gaps. But an offset that was raised by damage collides with what follows the batch. */
    private boolean hasItsOffset(RecordBatch batch) throws IOException {
        if (batch.baseOffset() >= endOffset || batch.nextOffset() > endOffset) {
            return false;
        }
        if (batch.baseOffset() == nextOffset) {
            return true;
        }
        if (scanner.position() == bytes) {
            // Either a segment is missing, or the offset was lowered. Only another replica can tell.
            return batch.nextOffset() == endOffset || !isReplicated;
        }
        BatchWalker following = header(scanner.position());
        return following.advance() && batch.nextOffset() <= following.baseOffset();
    }

    /** Without other replicas, segments may have been put back by hand, and the list does not know their epochs. */
    private boolean hasItsEpoch(RecordBatch batch) {
        Map.Entry<Long, Integer> listed = isReplicated ? epochs.floorEntry(batch.baseOffset()) : null;
        int epoch = batch.partitionLeaderEpoch();
        boolean isFiller = batch.recordCount() == 0 && !batch.hasProducerId(); // LogRepair gives it an earlier epoch
        return listed == null || epoch == listed.getValue() || (isFiller && epoch >= 0 && epoch < listed.getValue());
    }

    /** Why {@link #next} has returned nothing; empty at the end of a whole segment. Corrupt bytes count as one offset. */
    Optional<Damage> damage() {
        if (position < bytes) {
            long from = Math.min(nextOffset, endOffset - 1);
            return Optional.of(new Damage(from, from + 1, Damage.Kind.CORRUPT));
        }
        return nextOffset < endOffset
                ? Optional.of(new Damage(nextOffset, endOffset, Damage.Kind.MISSING))
                : Optional.empty();
    }

    /** Goes on to the next intact batch, and returns the whole {@link #damage}. It may have to search the rest of the segment. */
    Optional<Damage> skipDamage() throws IOException {
        Optional<Damage> damage = damage();
        Optional<Batch> intact = Optional.empty();
        while (position < bytes && intact.isEmpty()) {
            position = nextCandidate();
            intact = next();
        }
        position = intact.map(Batch::position).orElse(bytes);
        nextOffset = intact.map(Batch::baseOffset).orElse(endOffset);
        scanner = null;
        return damage.map(first -> first.between(first.from(), Math.max(first.upTo(), nextOffset)));
    }

    private int nextCandidate() throws IOException {
        BatchWalker damaged = header(position);
        if (damaged.advance() && BatchScanner.isIntact(channel, damaged)) {
            return damaged.nextPosition();
        }
        return new BatchSearch(channel, position, bytes, nextOffset)
                .nextAnywhere()
                .map(found -> Math.max(found.position(), position + 1))
                .orElse(bytes);
    }
}
