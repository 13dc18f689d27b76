package io.minikafka.broker.log.producer;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.clock.Lifetime;
import io.minikafka.broker.log.segment.AbortedEntry;
import io.minikafka.broker.log.segment.OpenTransaction;
import io.minikafka.broker.log.segment.OpenTransactions;
import io.minikafka.broker.overload.Budget;
import io.minikafka.broker.overload.HeapBudgets;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.EndTransactionMarker;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The last batches of each idempotent producer that writes to a log, so that a retry is not written twice, and its open
 * transaction. {@link FirstSequences} decides where an unknown producer may begin. A producer is removed if it has not
 * written for {@code producer.id.expiration.ms}, or if there are too many, in this log or in all, and it is the one that has not
 * written for the longest time. One with an open transaction is never removed. Rather than remove one that may still retry, a
 * leader refuses a new one, and a follower exceeds the budget by up to a quarter.
 *
 * <p>While a start still reads older batches from the log, new ones are added, and idempotent producers are refused;
 * see {@link #isComplete}.
 *
 * <p>Threads: the holder of the log's append lock, or the one thread that opens the log.
 */
public final class ProducerStates {
    /** A log remembers more only while they may all still retry. */
    private static final int MAX_PRODUCERS = 10_000;

    /** A log may remember so many even if those of all logs fill the heap. */
    static final int FEW_PRODUCERS = 10;

    /** The default of {@code delivery.timeout.ms}: for this long, a producer may send its last batch again. */
    static final long RETRY_MS = 120_000;

    /** A producer takes from 250 bytes of the heap, with one batch, to 480 with all that are remembered. */
    static final int BYTES_PER_PRODUCER = 360;

    private final TopicPartition partition;
    private final long expirationMs;
    private final BrokerClock clock;
    private final Budget budget;
    private final ProducerRules rules;
    private final FirstSequences refused = new FirstSequences();
    private Map<Long, ProducerState> states = new LinkedHashMap<>(); // ordered by last write
    private OpenTransactions open = OpenTransactions.NONE;
    private long markers; // counts them, which gives each producer a new guard
    private long forgottenGuard; // the highest guard of removed producers, which all unknown ones have
    private boolean complete = true;
    private int counted; // in the budget
    private boolean closed;

    /**
     * Begins without producers.
     *
     * @param budget limits the producers of all logs; {@link #close} gives back what these take
     * @param clock may extend the expiration
     */
    public ProducerStates(TopicPartition partition, long expirationMs, Budget budget, BrokerClock clock) {
        this.clock = clock;
        this.budget = budget;
        this.partition = partition;
        this.expirationMs = expirationMs;
        this.rules = new ProducerRules(partition);
    }

    /**
     * Budget: the producers that all logs together remember. Clients choose their producer ids, so one client could fill the heap with
     * them. While it is full, each log that has more than a few producers forgets old ones. See {@link ProducerSweep}.
     */
    public static Budget newBudget() {
        return new Budget(HeapBudgets.PRODUCERS.bytes() / BYTES_PER_PRODUCER);
    }

    /**
     * Checks the epochs and sequences of an append before it is written. If all its batches are retries, returns where
     * they were written before. Batches of one producer must have consecutive sequences. Otherwise the whole append is
     * refused with INVALID_PRODUCER_EPOCH or OUT_OF_ORDER_SEQUENCE_NUMBER; with CONCURRENT_TRANSACTIONS or
     * INVALID_TXN_STATE because of its transaction; and with LEADER_NOT_AVAILABLE while the producers are still being
     * read from the log, if there is no room for a new one, or if an earlier batch of a new one may still come.
     */
    public Optional<AppendResult> check(ByteBuffer batches, List<TransactionGuard> guards, long nowMs) {
        AppendResult earlier = null;
        RecordBatch previous = null;
        for (RecordBatch batch : RecordBatches.in(batches)) {
            Optional<ProducerState> state = batch.hasProducerId() ? known(batch.producerId(), nowMs) : Optional.empty();
            Optional<BatchMetadata> known = state.flatMap(producer -> producer.earlier(batch));
            if (known.isPresent() && (previous == null || earlier != null)) {
                AppendResult found = known.get().asDuplicate();
                long base = earlier == null ? found.baseOffset() : earlier.baseOffset();
                earlier = new AppendResult(base, found.lastOffset(), found.logAppendTimeMs(), true);
            } else if (earlier != null) {
                throw rules.outOfOrder(
                        batch, "a new batch comes in one append with batches that have been written before");
            } else if (batch.hasProducerId()) {
                rules.requireNext(batch, previous, state, guardOf(state), guards);
                if (state.isEmpty() && (previous == null || previous.producerId() != batch.producerId())) {
                    requireRoom(batch, nowMs);
                    requireFirst(batch, nowMs);
                }
            }
            previous = batch;
        }
        return Optional.ofNullable(earlier);
    }

    /** A producer that was forgotten for this one would have its retry written twice. */
    private void requireRoom(RecordBatch first, long nowMs) {
        if (states.size() >= FEW_PRODUCERS && budget.isFull() && !hasSilent(nowMs)) {
            expectRetries(nowMs);
            throw notNow(
                    first,
                    "the " + states.size() + " producers that it remembers may all still retry, and the broker has no"
                            + " room for more; let producers live longer, or give the broker more heap");
        }
    }

    private void requireFirst(RecordBatch first, long nowMs) {
        if (!refused.admits(first, refused.size() < FEW_PRODUCERS || !budget.isFull(), nowMs)) {
            count();
            throw notNow(
                    first,
                    "it does not know the producer, and an earlier batch than that with sequence "
                            + first.baseSequence() + " may be on its way; retry the batches in order");
        }
    }

    /** The leader is new, or has refused a write. On any thread. */
    public void expectRetries(long nowMs) {
        refused.expectRetries(nowMs);
    }

    private BrokerException notNow(RecordBatch first, String reason) {
        return BrokerException.ofElement(
                ErrorCode.LEADER_NOT_AVAILABLE,
                partition + " cannot take producer " + first.producerId() + " now: " + reason);
    }

    /** Whether the producer that would be removed next cannot retry any more. */
    private boolean hasSilent(long nowMs) {
        for (ProducerState state : states.values()) {
            if (!state.isOpen()) {
                return state.isIdleFor(RETRY_MS, nowMs);
            }
        }
        return false;
    }

    private Optional<ProducerState> known(long producerId, long nowMs) {
        requireComplete(producerId);
        ProducerState state = states.get(producerId);
        if (state != null && state.isIdleFor(clock.lifetimeMs(Lifetime.PRODUCER_IDS, expirationMs), nowMs)) {
            states.remove(producerId);
            forgotten(state);
            return Optional.empty();
        }
        return Optional.ofNullable(state);
    }

    /** Refuses the batches of idempotent producers while older ones are still being read from the log. */
    public void requireComplete(ByteBuffer batches) {
        for (RecordBatch batch : RecordBatches.in(batches)) {
            if (batch.hasProducerId() || isReset(batch)) {
                requireComplete(batch.producerId());
            }
        }
    }

    private void requireComplete(long producerId) {
        if (!complete) {
            throw new BrokerException(
                    ErrorCode.LEADER_NOT_AVAILABLE,
                    "append to " + partition + ": which batches of producer " + producerId
                            + " were written is still being read from the log");
        }
    }

    /** A number that changes with each marker for the producer, also if the producer is removed after it. */
    private long guardOf(Optional<ProducerState> state) {
        return state.isPresent() ? state.get().guard() : forgottenGuard;
    }

    private void forgotten(ProducerState state) {
        forgottenGuard = Math.max(forgottenGuard, state.guard());
    }

    /** The guard that an append needs to begin a transaction; empty if the producer has one open in this epoch. */
    public Optional<TransactionGuard> transactionGuard(
            long producerId, short epoch, int transactionVersion, long nowMs) {
        Optional<ProducerState> state = known(producerId, nowMs);
        boolean isOpen =
                state.isPresent() && state.get().isOpen() && state.get().epoch() == epoch;
        return isOpen
                ? Optional.empty()
                : Optional.of(new TransactionGuard(producerId, epoch, guardOf(state), transactionVersion));
    }

    /**
     * Returns whether {@code marker} has to be written, because it ends an open transaction. If not, only the producer's
     * epoch and guard change, so that no late batch can begin the ended transaction.
     *
     * @throws BrokerException see {@link ProducerRules#ends}, or LEADER_NOT_AVAILABLE as {@link #check}
     */
    public boolean mustWrite(TransactionMarker marker, long nowMs) {
        Optional<ProducerState> state = known(marker.producerId(), nowMs);
        if (rules.ends(marker, state)) {
            return true;
        }
        if (state.isEmpty() || !ProducerRules.isRepeated(marker, state.get())) {
            ended(marker.producerId(), marker.producerEpoch(), marker.coordinatorEpoch(), nowMs);
        }
        return false;
    }

    /**
     * The same for a leader in a cluster, which also writes a marker that ends nothing here. It may have been replaced without knowing it,
     * and then lacks the transaction that its successor has. Only a write shows that, because it cannot be committed.
     */
    public boolean mustReplicate(TransactionMarker marker, long nowMs) {
        Optional<ProducerState> state = known(marker.producerId(), nowMs);
        return rules.ends(marker, state) || state.isEmpty() || !ProducerRules.isRepeated(marker, state.get());
    }

    private ProducerState ended(long producerId, short epoch, int coordinatorEpoch, long nowMs) {
        ProducerState state = writing(producerId, nowMs);
        state.continueIn(epoch, nowMs);
        state.ended(coordinatorEpoch, ++markers);
        return state;
    }

    /**
     * Adds an appended batch. {@code nowMs} is when it was appended, or later.
     *
     * @return the aborted transaction of which the batch is the marker
     */
    public Optional<AbortedEntry> appended(RecordBatch batch, long nowMs) {
        if (!batch.hasProducerId()) {
            if (isReset(batch)) {
                forget(state -> !state.isOpen()); // an open transaction still needs its marker
            }
            return Optional.empty();
        }
        if (batch.isControl()) {
            return markerAppended(batch, nowMs);
        }
        appended(BatchMetadata.of(batch, nowMs), batch.isTransactional()).stamped(batch.maxTimestamp());
        return Optional.empty();
    }

    /**
     * Whether the batch is a producer reset: a control batch without a producer. A mirror ends with one, because the ids of the
     * producers before it are those of another cluster.
     */
    public static boolean isReset(RecordBatch batch) {
        return batch.isControl() && !batch.hasProducerId();
    }

    /** The log begins again, also without its open transactions. */
    public void forgetAll() {
        forget(state -> true);
        open = OpenTransactions.NONE;
    }

    private void forget(Predicate<ProducerState> which) {
        states.values().removeIf(which);
        forgottenGuard = ++markers;
        count();
    }

    /** Adds an appended batch. It must come after the known ones. Returns the state of its producer. */
    ProducerState appended(BatchMetadata batch, boolean transactional) {
        ProducerState state = writing(batch.producerId(), batch.appendedMs());
        state.appended(batch);
        if (transactional && !state.isOpen()) {
            began(state, batch.lastOffset() - batch.offsetDelta());
        }
        return state;
    }

    private void began(ProducerState state, long firstOffset) {
        state.began(firstOffset);
        open = open.with(new OpenTransaction(state.producerId(), state.epoch(), firstOffset, state.lastWriteMs()));
    }

    private Optional<AbortedEntry> markerAppended(RecordBatch batch, long nowMs) {
        long producerId = batch.producerId();
        Optional<EndTransactionMarker> marker = // empty if compaction has removed the whole transaction
                batch.recordCount() == 0 ? Optional.empty() : Optional.of(EndTransactionMarker.of(batch));
        ProducerState before = states.get(producerId);
        boolean wasOpen = before != null && before.isOpen();
        long firstOffset = wasOpen ? before.openFrom() : ProducerState.NO_OFFSET;
        int coordinatorEpoch =
                marker.map(present -> present.coordinatorEpoch).orElse(ProducerState.NO_COORDINATOR_EPOCH);
        ended(producerId, batch.producerEpoch(), coordinatorEpoch, nowMs).stamped(batch.maxTimestamp());
        if (!wasOpen) {
            return Optional.empty();
        }
        open = open.ended(producerId, batch.lastOffset());
        return marker.isPresent() && !marker.get().committed
                ? Optional.of(new AbortedEntry(
                        producerId, firstOffset, batch.lastOffset(), open.firstOpen(batch.nextOffset())))
                : Optional.empty();
    }

    /** The state of a producer that writes now. */
    private ProducerState writing(long producerId, long nowMs) {
        ProducerState state = states.remove(producerId);
        boolean isNew = state == null;
        if (isNew) {
            state = new ProducerState(producerId, forgottenGuard);
            refused.remove(producerId);
        }
        states.put(producerId, state);
        if (isNew) {
            if (mustRemoveOne(nowMs)) {
                removeEldest();
            }
            count();
        }
        return state;
    }

    private boolean mustRemoveOne(long nowMs) {
        if (states.size() <= FEW_PRODUCERS) {
            return false;
        }
        return budget.used() >= budget.limit() + budget.limit() / 4
                || ((states.size() > MAX_PRODUCERS || budget.isFull()) && hasSilent(nowMs));
    }

    private void count() {
        int now = closed ? 0 : states.size() + refused.size(); // the storage thread may still add some after the end
        budget.add(now - counted);
        counted = now;
    }

    /** The log is closed, or cannot be opened. */
    public void close() {
        closed = true;
        count();
    }

    private void removeEldest() {
        Iterator<ProducerState> eldest = states.values().iterator();
        for (int i = 1; i < states.size(); i++) { // the last one writes now
            ProducerState state = eldest.next();
            if (!state.isOpen()) {
                eldest.remove();
                forgotten(state);
                return;
            }
        }
    }

    /** Removes expired producers from the front of the table. Others are removed when they write again. */
    public void forgetExpired(long nowMs) {
        forgetSilent(clock.lifetimeMs(Lifetime.PRODUCER_IDS, expirationMs), nowMs, () -> true);
    }

    /** While {@link ProducerSweep} needs room, removes producers that have been silent for so long, down to {@code kept}. */
    public void makeRoom(long silenceMs, int kept, long nowMs) {
        forgetSilent(silenceMs, nowMs, () -> states.size() > kept && ProducerSweep.isNeeded(budget));
    }

    private void forgetSilent(long silenceMs, long nowMs, BooleanSupplier isWanted) {
        refused.forgetOld(nowMs);
        Iterator<ProducerState> eldest = states.values().iterator();
        while (eldest.hasNext() && isWanted.getAsBoolean()) {
            ProducerState state = eldest.next();
            if (state.isIdleFor(silenceMs, nowMs)) {
                eldest.remove();
                forgotten(state);
                count();
            } else if (!state.isOpen()) {
                break;
            }
        }
        count();
    }

    /** The transactions that consumers may not read yet, without those whose marker is below {@code highWatermark}. */
    public OpenTransactions open(long highWatermark) {
        if (!complete) {
            return OpenTransactions.UNKNOWN;
        }
        open = open.above(highWatermark);
        return open;
    }

    /** Adds what a snapshot has of a producer. */
    public void restored(ProducerSnapshot.Row row) {
        BatchMetadata batch = row.batch();
        ProducerState state = writing(batch.producerId(), batch.appendedMs());
        if (row.hasBatch()) {
            state.appended(batch);
        } else {
            state.continueIn(batch.epoch(), batch.appendedMs());
        }
        state.restoreCoordinatorEpoch(row.coordinatorEpoch());
        if (row.openFrom() >= 0 && !state.isOpen() && (batch.lastOffset() >= row.openFrom() || !row.hasBatch())) {
            began(state, row.openFrom());
        }
    }

    /** The latest epoch of a producer; -1 if it is not known. */
    short epochOf(long producerId) {
        ProducerState state = states.get(producerId);
        return state == null ? RecordBatch.NO_PRODUCER_EPOCH : state.epoch();
    }

    /** Older batches are still missing in this table. */
    public void missesOlder() {
        complete = false;
    }

    public boolean isComplete() {
        return complete;
    }

    /** Adds the missing older batches, up to {@code endOffset}. Takes over {@code older}. */
    public void completeWith(ProducerStates older, long endOffset) {
        Map<Long, ProducerState> later = states;
        states = older.states;
        open = older.open;
        markers = older.markers;
        forgottenGuard = older.forgottenGuard;
        for (ProducerState state : later.values()) {
            state.forEach(batch -> {
                if (batch.lastOffset() >= endOffset) {
                    appended(batch, false);
                }
            });
        }
        complete = true;
        count();
    }

    /** The last write of each producer, by its id. */
    public Map<Long, LastWrite> lastWrites() {
        Map<Long, LastWrite> writes = new HashMap<>();
        states.forEach((id, state) -> writes.put(id, new LastWrite(state.epoch(), state.lastOffset())));
        return writes;
    }

    /** The number of rows that a snapshot needs. */
    int rowCount() {
        return states.values().stream()
                .mapToInt(producer -> Math.max(1, producer.batchCount()))
                .sum();
    }

    /** The number of known producers. */
    int size() {
        return states.size();
    }

    /** Visits all producers, in the order of their last write. */
    public void forEach(Consumer<ProducerState> action) {
        states.values().forEach(action);
    }
}
