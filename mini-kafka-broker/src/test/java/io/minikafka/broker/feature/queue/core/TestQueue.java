package io.minikafka.broker.feature.queue.core;

import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/** A partition with its stored state, over a log of one leader epoch whose batches have {@value #BATCH} records. */
final class TestQueue implements QueueLog {
    static final long HOLDER = 7;
    static final long LOCK_MS = 30_000;
    static final int BATCH = 100;

    final StoredQueue stored = new StoredQueue();
    QueuePartition partition;
    long start;
    long end;
    long wallMs = 1_000_000;
    long steadyMs;

    private int loads;

    TestQueue(QueueSettings settings, long end) {
        this.end = end;
        load(settings);
        settle();
    }

    /** Three deliveries, no backoff, dead letters. */
    static QueueSettings settings(boolean readsAhead, int maxLocks, int maxWaiting) {
        return new QueueSettings(LOCK_MS, 3, List.of(), readsAhead, readsAhead, true, true, maxLocks, maxWaiting);
    }

    QueueTime now() {
        return new QueueTime(wallMs, steadyMs);
    }

    void load(QueueSettings settings) {
        stored.apply(stored.load(0, "owner " + ++loads));
        partition = QueuePartition.load(stored.head(), List.copyOf(stored.pages()), start, settings, this, now());
    }

    Acquired acquire(int maxRecords) {
        return acquire(new Claim(HOLDER, maxRecords, false, Claim.Others.NONE));
    }

    Acquired acquire(Claim claim) {
        partition.advance(now());
        long from = partition.firstAvailable(end, claim.others()).orElse(end);
        var batches = LongStream.iterate(from - from % BATCH, first -> first < end, first -> first + BATCH)
                .mapToObj(first -> new Batch(first, Math.min(first + BATCH, end) - 1, true));
        return partition.acquire(claim, from, batches.iterator(), now());
    }

    long say(long first, long last, AcknowledgeType type) {
        return partition.acknowledge(List.of(Acknowledgement.of(first, last, type, HOLDER)), now());
    }

    /** Reads and settles until the partition wants no more. */
    void readAhead(LongFunction<ReadRecord> record) {
        for (var from = partition.readAheadFrom(end); from.isPresent(); from = partition.readAheadFrom(end)) {
            long until = Math.min(end, from.getAsLong() + 10 * BATCH);
            partition.readAhead(
                    from.getAsLong(),
                    until,
                    LongStream.range(from.getAsLong(), until).mapToObj(record).toList(),
                    now());
            settle();
        }
    }

    QueueWrite writeOnce() {
        QueueWrite write = partition.write();
        stored.write(write).ifPresent(stored::apply);
        partition.written(now());
        return write;
    }

    void settle() {
        while (partition.hasChanges()) {
            writeOnce();
        }
    }

    QueueCounts counts() {
        partition.advance(now());
        return partition.counts(end);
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
        return 0;
    }

    @Override
    public long endOfEpoch(int epoch) {
        return end;
    }
}
