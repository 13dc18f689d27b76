package io.minikafka.broker.log.segment;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * What readers see of a log at one moment: its segments, oldest first, and its start and end. Immutable; the array
 * belongs to the view and is never changed.
 */
public final class LogView {
    private final Segment[] segments;
    private final long logStartOffset;
    private final long logEndOffset;
    private final int activeBytes;
    private final OpenTransactions open;

    public LogView(Segment[] segments, long logStartOffset, long logEndOffset, int activeBytes, OpenTransactions open) {
        this.segments = segments;
        this.logStartOffset = logStartOffset;
        this.logEndOffset = logEndOffset;
        this.activeBytes = activeBytes;
        this.open = open;
        assert invariants();
    }

    /** The start may be after the active segment's base offset, and closed segments may end before it until they are deleted. */
    private boolean invariants() {
        long activeBaseOffset = segments[segments.length - 1].baseOffset();
        assert segments[0].baseOffset() <= logStartOffset : this;
        assert logStartOffset <= logEndOffset : this;
        assert activeBaseOffset <= logEndOffset : this;
        assert (activeBytes == 0) == (activeBaseOffset == logEndOffset) : this;
        return true;
    }

    /** The view after an append to the active segment. */
    public LogView withEnd(long newEndOffset, int newActiveBytes, OpenTransactions nowOpen) {
        assert newEndOffset >= logEndOffset && newActiveBytes >= activeBytes
                : "only a log that is opened again shrinks";
        return new LogView(segments, logStartOffset, newEndOffset, newActiveBytes, nowOpen);
    }

    /** The view after a roll: {@code segment} is the new active segment and is empty. */
    public LogView withSegment(Segment segment) {
        return new LogView(followedBy(segment), logStartOffset, logEndOffset, 0, open);
    }

    /** The same for a segment that begins after the log's end. The log starts and ends there. */
    public LogView restartedIn(Segment segment) {
        long offset = segment.baseOffset();
        return new LogView(followedBy(segment), offset, offset, 0, OpenTransactions.NONE);
    }

    private Segment[] followedBy(Segment segment) {
        Segment[] more = Arrays.copyOf(segments, segments.length + 1);
        more[segments.length] = segment;
        return more;
    }

    /** The view with a new start offset, unless the log starts later already. */
    public LogView withStart(long offset) {
        return new LogView(segments, Math.max(logStartOffset, offset), logEndOffset, activeBytes, open);
    }

    /** The view without the first segment. There must be another one. */
    public LogView withoutFirst() {
        Segment[] fewer = new Segment[segments.length - 1];
        System.arraycopy(segments, 1, fewer, 0, fewer.length);
        return new LogView(fewer, Math.max(logStartOffset, fewer[0].baseOffset()), logEndOffset, activeBytes, open);
    }

    /** Whether the view has all these segments, without others between them. */
    public boolean contains(List<Segment> some) {
        int first = indexOf(some.get(0).baseOffset());
        return first + some.size() <= segments.length
                && Arrays.asList(segments).subList(first, first + some.size()).equals(some);
    }

    /**
     * The view after compaction has replaced the segments {@code some} with one. The active segment must not be among
     * them.
     */
    public LogView withReplaced(List<Segment> some, Segment by) {
        int first = indexOf(some.get(0).baseOffset());
        List<Segment> changed = new ArrayList<>(Arrays.asList(segments));
        changed.subList(first, first + some.size()).clear();
        changed.add(first, by);
        return new LogView(changed.toArray(new Segment[0]), logStartOffset, logEndOffset, activeBytes, open);
    }

    public int segmentCount() {
        return segments.length;
    }

    public Segment segment(int index) {
        return segments[index];
    }

    /** The number of readable bytes in a segment. */
    public int bytesOf(int index) {
        return index == segments.length - 1 ? activeBytes : segments[index].sealedBytes();
    }

    public long sizeInBytes() {
        long bytes = 0;
        for (int i = 0; i < segments.length; i++) {
            bytes += bytesOf(i);
        }
        return bytes;
    }

    /** The offset at which the next segment begins; for the active segment, the log's end. */
    public long endOffsetOf(int index) {
        return index == segments.length - 1 ? logEndOffset : segments[index + 1].baseOffset();
    }

    public long logStartOffset() {
        return logStartOffset;
    }

    public long logEndOffset() {
        return logEndOffset;
    }

    /** What limits {@code read_committed} consumers. */
    public OpenTransactions open() {
        return open;
    }

    /** See {@code LogTransactions.lastStableOffset}. */
    public long lastStableOffset(long highWatermark) {
        long stable = open == OpenTransactions.UNKNOWN ? logStartOffset : open.lastStableOffset(highWatermark);
        return Math.max(stable, logStartOffset); // of a transaction, the first records may be deleted
    }

    /** The index of the segment for {@code offset}: the last one that begins at or before it, or else the first one. */
    public int indexOf(long offset) {
        int low = 0;
        int high = segments.length - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (segments[middle].baseOffset() <= offset) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    @Override
    public String toString() {
        return "start " + logStartOffset + ", end " + logEndOffset + ", segments from " + segments[0].baseOffset()
                + " to " + segments[segments.length - 1].path() + " with " + activeBytes + " bytes";
    }
}
