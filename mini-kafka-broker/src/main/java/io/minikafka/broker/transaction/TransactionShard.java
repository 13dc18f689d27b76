package io.minikafka.broker.transaction;

import io.minikafka.broker.coordinator.CoordinatorShard;
import io.minikafka.broker.coordinator.ShardLog;
import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.stats.TransactionStats;
import io.minikafka.broker.transaction.OpenTransactionRules.Verdict;
import io.minikafka.broker.transaction.TransactionRules.Moment;
import io.minikafka.broker.transaction.TransactionRules.Outcome;
import io.minikafka.broker.transaction.TransactionRules.Then;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transactional ids of one partition of {@code __transaction_state}. A state counts when it is appended. What tells
 * others of it, an answer or a marker, waits until it is settled. Only changes that a {@link Reservation} covers count without a record.
 */
final class TransactionShard implements CoordinatorShard {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionShard.class);

    /** After this time the end of a transaction is answered, even if not all markers are written. */
    private static final long MARKERS_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Clients have this time to come back after a load, before their transactions time out. */
    private static final long GRACE_AFTER_LOAD_MS = 10_000;

    /** When the end of a transaction is tried again that could not be written after its timeout. */
    private static final long RETRY_MS = 100;

    /** A transaction that lasts longer gets its record despite a reservation, so that the next coordinator knows its timeout. */
    private static final long UNSTORED_MS = 100;

    /** A reservation ends when its producer has had no transaction for this time, unless it {@linkplain Reservation#mayBeUsed may be used}. */
    private static final long RESERVED_MS = 5_000;

    private final TransactionContext context;
    private final ShardLog log;
    private final TransactionRules rules;
    private final TransactionStats stats;
    private final TransactionLoader loader = new TransactionLoader();
    private final SpareProducerId spare;
    private final TransactionTimeouts timeouts;
    private final TransactionTimeouts deferrals;
    private final SortedMap<String, TransactionalId> ids = new TreeMap<>();
    private final IdsByProducer byProducer = new IdsByProducer();
    private final TransactionExpiry expiry;
    private final OpenPartitions openPartitions;
    private Optional<BrokerException> closed = Optional.empty();
    private long loadedNanos;

    TransactionShard(TransactionContext context, TransactionRules rules, TransactionStats stats, ShardLog log) {
        this.context = context;
        this.log = log;
        this.rules = rules;
        this.stats = stats;
        this.spare = new SpareProducerId(context.producerIds());
        this.timeouts = new TransactionTimeouts(context.clock().ofBroker(), this::timedOut);
        this.deferrals = new TransactionTimeouts(context.clock().ofBroker(), this::storeDeferred);
        this.expiry = new TransactionExpiry(context, log, ids, byProducer);
        this.openPartitions = new OpenPartitions(context.config().maxOpenPartitions());
    }

    /**
     * A request about one transactional id.
     *
     * @param patienceNanos when it stops to wait for the end of the transaction before
     */
    private record Request(
            String transactionalId,
            BiFunction<Optional<TransactionMetadata>, Moment, Outcome> rule,
            long patienceNanos,
            CompletableFuture<ProducerIdAndEpoch> answer) {}

    @Override
    public void replay(byte[] key, byte[] value) {
        loader.replay(key, value);
    }

    @Override
    public void loaded() {
        loadedNanos = context.clock().nanos();
        SortedMap<String, TransactionMetadata> stored = loader.ids();
        stored.replaceAll((id, metadata) -> metadata.state() == TransactionState.ONGOING
                ? metadata.resumed(context.clock().epochMillis())
                : metadata);
        if ((context.lostLogEnds() || log.hasLostRecords()) && !stored.isEmpty()) {
            stored.replaceAll(
                    (id, metadata) -> metadata.withLostEnd(context.clock().epochMillis()));
            List<StateRecord> records = new ArrayList<>();
            stored.forEach((id, metadata) -> records.add(TransactionRecords.record(id, metadata)));
            log.append(records);
        }
        stored.forEach((id, metadata) -> {
            ids.put(id, new TransactionalId(metadata));
            byProducer.add(id, metadata.epochs());
            openPartitions.add(metadata.partitions().size());
            if (metadata.state() == TransactionState.ONGOING) {
                continueTimeout(id, metadata.times());
            }
        });
        ids.forEach((id, known) -> {
            if (known.metadata().state().isPrepared()) {
                writeMarkers(id, known);
            }
        });
        stored.clear(); // or the loader would keep ids that have expired
        expiry.start();
        stats.ids().add(expiry.size);
        stats.reservedPartitions().add(expiry.reservedPartitions);
        stats.openPartitions().add(openPartitions.count);
    }

    @Override
    public void close(BrokerException reason) {
        closed = Optional.of(reason);
        expiry.stop();
        stats.ids().remove(expiry.size);
        stats.reservedPartitions().remove(expiry.reservedPartitions);
        stats.openPartitions().remove(openPartitions.count);
        timeouts.close();
        deferrals.close();
        ids.values().forEach(id -> id.end().ifPresent(end -> end.close(reason)));
    }

    @Override
    public boolean isSettled(String transactionalId) {
        TransactionalId id = ids.get(transactionalId);
        return id != null && id.isSettled();
    }

    List<TransactionDescription> descriptions() {
        return ids.entrySet().stream()
                .map(id -> TransactionDescription.of(id.getKey(), id.getValue()))
                .toList();
    }

    Optional<TransactionDescription> describe(String transactionalId) {
        return Optional.ofNullable(ids.get(transactionalId)).map(id -> TransactionDescription.of(transactionalId, id));
    }

    /** See {@link TransactionCoordinator#initProducerId}. */
    CompletableFuture<ProducerIdAndEpoch> initProducerId(TransactionSender sender, int timeoutMs, long waitMs) {
        return request(sender.transactionalId(), waitMs, (known, at) -> {
            if (known.isEmpty() && !sender.producer().equals(ProducerIdAndEpoch.NONE)) {
                expiry.requireNotEvicted(sender);
            }
            return rules.initProducerId(known, sender, timeoutMs, at);
        });
    }

    /**
     * Applies a rule to a transactional id, and writes the next state. Completes with the producer id and epoch of the next
     * transaction.
     *
     * @param waitMs how long the request may wait for the end of the transaction before
     */
    CompletableFuture<ProducerIdAndEpoch> request(
            String transactionalId, long waitMs, BiFunction<Optional<TransactionMetadata>, Moment, Outcome> rule) {
        long patienceNanos = context.clock().nanos() + TimeUnit.MILLISECONDS.toNanos(waitMs);
        CompletableFuture<ProducerIdAndEpoch> answer = new CompletableFuture<>();
        attempt(new Request(transactionalId, rule, patienceNanos, answer));
        return answer;
    }

    private void attempt(Request request) {
        CompletableFuture<Long> ready = spare.ready();
        if (!ready.isDone()) {
            ready.whenComplete((id, failure) -> attemptOnOwner(request));
            return;
        }
        try {
            if (closed.isPresent()) {
                throw closed.get();
            }
            Moment at = new Moment(context.clock().epochMillis(), spare.get());
            Optional<TransactionMetadata> now =
                    Optional.ofNullable(ids.get(request.transactionalId())).map(TransactionalId::metadata);
            Outcome outcome = rules.unlessIncomplete(now, request.rule().apply(now, at), at);
            if (!now.equals(Optional.of(outcome.next()))) {
                write(request.transactionalId(), outcome.next());
                now.map(before -> before.resumed(at.nowMs()))
                        .flatMap(outcome.next()::outcomeAfter)
                        .ifPresent(stats::ended);
            }
            answer(request, outcome);
        } catch (RuntimeException e) {
            request.answer().completeExceptionally(e);
        }
    }

    private void attemptOnOwner(Request request) {
        try {
            context.owner().execute(() -> attempt(request));
        } catch (RejectedExecutionException e) {
            request.answer()
                    .completeExceptionally(new BrokerException(
                            ErrorCode.COORDINATOR_NOT_AVAILABLE, "the transaction coordinator is busy", e));
        }
    }

    private void answer(Request request, Outcome outcome) {
        Optional<TransactionEnd> end = ids.get(request.transactionalId()).end();
        if (outcome.then() == Then.REPEAT_WHEN_COMPLETE) {
            repeatAfterEnd(request);
        } else if (end.isEmpty() || end.get().isAnswerable() || outcome.then() == Then.ANSWER) {
            request.answer().complete(outcome.answer());
        } else {
            end.get()
                    .untilWritten()
                    .add(
                            request.answer(),
                            MARKERS_NANOS,
                            written -> request.answer().complete(outcome.answer()));
        }
    }

    private void repeatAfterEnd(Request request) {
        Optional<TransactionEnd> end = ids.get(request.transactionalId()).end();
        if (end.isPresent()) {
            long nanos = request.patienceNanos() - context.clock().nanos();
            end.get().untilComplete().add(request.answer(), nanos, complete -> repeat(request, complete));
        } else {
            attempt(request);
        }
    }

    private void repeat(Request request, boolean complete) {
        if (complete) {
            attempt(request);
        } else {
            request.answer()
                    .completeExceptionally(new BrokerException(
                            ErrorCode.CONCURRENT_TRANSACTIONS,
                            "the markers of the transaction before are still being written for transactional id "
                                    + request.transactionalId()));
        }
    }

    /** The state changes with the append. If that fails, nothing has happened. */
    private void write(String transactionalId, TransactionMetadata changed) {
        TransactionMetadata next = changed.state().isPrepared() ? reserving(changed) : changed;
        TransactionalId known = ids.get(transactionalId);
        if (known == null) {
            expiry.makeRoom(transactionalId);
        }
        int added = next.partitions().size()
                - (known == null ? 0 : known.metadata().partitions().size());
        if (next.state() == TransactionState.ONGOING) {
            openPartitions.checkCapacity(added);
        }
        TransactionMetadata before = known == null ? next : known.metadata();
        boolean isNew = known == null;
        if (isNew) {
            known = new TransactionalId(next);
        }
        if (next.followsFromReservation(before)) {
            known.deferred(next);
        } else {
            store(transactionalId, known, next);
        }
        spare.written(next.epochs());
        if (isNew) {
            ids.put(transactionalId, known);
            expiry.added(transactionalId);
        }
        byProducer.remove(before.epochs());
        byProducer.add(transactionalId, next.epochs());
        openPartitions.add(added);
        boolean wasOngoing = before.state() == TransactionState.ONGOING;
        expiry.changed(transactionalId, next);
        if (!next.reserved().partitions().isEmpty()) {
            deferrals.set(transactionalId, next.state() == TransactionState.ONGOING ? UNSTORED_MS : RESERVED_MS);
        }
        if (next.state() == TransactionState.ONGOING && !wasOngoing) {
            timeouts.set(transactionalId, next.times().timeoutMs());
        } else if (next.state().isPrepared()) {
            timeouts.remove(transactionalId);
            writeMarkers(transactionalId, known);
        }
    }

    /** Without syncs, a record costs too little to be worth a reservation. With outdated epochs, it would pass for one before a loss. */
    private TransactionMetadata reserving(TransactionMetadata decided) {
        return decided.with(
                log.syncsEachAppend() && !decided.epochs().outdated()
                        ? decided.reserved().after(decided.partitions())
                        : Reservation.NONE);
    }

    private void store(String transactionalId, TransactionalId id, TransactionMetadata next) {
        log.append(List.of(TransactionRecords.record(transactionalId, next)));
        id.stored(next, log);
    }

    /** Stores a transaction that lasts long, or ends the reservation of an idle producer. */
    private void storeDeferred(String transactionalId) {
        deferrals.remove(transactionalId);
        TransactionalId id = ids.get(transactionalId);
        if (id == null) {
            return; // it has expired
        }
        TransactionMetadata now = id.metadata();
        TransactionMetadata next = now.state().isIdle() && !now.mayBeOpen() ? now.with(Reservation.NONE) : now;
        try {
            if (!id.isStored() || !next.equals(now)) {
                store(transactionalId, id, next);
                expiry.changed(transactionalId, next);
            }
        } catch (BrokerException e) {
            deferrals.set(transactionalId, RESERVED_MS);
        }
    }

    private void writeMarkers(String transactionalId, TransactionalId id) {
        TransactionMetadata decided = id.metadata();
        ProducerIdAndEpoch producer = decided.epochs().current();
        TransactionMarker marker = new TransactionMarker(
                producer.producerId(),
                producer.producerEpoch(),
                decided.state().isCommit(),
                log.leaderEpoch(),
                decided.version().number());
        MarkerRun run = new MarkerRun(
                context,
                marker,
                decided.partitions(),
                () -> markersSent(id),
                () -> markersWritten(transactionalId, id));
        id.setEnd(Optional.of(new TransactionEnd(context, run)));
        run.start(log::settled);
    }

    /**
     * The answer does not wait for the sync of the markers: the next start would write them again. In a cluster it waits, because a
     * marker that is only sent is not in its log yet, and a reader would miss the transaction.
     */
    private void markersSent(TransactionalId id) {
        if (log.syncsEachAppend() && !log.isReplicated()) {
            id.end().orElseThrow().answer();
        }
    }

    /** Who waits for the markers is answered before the next record is written, and need not wait until that is settled. */
    private void markersWritten(String transactionalId, TransactionalId id) {
        TransactionEnd end = id.end().orElseThrow();
        end.answer();
        long nowMs = context.clock().epochMillis();
        write(transactionalId, id.metadata().completed(nowMs)); // if this fails, all is repeated
        long openMs = nowMs - id.metadata().times().startMs();
        stats.durations().record(TimeUnit.MILLISECONDS.toNanos(Math.max(0, openMs)));
        id.setEnd(Optional.empty());
        end.untilComplete().happened();
    }

    /** The transactional id that has, or had, this producer id. */
    Optional<String> idOf(long producerId) {
        return byProducer.find(producerId);
    }

    int leaderEpoch() {
        return log.leaderEpoch();
    }

    /** See {@link TransactionCoordinator#markerFor}. */
    Optional<TransactionMarker> markerFor(String transactionalId, OpenTransactionCheck.Found open) {
        TransactionalId id = ids.get(transactionalId);
        if (id.metadata().mayBeOpen()
                && OpenTransactionRules.producer(open.transaction())
                        .equals(id.metadata().epochs().current())) {
            resume(transactionalId, id.metadata(), open.transaction().sinceMs());
        }
        TransactionMetadata now = id.metadata();
        Verdict verdict = OpenTransactionRules.verdict(now, open);
        if (verdict == Verdict.NOT_JOINED) {
            Moment at = new Moment(context.clock().epochMillis(), spare.get());
            write(
                    transactionalId,
                    rules.timedOut(now.joined(List.of(open.partition()), now.version(), at.nowMs()), at));
            stats.ended(TransactionStats.Outcome.REPAIRED);
            LOG.warn(
                    "Aborted the transaction of {}: it has records or offsets in {}, which had not joined it",
                    transactionalId,
                    open.partition());
        }
        return OpenTransactionRules.marker(verdict, Optional.of(now), open, log.leaderEpoch());
    }

    /** Takes up a transaction of which only an earlier coordinator knew. */
    private void resume(String transactionalId, TransactionMetadata stored, long sinceMs) {
        long nowMs = context.clock().epochMillis();
        TransactionMetadata open = stored.resumed(Math.min(sinceMs, nowMs));
        if (stored.mayBeIncomplete()) {
            write(transactionalId, rules.timedOut(open, new Moment(nowMs, spare.get())));
        } else {
            write(transactionalId, open);
            continueTimeout(transactionalId, open.times());
        }
    }

    private void continueTimeout(String transactionalId, TransactionMetadata.Times times) {
        long leftMs = times.startMs() + times.timeoutMs() - context.clock().epochMillis();
        long graceMs = GRACE_AFTER_LOAD_MS
                - TimeUnit.NANOSECONDS.toMillis(context.clock().nanos() - loadedNanos);
        timeouts.set(transactionalId, Math.max(Math.max(0, graceMs), Math.min(leftMs, times.timeoutMs())));
    }

    private void timedOut(String transactionalId) {
        TransactionMetadata now = ids.get(transactionalId).metadata();
        try {
            Moment at = new Moment(context.clock().epochMillis(), spare.get());
            write(transactionalId, rules.timedOut(now, at));
            stats.ended(TransactionStats.Outcome.TIMED_OUT);
            LOG.info(
                    "Aborted the transaction of {} after its timeout of {} ms",
                    transactionalId,
                    now.times().timeoutMs());
        } catch (BrokerException e) {
            timeouts.set(transactionalId, RETRY_MS);
        }
    }
}
