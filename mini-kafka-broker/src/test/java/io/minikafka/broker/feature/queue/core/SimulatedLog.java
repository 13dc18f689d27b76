package io.minikafka.broker.feature.queue.core;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;

/** The log of a partition, with holes, batches that are not deliverable, compaction and lost tails. */
final class SimulatedLog implements QueueLog {
    /** The deliverable records that it has now. */
    final NavigableMap<Long, Job> jobs = new TreeMap<>();

    private final NavigableMap<Long, Batch> batches = new TreeMap<>(); // by last offset
    private final NavigableMap<Integer, Long> epochStarts = new TreeMap<>();
    private long start;
    private long end;
    private int appended;

    /** A record. After a lost tail, another one has its offset; the number is never used again. */
    record Job(int number, long offset, long key, long dueMs) {}

    SimulatedLog(long start) {
        this.start = start;
        this.end = start;
        epochStarts.put(0, start);
    }

    void append(int records, Random random, long nowMs) {
        for (int i = 0; i < records; i++) {
            long dueMs = random.nextInt(4) == 0 ? nowMs + random.nextInt(300) : 0;
            jobs.put(end + i, new Job(appended++, end + i, random.nextInt(4), dueMs));
        }
        add(new Batch(end, end + records - 1, true));
    }

    /** A marker or an aborted batch. */
    void appendUndeliverable(int offsets) {
        add(new Batch(end, end + offsets - 1, false));
    }

    void appendHole(int offsets) {
        end += offsets;
    }

    /** Removes the next record, and its batch if that is empty then. */
    void compact(long offset) {
        Long found = jobs.ceilingKey(offset);
        if (found != null) {
            jobs.remove(found);
            Batch batch = batches.ceilingEntry(found).getValue();
            if (jobs.subMap(batch.first(), batch.last() + 1).isEmpty()) {
                batches.remove(batch.last());
            }
        }
    }

    void deleteBefore(long offset) {
        start = Math.max(start, offset);
        jobs.headMap(start).clear();
        batches.headMap(start).clear();
    }

    /** Begins a leader epoch, without the batch of {@code offset} and all later ones. */
    void elect(long offset) {
        var cut = batches.ceilingEntry(offset);
        end = cut == null || cut.getValue().first() < start
                ? end
                : cut.getValue().first();
        jobs.tailMap(end).clear();
        batches.tailMap(end).clear();
        int epoch = epoch() + 1;
        epochStarts.values().removeIf(first -> first >= end);
        epochStarts.put(epoch, end);
    }

    int epoch() {
        return epochStarts.lastKey();
    }

    boolean has(Job job) {
        return job.equals(jobs.get(job.offset()));
    }

    List<Batch> read(long from, int maxBatches) {
        List<Batch> read = new ArrayList<>();
        for (Batch batch : batches.tailMap(from).values()) {
            if (read.size() < maxBatches) {
                read.add(batch);
            }
        }
        return read.isEmpty() ? List.of(new Batch(from, end - 1, false)) : read;
    }

    @Override
    public long startOffset() {
        return start;
    }

    @Override
    public long endOffset() {
        return end;
    }

    @Override
    public int epochAt(long offset) {
        for (var epoch : epochStarts.descendingMap().entrySet()) {
            if (offset >= start && offset < end && epoch.getValue() <= offset) {
                return epoch.getKey();
            }
        }
        return -1;
    }

    @Override
    public long endOfEpoch(int epoch) {
        var later = epochStarts.higherEntry(epoch);
        return later == null ? end : later.getValue();
    }

    private void add(Batch batch) {
        batches.put(batch.last(), batch);
        end = batch.last() + 1;
    }
}
