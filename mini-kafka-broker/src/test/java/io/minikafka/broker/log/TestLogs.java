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

    public static LogSpec unreplicated(String topicId, LogConfig config) {
        return new LogSpec(topicId, config, false);
    }
}
