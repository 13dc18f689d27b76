package io.minikafka.broker.transaction;

import io.minikafka.broker.clock.Lifetime;
import io.minikafka.broker.coordinator.CoordinatorClock;
import io.minikafka.broker.coordinator.DeadlineTimer;
import io.minikafka.broker.coordinator.ShardLog;
import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.health.OncePerMinute;
import io.minikafka.broker.overload.Budget;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes transactional ids that nobody uses. A producer that comes back with a removed id is refused, and has to begin
 * again. On the coordinator's owner only.
 */
final class TransactionExpiry {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionExpiry.class);

    /** The time between two checks is a tenth of the expiration time, within these bounds. Each check reads all ids. */
    private static final long MIN_INTERVAL_MS = 100;

    private static final long MAX_INTERVAL_MS = TimeUnit.HOURS.toMillis(1);

    /** The number of ids that one step removes. Other tasks run before the next step. */
    private static final int STEP = 1_000;

    /** What the longest id counts for. A table with less room than this may have evicted one. */
    private static final int MAX_SIZE_OF_ONE = IdleIds.sizeOf("x".repeat(TransactionCoordinator.MAX_ID_CHARS));

    /** How long after a load the {@link OpenTransactionCheck} may need to find a transaction that has no record. */
    private static final long UNTIL_CHECKED_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final TransactionConfig config;
    private final CoordinatorClock clock;
    private final ShardLog log;
    private final Map<String, TransactionalId> ids;
    private final IdsByProducer byProducer;
    private final IdleIds idle;
    private final DeadlineTimer timer;
    private final OncePerMinute removals = new OncePerMinute(); // clients choose their ids
    final Budget size; // of all ids
    final Budget reservedPartitions = new Budget(Long.MAX_VALUE);
    private long startNanos;
    private boolean hasEvicted; // perhaps, and an id that would not have expired yet

    /** Removes from {@code ids} and {@code byProducer}. */
    TransactionExpiry(
            TransactionContext context, ShardLog log, Map<String, TransactionalId> ids, IdsByProducer byProducer) {
        this.config = context.config();
        this.clock = context.clock().ofBroker();
        this.log = log;
        this.ids = ids;
        this.byProducer = byProducer;
        this.size = new Budget(config.maxIds());
        this.idle = new IdleIds(config.maxIds());
        this.timer = new DeadlineTimer(clock);
    }

    /** The first check waits for the whole expiration time, up to an hour, so that producers can return after a restart. */
    void start() {
        startNanos = clock.nanos();
        ids.entrySet().stream()
                .sorted(Comparator.comparingLong(id -> updatedMs(id.getValue())))
                .forEach(id -> {
                    added(id.getKey());
                    changed(id.getKey(), id.getValue().metadata());
                });
        hasEvicted = size.used() > 0 && size.used() + MAX_SIZE_OF_ONE > config.maxIds();
        checkAfter(boundedNanos(config.expiration().toMillis()));
    }

    void stop() {
        timer.cancel();
    }

    private long intervalNanos() {
        return boundedNanos(config.expiration().toMillis() / 10);
    }

    private static long boundedNanos(long delayMs) {
        return TimeUnit.MILLISECONDS.toNanos(Math.max(Math.min(delayMs, MAX_INTERVAL_MS), MIN_INTERVAL_MS));
    }

    private void checkAfter(long delayNanos) {
        timer.setNoLaterThan(clock.nanos() + delayNanos, this::check);
    }

    private void check() {
        long oldestMs = clock.expiredUpToMs(
                Lifetime.TRANSACTIONAL_IDS, config.expiration().toMillis());
        List<String> expired = ids.entrySet().stream()
                .filter(id -> id.getValue().metadata().state().isIdle() && updatedMs(id.getValue()) <= oldestMs)
                .map(Map.Entry::getKey)
                .limit(STEP)
                .toList();
        try {
            remove(expired);
            hasEvicted &= expired.isEmpty(); // the evicted ones were older
            checkAfter(expired.size() < STEP ? intervalNanos() : 0);
        } catch (BrokerException e) {
            LOG.warn("Expired transactional ids could not be removed; the next check will: {}", e.getMessage());
            checkAfter(intervalNanos());
        }
    }

    /**
     * To be called before a producer that has a producer id gets another one for an id that is not known. If that id was evicted,
     * nobody knows whether a newer producer has replaced this one. To let it go on would fence the newer one instead.
     */
    void requireNotEvicted(TransactionSender sender) {
        if (hasEvicted) {
            throw new BrokerException(
                    ErrorCode.PRODUCER_FENCED,
                    sender
                            + ": its transactional id was removed for newer ones, so another producer may have replaced it;"
                            + " start a new producer");
        }
    }

    /** At the limit, idle ids are removed for a new one. An open transaction is never aborted for it. */
    void makeRoom(String newId) {
        int missing = (int) size.used() + IdleIds.sizeOf(newId) - config.maxIds();
        if (missing <= 0) {
            return;
        }
        Set<String> removed = idle.victims(missing)
                .filter(victims -> clock.nanos() - startNanos >= UNTIL_CHECKED_NANOS
                        || victims.stream()
                                .noneMatch(id -> ids.get(id).metadata().mayBeOpen()))
                .orElseThrow(() -> new BrokerException(
                        ErrorCode.COORDINATOR_NOT_AVAILABLE,
                        "no room for another transactional id until a transaction ends: nearly all of " + ids.size()
                                + " have an open one"));
        remove(removed);
        hasEvicted = true;
        removed.forEach(id -> removals.say(unsaid -> LOG.warn(
                "Removed transactional id {} for a new one{}; allowed in one partition: {}",
                id,
                OncePerMinute.more(unsaid, "other ids"),
                config.maxIds())));
    }

    /** A new id was written. */
    void added(String id) {
        size.add(IdleIds.sizeOf(id));
    }

    /** To be called after each change of an id. */
    void changed(String id, TransactionMetadata now) {
        idle.changed(id, now);
        reservedPartitions.add(ids.get(id).charge(now.reserved()));
    }

    private static long updatedMs(TransactionalId id) {
        return id.metadata().times().updatedMs();
    }

    private void remove(Collection<String> expired) {
        if (!expired.isEmpty()) {
            log.append(expired.stream()
                    .map(id -> StateRecord.tombstone(TransactionRecords.key(id)))
                    .toList());
            for (String id : expired) {
                reservedPartitions.add(ids.get(id).charge(Reservation.NONE));
                byProducer.remove(ids.remove(id).metadata().epochs());
                idle.remove(id);
                size.add(-IdleIds.sizeOf(id));
            }
        }
    }
}
