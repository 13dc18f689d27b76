package io.minikafka.broker.log.cleaner;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.log.LogManager;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.segment.CompactionConfig;
import io.minikafka.broker.log.segment.UncleanableException;
import io.minikafka.broker.storage.DiskUse;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the logs that have to be compacted, and remembers those whose compaction has failed.
 *
 * <p>Threads: the cleaner's. {@link #statuses} is for any thread.
 */
final class DueLogs {
    private static final Logger LOG = LoggerFactory.getLogger(LogCleaner.class); // operators set its level

    /** The longest pause while the disk is nearly full. */
    private static final long SCARCE_BACKOFF_MS = 250;

    /**
     * A log that has to be compacted, and how.
     *
     * @param lastPass the number of the last pass over it; 0 if there was none
     */
    record Due(PartitionLog log, CompactionConfig how, DirtyRange range, long lastPass) {
        /** Internal topics are urgent too, because each start and each new coordinator reads them whole. */
        boolean isUrgent() {
            return range.overdue() || log.config().diskUse() == DiskUse.STATE;
        }
    }

    private final LogManager logs;
    private final ToLongFunction<TopicPartition> lastStableOffset;
    private final CleanerConfig config;
    private final BrokerClock clock;
    private final Map<PartitionLog, String> uncleanable = new HashMap<>();
    private final Map<PartitionLog, Long> failing = new HashMap<>(); // already logged, and when to try again
    private final Map<PartitionLog, Long> lastPasses = new HashMap<>();
    private long passes;
    private boolean isRoomScarce;
    private boolean anyMaxLag;
    private volatile List<CompactionStatus> statuses = List.of(); // written by the cleaner's thread

    DueLogs(LogManager logs, ToLongFunction<TopicPartition> lastStableOffset, CleanerConfig config, BrokerClock clock) {
        this.logs = logs;
        this.lastStableOffset = lastStableOffset;
        this.config = config;
        this.clock = clock;
    }

    List<CompactionStatus> statuses() {
        return statuses;
    }

    long backoffNanos() {
        long backoffMs = isRoomScarce ? Math.min(config.backoffMs(), SCARCE_BACKOFF_MS) : config.backoffMs();
        return Duration.ofMillis(backoffMs).toNanos();
    }

    /** Whether the last search has seen a log with {@code max.compaction.lag.ms}. */
    boolean anyMaxLag() {
        return anyMaxLag;
    }

    /** The logs that are due, beginning with the one whose last pass is longest ago. */
    List<Due> find() {
        isRoomScarce = logs.isRoomScarce();
        if (isRoomScarce) {
            logs.openLogs().forEach(ScarceRoom::reclaim);
        }
        uncleanable.keySet().removeIf(PartitionLog::isClosed);
        failing.keySet().removeIf(PartitionLog::isClosed);
        lastPasses.keySet().removeIf(PartitionLog::isClosed);
        anyMaxLag = false;
        List<CompactionStatus> seen = new ArrayList<>();
        List<Due> due = new ArrayList<>();
        for (PartitionLog log : logs.openLogs()) {
            Optional<CompactionConfig> compaction = log.config().compaction();
            Optional<DirtyRange> range = compaction.flatMap(how -> range(log, how));
            if (range.isPresent()) {
                seen.add(status(log, range.get()));
                if (range.get().isDue(compaction.get()) && mayBeTried(log)) {
                    due.add(new Due(log, compaction.get(), range.get(), lastPasses.getOrDefault(log, 0L)));
                }
            }
        }
        statuses = List.copyOf(seen);
        due.sort(Comparator.comparingLong(Due::lastPass));
        return due;
    }

    /** Shrinks at most one {@link OversizedSegment}, because other work waits meanwhile. */
    void shrinkOne(Predicate<PartitionLog> hasNoPass) {
        for (PartitionLog log : logs.openLogs()) {
            try {
                if (OversizedSegment.isIn(log)
                        && hasNoPass.test(log)
                        && mayBeTried(log)
                        && OversizedSegment.shrink(
                                log,
                                Math.min(lastStableOffset.applyAsLong(log.partition()), log.storedRecoveryPoint()))) {
                    succeeded(log);
                    return;
                }
            } catch (BrokerException e) {
                LOG.debug("{} is not served at the moment", log.partition(), e);
            } catch (UncleanableException e) {
                giveUp(log, e);
            } catch (IOException e) {
                failed(log, log.durability().reportFailure(e));
            }
        }
    }

    private CompactionStatus status(PartitionLog log, DirtyRange range) {
        return new CompactionStatus(
                log.partition(),
                range.firstOffset(),
                range.dirtyBytes(),
                range.ratio(),
                Optional.ofNullable(uncleanable.get(log)));
    }

    private Optional<DirtyRange> range(PartitionLog log, CompactionConfig how) {
        try {
            long stableOffset = lastStableOffset.applyAsLong(log.partition());
            if (how.maxLagMs() != Long.MAX_VALUE) {
                anyMaxLag = true;
                rollIfOverdue(log, how.maxLagMs());
            }
            long safeOffset = Math.min(stableOffset, log.storedRecoveryPoint());
            long cleanedUpTo = logs.cleanerOffsets().cleanedUpTo(log.partition());
            return Optional.of(DirtyRange.of(log.view(), cleanedUpTo, safeOffset, how, log.nowMs(), clock));
        } catch (BrokerException e) {
            LOG.debug("{} is not served at the moment", log.partition(), e);
        } catch (IOException e) {
            failed(log, e);
        }
        return Optional.empty();
    }

    /** Without further appends, the records of the active segment would wait for the next retention check. */
    private void rollIfOverdue(PartitionLog log, long maxLagMs) {
        long nowMs = log.nowMs();
        try {
            if (mayBeTried(log)) {
                log.rollIf(active -> active.isOlderThan(maxLagMs, nowMs), nowMs);
            }
        } catch (IOException | BrokerException e) { // the retention check tries it too, and reports the failure
            LOG.debug("{} cannot begin a new segment now", log.partition(), e);
        }
    }

    private boolean mayBeTried(PartitionLog log) {
        Long notBefore = failing.get(log);
        return !log.isClosed()
                && !uncleanable.containsKey(log)
                && log.durability().outOfService().isEmpty()
                && log.damage().cleanupLimit() == Long.MAX_VALUE
                && (notBefore == null || clock.nanos() - notBefore >= 0)
                && log.knowsAllProducers(); // because the last batch of each producer has to stay
    }

    void began(PartitionLog log) {
        lastPasses.put(log, ++passes);
    }

    void succeeded(PartitionLog log) {
        failing.remove(log);
    }

    /** The log is not due again before a restart. */
    void giveUp(PartitionLog log, Throwable why) {
        if (log.isClosed()) {
            LOG.debug("{} was closed while it was compacted", log.partition(), why);
            return;
        }
        uncleanable.put(log, why.toString());
        LOG.error("{} is not compacted again before the broker restarts", log.partition(), why);
    }

    /** The log is due again after a pause. */
    void failed(PartitionLog log, IOException why) {
        if (log.isClosed()) {
            LOG.debug("{} was closed while it was compacted", log.partition(), why);
        } else if (failing.put(log, clock.nanos() + backoffNanos()) == null) {
            LOG.warn("{} cannot be compacted now and is tried again: {}", log.partition(), why.toString());
        }
    }
}
