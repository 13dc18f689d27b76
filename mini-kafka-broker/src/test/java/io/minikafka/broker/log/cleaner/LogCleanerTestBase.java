package io.minikafka.broker.log.cleaner;

import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.log.Keyed;
import io.minikafka.broker.log.LogManager;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.TestLogs;
import io.minikafka.broker.log.segment.CompactionConfig;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.TimestampType;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A cleaner that runs when the test advances its clock. */
abstract class LogCleanerTestBase {
    static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    static final TopicPartition EVENTS = new TopicPartition("events", 3);
    static final LogConfig PLAIN = new LogConfig(4 << 20, 60_000, 4096, 10 << 20, TimestampType.CREATE_TIME);
    static final LogConfig COMPACTED = PLAIN.with(new CompactionConfig(1000, 0.5, 0, Long.MAX_VALUE));
    static final String TOPIC_ID = "WrwUkTc9SXSd0ELmEDmc1A";
    static final int MAP_BYTES = 64 << 10;
    static final Duration BACKOFF = Duration.ofSeconds(15);

    @TempDir
    Path data;

    final FaultyDisk disk = new FaultyDisk();
    final Map<TopicPartition, Long> highWatermarks = new HashMap<>();
    long ioBytesPerSecond = Long.MAX_VALUE;
    CompletableFuture<Boolean> othersHaveCompacted = CompletableFuture.completedFuture(true);
    boolean storageThreadRuns = true;
    DataFolder folder;
    LogManager logs;
    TestClock clock;
    LogCleaner cleaner;

    @BeforeEach
    void start() {
        clock = TestClock.standing();
        folder = DataFolder.open(data, 1, disk);
        logs = LogManager.open(folder, TestLogs.context(disk, clock, this::onStorageThread));
        CleanerConfig config = new CleanerConfig(MAP_BYTES, ioBytesPerSecond, BACKOFF.toMillis());
        cleaner = new LogCleaner(
                logs,
                this::highWatermark,
                (partition, offset) -> othersHaveCompacted,
                config,
                clock,
                ImmediateEventExecutor.INSTANCE);
        cleaner.start();
    }

    @AfterEach
    void crash() {
        logs.closeAll();
        folder.close();
    }

    private void onStorageThread(Runnable task) {
        if (storageThreadRuns) {
            task.run();
        }
    }

    private long highWatermark(TopicPartition partition) {
        return highWatermarks.getOrDefault(partition, Long.MAX_VALUE);
    }

    PartitionLog open(TopicPartition partition, LogConfig config) {
        return logs.openLog(partition, TestLogs.unreplicated(TOPIC_ID, config));
    }

    /** Appends batches of two keys, and ends the segment. */
    void fill(PartitionLog log, int batches) {
        for (int i = 0; i < batches; i++) {
            log.append(Keyed.batch(i, "a=" + i, "b=" + "v".repeat(200)), 0);
        }
        roll(log);
    }

    void roll(PartitionLog log) {
        clock.moveWallClock(Duration.ofMillis(60_001));
        log.applyRetention(log.logEndOffset());
    }

    String checkpoint() throws IOException {
        return Files.readString(data.resolve("cleaner-offset-checkpoint"));
    }
}
