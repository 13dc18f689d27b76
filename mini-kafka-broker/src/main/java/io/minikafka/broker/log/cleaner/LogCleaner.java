package io.minikafka.broker.log.cleaner;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.health.PeriodicTasks;
import io.minikafka.broker.log.LogManager;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.cleaner.DueLogs.Due;
import io.minikafka.broker.log.segment.UncleanableException;
import io.minikafka.broker.overload.TokenBucket;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts logs, in small steps, as fast as the throttle allows. The main {@link Lane} takes the log with the highest dirty ratio.
 * Urgent logs do not wait for it: they begin in the other lanes, and the passes take turns, step by step. If the disk is full, the
 * cleaner tries the log again later. If a segment is damaged or an fsync fails, it leaves that log alone until the next start, and
 * goes on with the others.
 *
 * <p>Threads: everything runs on the cleaner's thread, {@code cleaner}. The accessors are for any thread.
 */
public final class LogCleaner {
    private static final Logger LOG = LoggerFactory.getLogger(LogCleaner.class);

    /** How often a busy cleaner looks for urgent logs. */
    private static final long LOOK_NANOS = Duration.ofSeconds(1).toNanos();

    /** How often an idle cleaner looks during one backoff, if a log can become overdue. */
    private static final int LOOKS_PER_BACKOFF = 10;

    /** @param removesExpired the answer of the other replicas, for which the first step waits */
    private record Pass(Lane lane, Compaction compaction, CompletableFuture<Boolean> removesExpired) {
        PartitionLog log() {
            return compaction.log();
        }
    }

    private final LogManager logs;
    private final DueLogs dueLogs;
    private final OtherReplicas others;
    private final CleanerConfig config;
    private final BrokerClock clock;
    private final EventExecutor cleaner;
    private final TokenBucket throttle;
    private final Deque<Pass> passes = new ArrayDeque<>(); // in the order of their next steps
    private OffsetMap mainMap; // null while there is nothing to compact
    private TopicPartition lastInMainLane; // null while there is nothing to compact
    private long lookedNanos;
    private boolean hasPassEnded; // since the last look
    private long timer; // the number of the only timer that counts
    private boolean isAsleep; // because no pass can take a step
    private boolean stopped;
    private volatile TopicPartition running; // written by the cleaner's thread; null between passes
    private volatile long bufferBytes; // written by the cleaner's thread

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
        this.dueLogs = new DueLogs(logs, lastStableOffset, config, clock);
        this.others = others;
        this.config = config;
        this.clock = clock;
        this.cleaner = cleaner;
        this.throttle = new TokenBucket(config.ioBytesPerSecond(), clock.nanos());
    }

    /** Starts the cleaner. From any thread. */
    public void start() {
        later(this::work, dueLogs.backoffNanos());
    }

    /** Stops the cleaner. An unfinished pass is cleared away at the next start. From any thread; returns at once. */
    public void stop() {
        later(this::stopNow, 0);
    }

    /** The progress of each compacted log when it was last checked. */
    public List<CompactionStatus> statuses() {
        return dueLogs.statuses();
    }

    /** One of the logs that are being compacted. */
    public Optional<TopicPartition> running() {
        return Optional.ofNullable(running);
    }

    /** The memory that is in use for keys. */
    public long bufferBytes() {
        return bufferBytes;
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
        List.copyOf(passes).forEach(this::end);
        mainMap = null;
        publish();
    }

    /** Takes one step, or sleeps if no pass can take one. */
    private void work() {
        assert cleaner.inEventLoop();
        if (stopped) {
            return;
        }
        if (passes.isEmpty() || hasPassEnded || clock.nanos() - lookedNanos >= LOOK_NANOS) {
            lookForWork();
        }
        Optional<Pass> next =
                passes.stream().filter(pass -> pass.removesExpired().isDone()).findFirst();
        isAsleep = next.isEmpty();
        publish();
        long restNanos = isAsleep ? sleepNanos() : step(next.get());
        publish();
        long number = ++timer;
        later(
                () -> {
                    if (number == timer) {
                        work();
                    }
                },
                restNanos);
    }

    private void wakeUp() {
        if (isAsleep) {
            work();
        }
    }

    private long sleepNanos() {
        long backoffNanos = dueLogs.backoffNanos();
        return dueLogs.anyMaxLag()
                ? Math.min(backoffNanos, Math.max(LOOK_NANOS, backoffNanos / LOOKS_PER_BACKOFF))
                : backoffNanos;
    }

    private void publish() {
        running = passes.isEmpty() ? null : passes.getFirst().log().partition();
        long bytes = mainMap == null ? 0 : Lane.MAIN.mapBytes(config);
        for (Pass pass : passes) {
            bytes += pass.lane() == Lane.MAIN ? 0 : pass.lane().mapBytes(config);
        }
        bufferBytes = bytes;
    }

    private void lookForWork() {
        hasPassEnded = false;
        boolean wasIdle = passes.isEmpty();
        try {
            dueLogs.shrinkOne(this::hasNoPass);
            List<Due> due = dueLogs.find();
            if (isFree(Lane.MAIN)) {
                nextForMainLane(due).ifPresent(log -> begin(log, Lane.MAIN, wasIdle));
            }
            for (Due log : due) {
                if (log.isUrgent() && hasNoPass(log.log()) && isFree(Lane.ofUrgent(log.range()))) {
                    begin(log, Lane.ofUrgent(log.range()), wasIdle);
                }
            }
        } catch (RuntimeException e) { // compaction has to go on
            LOG.error("Looking for logs to compact failed", e);
        } catch (OutOfMemoryError e) {
            LOG.error("There is no memory for a log.cleaner.dedupe.buffer.size of {}", config.dedupeBufferBytes(), e);
        }
        if (isFree(Lane.MAIN)) {
            mainMap = null;
            lastInMainLane = null;
        }
        lookedNanos = clock.nanos();
    }

    /** A log that needs several passes keeps its high ratio, so it lets another log go between two of them. */
    private Optional<Due> nextForMainLane(List<Due> due) {
        return due.stream()
                .filter(log -> hasNoPass(log.log()))
                .max(Comparator.comparing((Due log) -> !log.log().partition().equals(lastInMainLane))
                        .thenComparingDouble(log -> log.range().ratio()));
    }

    private boolean isFree(Lane lane) {
        return passes.stream().noneMatch(pass -> pass.lane() == lane);
    }

    /** A pass over a closed log counts too, because its files may have the names that a new pass would use. */
    private boolean hasNoPass(PartitionLog log) {
        return passes.stream().noneMatch(pass -> pass.log().partition().equals(log.partition()));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // no exception gets there
    private void begin(Due due, Lane lane, boolean wasIdle) {
        OffsetMap map = lane == Lane.MAIN && mainMap != null ? mainMap : new OffsetMap(lane.mapBytes(config));
        if (lane == Lane.MAIN) {
            mainMap = map;
            lastInMainLane = due.log().partition();
        }
        CompletableFuture<Boolean> removesExpired =
                others.haveCompacted(due.log().partition(), due.range().firstOffset());
        Compaction compaction = new Compaction(
                due.log(), due.how(), due.range(), map, removesExpired::join, () -> claimedOutside(lane));
        Pass pass = new Pass(lane, compaction, removesExpired);
        // It overtakes only a pass that has not begun, or a steady supply of small urgent logs would starve the running
        // ones.
        if (due.isUrgent() && wasIdle) {
            passes.addFirst(pass);
        } else {
            passes.addLast(pass);
        }
        dueLogs.began(due.log());
        if (!removesExpired.isDone()) {
            removesExpired.thenRun(() -> later(this::wakeUp, 0));
        }
    }

    private long claimedOutside(Lane lane) {
        return passes.stream()
                .filter(pass -> pass.lane() != lane)
                .mapToLong(pass -> pass.compaction().claimedBytes())
                .sum();
    }

    /** Returns the pause that the throttle asks for. */
    private long step(Pass pass) {
        PartitionLog log = pass.log();
        Compaction compaction = pass.compaction();
        long restNanos = 0;
        boolean goesOn = false;
        try {
            boolean wanted = log.config().compaction().isPresent(); // the topic's config may have changed
            restNanos = wanted ? throttle.take(compaction.step(), clock.nanos()) : 0;
            goesOn = wanted && !compaction.isEnded();
            if (wanted && !goesOn && compaction.isComplete()) {
                succeeded(log, compaction);
            }
        } catch (UncleanableException | RuntimeException | Error e) {
            if (!isOutOfService(log, e.getCause())) {
                dueLogs.giveUp(log, e);
            }
        } catch (IOException e) {
            if (!isOutOfService(log, e)) {
                dueLogs.failed(log, e);
            }
        } finally {
            if (goesOn) {
                passes.remove(pass);
                passes.addLast(pass);
            } else {
                end(pass);
            }
        }
        return restNanos;
    }

    private void succeeded(PartitionLog log, Compaction compaction) throws IOException {
        // The offset does not apply to a log that has taken the place of this one.
        log.whileOpen(() -> logs.cleanerOffsets().put(log.partition(), compaction.endOffset()));
        dueLogs.succeeded(log);
        LOG.info("{}: {}", log.partition(), compaction);
    }

    /** Whether the log is out of service, because of this failure or an earlier one. */
    private static boolean isOutOfService(PartitionLog log, Throwable why) {
        if (why instanceof IOException failure && !log.isClosed()) {
            log.durability().reportFailure(failure);
        }
        return log.durability().outOfService().isPresent();
    }

    private void end(Pass pass) {
        passes.remove(pass);
        hasPassEnded = true;
        try {
            pass.compaction().close();
        } catch (IOException e) {
            LOG.warn(
                    "{}: what is left of a compaction goes at the next start: {}",
                    pass.log().partition(),
                    e.toString());
        }
    }
}
