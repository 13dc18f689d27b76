package io.minikafka.it.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.log.Batches;
import io.minikafka.broker.log.LogContext;
import io.minikafka.broker.log.LogManager;
import io.minikafka.broker.log.LogSpec;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.sync.FlushThreads;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.EndTransactionMarker;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.TimestampType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Apache Kafka's dump tool on the log of a follower. */
final class FollowersFilesTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final LogConfig SMALL = new LogConfig(8192, 60_000, 512, 1 << 20, TimestampType.CREATE_TIME);

    @TempDir
    private Path data;

    @Test
    void areFoundInGoodOrderByKafkasDumpAfterTruncations() throws IOException {
        try (DataFolder folder = DataFolder.open(data, 1, FileSystem.local())) {
            LogManager logs = LogManager.open(folder, logContext());
            follow(logs.openLog(ORDERS, new LogSpec("topic", SMALL, false)), 1, 60);
            logs.checkpoint();
            follow(logs.cutTo(ORDERS, 41), 2, 60);
            follow(logs.cutTo(ORDERS, 100), 3, 5);
            logs.closeCleanly();

            assertThat(KafkaFiles.records(data.resolve("orders-0"))).hasSize(105);
            assertThat(KafkaFiles.complaints(data)).isEmpty();

            logs = LogManager.open(folder, logContext());
            logs.openLog(ORDERS, new LogSpec("topic", SMALL, false));
            follow(logs.restartAt(ORDERS, 1000, -1), 4, 30);
            logs.closeCleanly();

            assertThat(KafkaFiles.records(data.resolve("orders-0")).firstKey()).isEqualTo(1000);
            assertThat(KafkaFiles.complaints(data)).isEmpty();
        }
    }

    /** Appends batches of a record each. Every fifth one is the marker of an aborted transaction. */
    private static void follow(PartitionLog log, int leaderEpoch, int count) {
        for (int i = 0; i < count; i++) {
            ByteBuffer batch = i % 5 == 4
                    ? new EndTransactionMarker(false, 0).toBatch(7, (short) 0, 5)
                    : Batches.transactional(7, 0, i, "x".repeat(500));
            RecordBatch.at(batch, 0).assign(log.logEndOffset(), leaderEpoch);
            log.replica().append(batch);
        }
    }

    private static LogContext logContext() {
        return new LogContext(
                FileSystem.local(), BrokerClock.system(), Runnable::run, Duration.ofDays(1), FlushThreads.NONE);
    }
}
