package io.minikafka.broker.log.cleaner;

import io.minikafka.common.record.RecordCursor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.PriorityQueue;
import java.util.TreeMap;

/**
 * An external merge sort, which finds the latest record of each key however few keys fit into memory. Whenever the {@link OffsetMap}
 * is full, its entries go into the file, sorted by their hash. Such a run covers one range of offsets. One merge of all runs then
 * finds the last entry of each hash, and overwrites each run with the offsets of its last entries. While segments are cleaned, the
 * offsets of one run at a time are in memory.
 *
 * <p>The merge and the offsets use the memory of the map, so it cannot hold keys after the last run was added.
 *
 * <p>Threads: one.
 */
final class SortedRuns implements LatestRecords {
    private static final int LONGS = OffsetMap.LONGS;

    /** With more runs, the merge would read too little at a time. */
    private static final int MAX_RUNS = 4096;

    private static final int STEP_ENTRIES = 32 << 10;

    private final KeyFile file;
    private final OffsetMap map;
    private final long[] memory;
    private final List<Run> runs = new ArrayList<>();
    private final NavigableMap<Long, Run> byEndOffset = new TreeMap<>();
    private final PriorityQueue<Run> merging = new PriorityQueue<>(SortedRuns::compareEntries);
    private long keyCount;
    private Run loaded; // the run whose latest offsets are in memory, in ascending order; null before the first
    private int loadedCount;
    private int cursor; // index of the first of them that is not before askedOffset
    private long askedOffset;

    SortedRuns(KeyFile file, OffsetMap map) {
        this.file = file;
        this.map = map;
        this.memory = map.memory();
    }

    /** How many runs can be merged in the memory of the map. */
    int maxRuns() {
        return Math.min(MAX_RUNS, map.capacity());
    }

    int count() {
        return runs.size();
    }

    /** The number of different keys that the merge has found. */
    long keyCount() {
        return keyCount;
    }

    /** Moves the entries of the map into the file. They are those from the end of the previous run up to {@code endOffset}. */
    void add(long endOffset) throws IOException {
        Run run = new Run(file.newSequence(), byEndOffset.isEmpty() ? 0 : byEndOffset.lastKey(), endOffset);
        map.sort();
        run.entries.append(memory, 0, map.size() * LONGS);
        map.clear();
        runs.add(run);
        byEndOffset.put(endOffset, run);
    }

    /** Gives each run an equal part of the memory. No run may be added afterwards. */
    void beginMerge() throws IOException {
        int part = memory.length / LONGS / runs.size() * LONGS;
        for (int i = 0; i < runs.size(); i++) {
            if (runs.get(i).begin(i * part, part)) {
                merging.add(runs.get(i));
            }
        }
    }

    /** Does the next part of the merge. Returns whether it is complete. */
    boolean merge() throws IOException {
        for (int i = 0; i < STEP_ENTRIES && !merging.isEmpty(); i++) {
            Run run = merging.poll();
            Run next = merging.peek();
            if (next == null || next.firstHalf != run.firstHalf || next.secondHalf != run.secondHalf) {
                run.keepEntry();
                keyCount++;
            }
            if (run.advance()) {
                merging.add(run);
            }
        }
        return merging.isEmpty();
    }

    private static int compareEntries(Run one, Run other) {
        if (one.firstHalf != other.firstHalf) {
            return Long.compare(one.firstHalf, other.firstHalf);
        }
        return one.secondHalf != other.secondHalf
                ? Long.compare(one.secondHalf, other.secondHalf)
                : Long.compare(one.endOffset, other.endOffset);
    }

    @Override
    public boolean isLatest(RecordCursor record) throws IOException {
        long offset = record.offset();
        if (loaded == null || offset < loaded.firstOffset || offset >= loaded.endOffset) {
            loaded = byEndOffset.higherEntry(offset).getValue();
            loadedCount = loaded.latest.readAll(memory);
            Arrays.sort(memory, 0, loadedCount);
            cursor = 0;
        } else if (offset < askedOffset) { // a segment is read again
            cursor = 0;
        }
        askedOffset = offset;
        while (cursor < loadedCount && memory[cursor] < offset) {
            cursor++;
        }
        return cursor < loadedCount && memory[cursor] == offset;
    }

    /** During the merge, the run's part of the memory has the offsets that it has kept, followed by the entries that are left. */
    private final class Run {
        final KeyFile.Sequence entries;
        final KeyFile.Sequence latest;
        final long firstOffset;
        final long endOffset;
        long firstHalf; // of the hash of the current entry
        long secondHalf;
        private int partStart;
        private int partLength;
        private int kept;
        private int current;
        private int end;

        Run(KeyFile.Sequence entries, long firstOffset, long endOffset) {
            this.entries = entries;
            this.latest = entries.replacement();
            this.firstOffset = firstOffset;
            this.endOffset = endOffset;
        }

        /** Moves to the first entry. Returns false if there is none. */
        boolean begin(int start, int length) throws IOException {
            partStart = start;
            partLength = length;
            return advance();
        }

        void keepEntry() {
            memory[partStart + kept++] = OffsetMap.offsetAt(memory, current);
        }

        /** Moves to the next entry. Returns false after the last one. */
        boolean advance() throws IOException {
            current += LONGS;
            if (current >= end) {
                latest.append(memory, partStart, kept);
                kept = 0;
                current = partStart;
                end = partStart + entries.read(memory, partStart, partLength);
            }
            firstHalf = memory[current];
            secondHalf = memory[current + 1];
            return current < end;
        }
    }
}
