package io.minikafka.broker.log;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.sync.FlushThreads;
import io.minikafka.broker.storage.FileSystem;
import java.time.Duration;
import java.util.concurrent.Executor;

/** Makes the arguments with which tests open logs. */
public final class TestLogs {
    private TestLogs() {}

    /** Remembers producers for a day, as Kafka does. Only for logs with {@code FlushPolicy.OS}. */
    public static LogContext context(FileSystem files, BrokerClock clock, Executor storage) {
        return new LogContext(files, clock, storage, Duration.ofDays(1), FlushThreads.NONE);
    }

    /** For the next hour, the log counts as flooded beside light traffic, and a sync is due. Nobody may append meanwhile. */
    public static void presumeFlood(PartitionLog log) {
        long untilNanos = System.nanoTime() + Duration.ofHours(1).toNanos();
        log.appends.pacing().lightAppend(untilNanos);
        for (int i = 0; i < 2; i++) {
            log.appends.writer.recent.added(0, 16 << 20, true, untilNanos, untilNanos);
        }
    }

    public static LogSpec unreplicated(String topicId, LogConfig config) {
        return new LogSpec(topicId, config, false);
    }
}
