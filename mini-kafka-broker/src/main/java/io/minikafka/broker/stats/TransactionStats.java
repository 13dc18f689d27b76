package io.minikafka.broker.stats;

import io.minikafka.broker.overload.BudgetSet;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** How transactions have ended since the start of the broker, and what the coordinator holds. Threads: any. */
public final class TransactionStats {
    /** What an id takes in the heap. {@code HeapChargesTest} measures this and the next one. */
    private static final int BYTES_OF_ID = 440;

    private static final int BYTES_OF_OPEN_PARTITION = 100;

    private final BudgetSet ids = new BudgetSet();
    private final BudgetSet openPartitions = new BudgetSet();
    private final BudgetSet reservedPartitions = new BudgetSet();
    private final Map<Outcome, LongAdder> ended = new EnumMap<>(Outcome.class);
    private final Durations durations = new Durations();

    /** Why a transaction ended. */
    public enum Outcome {
        COMMITTED,
        /** Its producer has aborted it. */
        ABORTED,
        TIMED_OUT,
        /** Another producer with its transactional id has started, or an operator has aborted it. */
        FENCED,
        /** No coordinator would have ended it. */
        REPAIRED;

        /** For example {@code timed out}. */
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    public TransactionStats() {
        for (Outcome outcome : Outcome.values()) {
            ended.put(outcome, new LongAdder());
        }
    }

    /** The transactional ids of each shard. A long id counts as several. */
    public BudgetSet ids() {
        return ids;
    }

    /** The partitions in the open transactions of each shard. */
    public BudgetSet openPartitions() {
        return openPartitions;
    }

    /** The partitions that are reserved for the next transactions of each shard. */
    public BudgetSet reservedPartitions() {
        return reservedPartitions;
    }

    public long heapBytes() {
        return BYTES_OF_ID * ids.totalUsed()
                + BYTES_OF_OPEN_PARTITION * (openPartitions.totalUsed() + reservedPartitions.totalUsed());
    }

    public void ended(Outcome outcome) {
        ended.get(outcome).increment();
    }

    public long count(Outcome outcome) {
        return ended.get(outcome).sum();
    }

    /** From the first records or offsets of a transaction until consumers see its end. */
    public Durations durations() {
        return durations;
    }
}
