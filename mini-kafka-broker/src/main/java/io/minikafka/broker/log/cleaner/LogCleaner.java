package io.minikafka.broker.log.cleaner;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.health.PeriodicTasks;
import io.minikafka.broker.log.LogManager;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.UncleanableException;
import io.minikafka.broker.log.segment.CompactionConfig;
import io.minikafka.broker.overload.TokenBucket;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts logs, those with the highest dirty ratio first. It works on one log at a time, in small steps, as fast as
 * the throttle allows. If the disk is full, it tries the log again later. If a segment is damaged or an fsync fails, it
 * leaves that log alone until the next start, and goes on with the others.
 *
 * <p>Threads: everything runs on the cleaner's thread, {@code cleaner}. The accessors are for any thread.
 */
public final class LogCleaner {
    private static final Logger LOG = LoggerFactory.getLogger(LogCleaner.class);

    /** The longest pause while the disk is nearly full. */
    private static final long SCARCE_BACKOFF_MS = 250;

    /** A log that has to be compacted, and how. */
    private record Due(PartitionLog log, CompactionConfig how, DirtyRange range) {}

    private final LogManager logs;
    private final ToLongFunction<TopicPartition> lastStableOffset;
    private final OtherReplicas others;
    private final CleanerConfig config;
    private final BrokerClock clock;
    private final EventExecutor cleaner;
    private final TokenBucket throttle;
    private final Map<PartitionLog, String> uncleanable = new HashMap<>();
    private final Map<PartitionLog, Long> failing = new HashMap<>(); // already logged, and when to try again
    private volatile OffsetMap map; // null while there is nothing to compact; used only by the cleaner's thread
    private Compaction pass; // null between passes
    private boolean stopped;
    private boolean isRoomScarce;
    private volatile List<CompactionStatus> statuses = List.of(); // written by the cleaner's thread
    private volatile TopicPartition running; // written by the cleaner's thread; null between passes

    /**
     * @param lastStableOffset that of a partition, up to which it may be compacted; may throw a {@link BrokerException}
     */
    public LogCleaner(
            LogManager logs,
            ToLongFunction<TopicPartition> lastStableOffset,
            OtherReplicas others,
            CleanerConfig config,
            BrokerClock clock,
            EventExecutor cleaner) {
        this.logs = logs;
        this.lastStableOffset = lastStableOffset;
        this.others = others;
        this.config = config;
        this.clock = clock;
        this.cleaner = cleaner;
        this.throttle = new TokenBucket(config.ioBytesPerSecond(), clock.nanos());
    }

    /** Starts the cleaner. From any thread. */
    public void start() {
        later(this::lookForWork, backoffNanos());
    }

    /** Stops the cleaner. An unfinished pass is cleared away at the next start. From any thread; returns at once. */
    public void stop() {
        later(this::stopNow, 0);
    }

    /** The progress of each compacted log when it was last checked. */
    public List<CompactionStatus> statuses() {
        return statuses;
    }

    /** The log that is being compacted. */
    public Optional<TopicPartition> running() {
        return Optional.ofNullable(running);
    }

    /** The memory that is in use for keys. */
    public int bufferBytes() {
        return map == null ? 0 : config.dedupeBufferBytes();
    }

    private long backoffNanos() {
        long backoffMs = isRoomScarce ? Math.min(config.backoffMs(), SCARCE_BACKOFF_MS) : config.backoffMs();
        return Duration.ofMillis(backoffMs).toNanos();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // no exception gets there
    private void later(Runnable task, long delayNanos) {
        try {
            PeriodicTasks.once(clock, "compaction", task, cleaner, delayNanos);
        } catch (RejectedExecutionException e) {
            LOG.debug("The broker stops", e);
        }
    }

    private void stopNow() {
        assert cleaner.inEventLoop();
        stopped = true;
        endPass();
        map = null;
    }

    private void lookForWork() {
        assert cleaner.inEventLoop();
        if (stopped) {
            return;
        }
        try {
            isRoomScarce = logs.isRoomScarce();
            if (isRoomScarce) {
                logs.openLogs().forEach(ScarceRoom::reclaim);
            }
            Optional<Due> due = dirtiest();
            if (due.isPresent()) {
                begin(due.get());
                return;
            }
        } catch (RuntimeException e) { // compaction has to go on
            LOG.error("Looking for logs to compact failed", e);
        } catch (OutOfMemoryError e) {
            LOG.error("There is no memory for a log.cleaner.dedupe.buffer.size of {}", config.dedupeBufferBytes(), e);
        }
        map = null;
        later(this::lookForWork, backoffNanos());
    }

    private Optional<Due> dirtiest() {
        List<CompactionStatus> seen = new ArrayList<>();
        uncleanable.keySet().removeIf(PartitionLog::isClosed);
        failing.keySet().removeIf(PartitionLog::isClosed);
        Due dirtiest = null;
        for (PartitionLog log : logs.openLogs()) {
            Optional<CompactionConfig> compaction = log.config().compaction();
            Optional<DirtyRange> range = compaction.flatMap(how -> range(log, how));
            if (range.isPresent()) {
                seen.add(status(log, range.get()));
                boolean better = dirtiest == null
                        || range.get().ratio() > dirtiest.range().ratio();
                if (better && range.get().isDue(compaction.get()) && mayBeTried(log)) {
                    dirtiest = new Due(log, compaction.get(), range.get());
                }
            }
        }
        statuses = List.copyOf(seen);
        return Optional.ofNullable(dirtiest);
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
            long safeOffset = Math.min(lastStableOffset.applyAsLong(log.partition()), log.storedRecoveryPoint());
            long cleanedUpTo = logs.cleanerOffsets().cleanedUpTo(log.partition());
            return Optional.of(DirtyRange.of(log.view(), cleanedUpTo, safeOffset, how, log.nowMs(), clock));
        } catch (BrokerException e) {
            LOG.debug("{} is not served at the moment", log.partition(), e);
        } catch (IOException e) {
            failed(log, e);
        }
        return Optional.empty();
    }

    private boolean mayBeTried(PartitionLog log) {
        Long notBefore = failing.get(log);
        return !uncleanable.containsKey(log)
                && log.durability().outOfService().isEmpty()
                && log.damage().cleanupLimit() == Long.MAX_VALUE
                && (notBefore == null || clock.nanos() - notBefore >= 0)
                && log.knowsAllProducers(); // because the last batch of each producer has to stay
    }

    @SuppressWarnings("FutureReturnValueIgnored") // no exception gets there
    private void begin(Due due) {
        if (map == null) {
            map = new OffsetMap(config.dedupeBufferBytes());
        }
        CompletableFuture<Boolean> removesExpired =
                others.haveCompacted(due.log().partition(), due.range().firstOffset());
        pass = new Compaction(due.log(), due.how(), due.range(), map, removesExpired::join);
        running = due.log().partition();
        if (removesExpired.isDone()) {
            step();
        } else {
            removesExpired.thenRun(() -> later(this::step, 0));
        }
    }

    private void step() {
        assert cleaner.inEventLoop();
        if (stopped) {
            return;
        }
        if (pass == null) { // the step before failed, and so did its log line
            lookForWork();
            return;
        }
        PartitionLog log = pass.log();
        long restNanos = 0;
        boolean goesOn = false;
        try {
            boolean wanted = log.config().compaction().isPresent(); // the topic's config may have changed
            restNanos = wanted ? throttle.take(pass.step(), clock.nanos()) : 0;
            goesOn = wanted && !pass.isEnded();
            if (wanted && !goesOn && pass.isComplete()) {
                succeeded(log);
            }
        } catch (UncleanableException | RuntimeException | Error e) {
            if (!isOutOfService(log, e.getCause())) {
                giveUp(log, e);
            }
        } catch (IOException e) {
            if (!isOutOfService(log, e)) {
                failed(log, e);
            }
        } finally {
            if (!goesOn) {
                endPass();
            }
        }
        later(goesOn ? this::step : this::lookForWork, restNanos);
    }

    private void succeeded(PartitionLog log) throws IOException {
        // The offset does not apply to a log that has taken the place of this one.
        log.whileOpen(() -> logs.cleanerOffsets().put(log.partition(), pass.endOffset()));
        failing.remove(log);
        LOG.info("{}: {}", log.partition(), pass);
    }

    /** Whether the log is out of service, because of this failure or an earlier one. */
    private static boolean isOutOfService(PartitionLog log, Throwable why) {
        if (why instanceof IOException failure && !log.isClosed()) {
            log.durability().reportFailure(failure);
        }
        return log.durability().outOfService().isPresent();
    }

    private void giveUp(PartitionLog log, Throwable why) {
        if (log.isClosed()) {
            LOG.debug("{} was closed while it was compacted", log.partition(), why);
            return;
        }
        uncleanable.put(log, why.toString());
        LOG.error("{} is not compacted again before the broker restarts", log.partition(), why);
    }

    private void failed(PartitionLog log, IOException why) {
        if (log.isClosed()) {
            LOG.debug("{} was closed while it was compacted", log.partition(), why);
        } else if (failing.put(log, clock.nanos() + backoffNanos()) == null) {
            LOG.warn("{} cannot be compacted now and is tried again: {}", log.partition(), why.toString());
        }
    }

    private void endPass() {
        assert cleaner.inEventLoop();
        if (pass != null) {
            try {
                pass.close();
            } catch (IOException e) {
                LOG.warn("{}: what is left of a compaction goes at the next start: {}", running, e.toString());
            } finally {
                pass = null;
                running = null;
            }
        }
    }
}
