package io.minikafka.broker.log;

import io.minikafka.broker.log.segment.AbortedEntry;
import io.minikafka.broker.log.segment.LogErrors;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.log.segment.TransactionIndex;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.error.BrokerException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * The segments of a log at one moment, for a backup. They stay readable until {@link #close}, also below the log start offset, and also
 * after retention or compaction has removed them from the log.
 *
 * <p>A method that reads throws a {@link BrokerException}: NOT_LEADER_OR_FOLLOWER if the log was closed, because a truncation may have
 * changed the files, or else KAFKA_STORAGE_ERROR.
 *
 * <p>Threads: one at a time.
 */
public final class PinnedSegments implements AutoCloseable {
    /** Java reads through a buffer of the same size outside the heap, and keeps that for the thread. */
    private static final int CHUNK_BYTES = 256 << 10;

    private final PartitionLog log;
    private final LogView view;
    private final long cleanedUpTo;
    private boolean isClosed;

    private PinnedSegments(PartitionLog log, LogView view, long cleanedUpTo) {
        this.log = log;
        this.view = view;
        this.cleanedUpTo = cleanedUpTo;
    }

    static PinnedSegments of(PartitionLog log, long cleanedUpTo) {
        while (!log.isClosed()) {
            LogView view = log.view();
            int count = 0;
            while (count < view.segmentCount() && view.segment(count).tryRetain()) {
                count++;
            }
            if (count == view.segmentCount()) {
                return new PinnedSegments(log, view, cleanedUpTo);
            }
            release(view, count); // a segment was removed meanwhile, so the log has a newer view
        }
        throw LogErrors.closed(log.partition());
    }

    private static void release(LogView view, int count) {
        for (int i = 0; i < count; i++) {
            view.segment(i).release();
        }
    }

    /** The base offset of the first segment. */
    public long firstOffset() {
        return view.segment(0).baseOffset();
    }

    public long endOffset() {
        return view.logEndOffset();
    }

    /** The offset up to which the log had been compacted just before it was pinned. */
    public long cleanedUpTo() {
        return cleanedUpTo;
    }

    /** The offset at which the segment with {@code offset} ends, or {@code Long.MAX_VALUE} for the active segment. */
    public long endOfSegment(long offset) {
        int index = view.indexOf(offset);
        return index == view.segmentCount() - 1 ? Long.MAX_VALUE : view.endOffsetOf(index);
    }

    /** The size of the batches from the one with {@code from} up to the one with {@code upTo}, which is not included. */
    public long bytesBetween(long from, long upTo) {
        return checked(from, () -> {
            long bytes = 0;
            for (int i = view.indexOf(from); from < upTo && i <= view.indexOf(upTo); i++) {
                bytes += positionOf(upTo, i) - positionOf(from, i);
            }
            return bytes;
        });
    }

    /** Reads whole batches of the segment with {@code from}: at most {@code maxBytes}, but at least one batch if there is any. */
    public ByteBuffer read(long from, long upTo, int maxBytes) {
        log.damage().requireNonePendingFrom(from);
        return checked(from, () -> {
            int index = view.indexOf(from);
            Segment segment = view.segment(index);
            int start = positionOf(from, index);
            int limit = positionOf(upTo, index);
            if (limit <= start) {
                return ByteBuffer.allocate(0);
            }
            int end = segment.batches()
                    .endOfRead(start, maxBytes, limit, Math.min(upTo, view.endOffsetOf(index)))
                    .position();
            ByteBuffer bytes = ByteBuffer.allocate(end - start);
            for (int at = 0; at < bytes.capacity(); at += CHUNK_BYTES) {
                ByteBuffer chunk = bytes.slice(at, Math.min(CHUNK_BYTES, bytes.capacity() - at));
                FileSystem.readFully(segment.channel(), chunk, (long) start + at);
            }
            Optional<BrokerException> refusal =
                    LogRegion.areIntact(bytes) ? Optional.empty() : log.damage().readFailed(from, bytes.remaining());
            if (refusal.isPresent()) {
                throw refusal.get();
            }
            return bytes;
        });
    }

    /** The entries of the aborted transactions with records between these offsets, as a {@code .txnindex} file has them. */
    public byte[] abortedBetween(long from, long upTo) {
        return checked(from, () -> {
            List<AbortedEntry> entries = TransactionIndex.find(view, from, upTo).orElseThrow();
            ByteBuffer bytes = ByteBuffer.allocate(entries.size() * TransactionIndex.ENTRY_BYTES);
            entries.forEach(entry -> bytes.put(TransactionIndex.bytesOf(entry)));
            return bytes.array();
        });
    }

    private int positionOf(long offset, int index) throws IOException {
        int limit = view.bytesOf(index);
        return offset >= view.endOffsetOf(index)
                ? limit
                : view.segment(index).batches().positionOf(offset, limit);
    }

    private <T> T checked(long offset, Segment.Use<T> read) {
        try {
            T result = read.run();
            requireOpen();
            return result;
        } catch (IOException e) {
            requireOpen();
            IOException failure = log.durability().reportFailure(e);
            throw log.damage()
                    .readFailed(offset, Integer.MAX_VALUE)
                    .orElseGet(() ->
                            LogErrors.storageError("read of " + log.partition() + " at offset " + offset, failure));
        }
    }

    private void requireOpen() {
        if (log.isClosed()) {
            throw LogErrors.closed(log.partition());
        }
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            release(view, view.segmentCount());
        }
    }
}
