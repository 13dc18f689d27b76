package io.minikafka.broker.log.segment;

import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;

/** Notices if another program changes the end of a segment's file. Threads: as {@link Segment}. */
final class SegmentEnd {
    private final Segment segment;
    private final LazyChannel log;
    private volatile WrittenEnd writtenEnd = WrittenEnd.NONE; // written by check
    private volatile WrittenEnd verifiedEnd = WrittenEnd.NONE; // written by requireUnchanged and readUnchanged

    SegmentEnd(Segment segment, LazyChannel log) {
        this.segment = segment;
        this.log = log;
    }

    /** Whether it has seen an append. */
    boolean isKnown() {
        return writtenEnd != WrittenEnd.NONE;
    }

    /**
     * Fails if something else changed the file, which has {@code sizeInBytes} now. Only for the holder of the append lock.
     *
     * @param writes since the last check. A second one may have hidden a cut, so that the size alone does not tell
     */
    void check(int sizeInBytes, WrittenEnd lastWrite, int writes) throws IOException {
        try {
            if (writes > 1) {
                writtenEnd.requireIn(segment);
            }
            long found = log.get().size();
            if (found != sizeInBytes) {
                throw SegmentChangedException.size(log.path(), sizeInBytes, found);
            }
            writtenEnd = lastWrite.orRead(segment, sizeInBytes);
        } catch (NoSuchFileException e) {
            throw SegmentChangedException.missing(log.path());
        }
    }

    /** Fails if something else deleted or moved the file, or cut it, whatever was written after that. */
    void requireUnchanged(int bytes) throws IOException {
        requireBytesByName(bytes);
        WrittenEnd newest = writtenEnd;
        newest.requireIn(segment);
        if (verifiedEnd != newest) {
            verifiedEnd.requireIn(segment); // shows a cut between a check of the size and its write
            verifiedEnd = newest;
        }
    }

    /**
     * Reads the batches between two positions into {@code buffer}, and returns them. Fails if one is corrupt, and as {@link
     * #requireUnchanged} does. A caller that continues where it has stopped usually needs a single read for all that.
     *
     * @param buffer has room for the batches and {@link Segment#OVERLAP_BYTES}
     */
    ByteBuffer readUnchanged(int start, int end, ByteBuffer buffer) throws IOException {
        requireBytesByName(end);
        int overlap = Math.min(start, Segment.OVERLAP_BYTES);
        FileSystem.readFully(log.get(), buffer.clear().limit(overlap + end - start), start - overlap);
        writtenEnd.requireIn(segment, buffer, end);
        verifiedEnd.requireIn(segment, buffer, end);
        ByteBuffer read = buffer.slice(overlap, end - start);
        int intactBytes = 0;
        for (RecordBatch batch : RecordBatches.in(read)) {
            intactBytes += batch.isCrcValid() ? batch.sizeInBytes() : 0;
        }
        if (intactBytes != end - start) {
            throw SegmentChangedException.content(log.path(), end);
        }
        verifiedEnd = WrittenEnd.after(read, start);
        return read;
    }

    private void requireBytesByName(int bytes) throws IOException {
        long found;
        try {
            found = log.sizeByName();
        } catch (NoSuchFileException e) {
            throw SegmentChangedException.missing(log.path());
        }
        if (found < bytes) {
            throw SegmentChangedException.size(log.path(), bytes, found);
        }
    }
}
