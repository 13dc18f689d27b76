package io.minikafka.broker.log.cleaner;

import io.minikafka.broker.clock.TimerClock;
import io.minikafka.broker.health.PeriodicTasks;
import io.minikafka.broker.log.LogManager;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.recovery.LogCheck;
import io.minikafka.broker.overload.TokenBucket;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.OffsetCheckpoint;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads all logs slowly, in the order of their names, to find damage before a reader does. After a start, it resumes an unfinished pass or
 * begins a new one.
 *
 * <p>Threads: the cleaner's.
 */
public final class BackgroundCheck {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundCheck.class);
    private static final String FILE = "log-check-checkpoint";
    private static final int STEP_BYTES = 1 << 20;

    /** A step counts as at least this much, because it opens a file. */
    private static final int LEAST_BYTES = 64 << 10;

    private static final long STORE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final LogManager logs;
    private final OffsetCheckpoint checkpoint;
    private final CheckConfig config;
    private final TimerClock clock;
    private final ScheduledExecutorService cleaner;
    private final LongConsumer onChecked;
    private final TokenBucket throttle;

    /** The logs that this pass has yet to check, and their ends when it began. It could not keep up with a producer. */
    private final NavigableMap<TopicPartition, Long> ends = new TreeMap<>();

    private long offset; // in the first of them
    private long storedNanos;

    /** @param onChecked counts the bytes */
    public BackgroundCheck(
            LogManager logs,
            DataFolder folder,
            CheckConfig config,
            TimerClock clock,
            ScheduledExecutorService cleaner,
            LongConsumer onChecked) {
        this.logs = logs;
        this.checkpoint = new OffsetCheckpoint(folder, FILE);
        this.config = config;
        this.clock = clock;
        this.cleaner = cleaner;
        this.onChecked = onChecked;
        this.throttle = new TokenBucket(config.bytesPerSecond(), clock.nanos());
    }

    /** Runs until the cleaner's thread ends. */
    public void start() {
        begin(storedPosition());
    }

    private Map<TopicPartition, Long> storedPosition() {
        try {
            return checkpoint.exists() ? checkpoint.load() : Map.of();
        } catch (IOException e) {
            LOG.warn("{} cannot be read, so the check begins with the first log: {}", checkpoint.file(), e.toString());
            return Map.of();
        }
    }

    private void begin(Map<TopicPartition, Long> position) {
        for (PartitionLog log : logs.openLogs()) {
            if (log.logStartOffset() < log.logEndOffset()) {
                ends.put(log.partition(), log.logEndOffset());
            }
        }
        position.keySet().forEach(partition -> ends.headMap(partition).clear());
        offset = ends.isEmpty() ? 0 : position.getOrDefault(ends.firstKey(), 0L);
        storedNanos = clock.nanos();
        later(this::step, 0);
    }

    private void step() {
        if (ends.isEmpty()) {
            if (checkpoint.exists()) {
                store(Map.of());
            }
            later(() -> begin(Map.of()), TimeUnit.MILLISECONDS.toNanos(config.intervalMs()));
            return;
        }
        if (clock.nanos() - storedNanos >= STORE_NANOS) {
            store(Map.of(ends.firstKey(), offset));
        }
        Optional<LogCheck.Step> step = logs.log(ends.firstKey()).flatMap(this::check);
        long next = step.map(LogCheck.Step::nextOffset).orElse(offset);
        if (next > offset && next < ends.firstEntry().getValue()) {
            offset = next;
        } else {
            ends.pollFirstEntry();
            offset = 0;
        }
        int bytes = step.map(LogCheck.Step::bytes).orElse(0);
        onChecked.accept(bytes);
        later(this::step, throttle.take(Math.max(LEAST_BYTES, bytes), clock.nanos()));
    }

    private Optional<LogCheck.Step> check(PartitionLog log) {
        try {
            boolean hasGrown = log.logEndOffset() > ends.get(log.partition());
            LogCheck check = hasGrown
                    ? log.damage().check().sparingAppends()
                    : log.damage().check();
            return Optional.of(check.step(offset, STEP_BYTES));
        } catch (RuntimeException e) { // the other logs have to be checked
            if (!log.isClosed() && log.durability().outOfService().isEmpty()) {
                LOG.warn("{} is not checked before the next pass: {}", log.partition(), e.toString());
            }
            return Optional.empty();
        }
    }

    private void store(Map<TopicPartition, Long> position) {
        storedNanos = clock.nanos();
        try {
            checkpoint.store(position);
        } catch (IOException e) {
            LOG.debug("{} could not be written, so a restart repeats a part of the check", checkpoint.file(), e);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // no exception gets there
    private void later(Runnable task, long delayNanos) {
        try {
            PeriodicTasks.once(clock, "check of the logs", task, cleaner, delayNanos);
        } catch (RejectedExecutionException e) {
            LOG.debug("The broker stops", e);
        }
    }
}
