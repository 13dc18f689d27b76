package io.minikafka.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.disk.PowerLossDisk;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.common.TopicPartition;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The power fails before a new log has been flushed for the first time. */
final class NewLogPowerLossTest {
    private static final int SEEDS = 10; // each leaves something else on the disk
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);

    @TempDir
    private Path temporary;

    private final List<Runnable> closers = new ArrayList<>();

    @AfterEach
    void close() {
        closers.forEach(Runnable::run);
    }

    @Test
    void theStartSurvivesOnceRecordsAreDeleted() {
        for (int seed = 0; seed < SEEDS; seed++) {
            PowerLossDisk disk = new PowerLossDisk(seed, temporary.resolve("before" + seed));
            PartitionLog log = open(disk);
            log.append(Batches.batch(0, "a", "b", "c"), 0);

            log.deleteRecordsBefore(2);
            PowerLossDisk after = disk.cut(temporary.resolve("after" + seed));

            assertThat(open(after).logStartOffset()).as("seed " + seed).isEqualTo(2);
        }
    }

    private PartitionLog open(PowerLossDisk disk) {
        DataFolder folder = DataFolder.open(disk.root().resolve("data"), 1, disk);
        LogManager logs = LogManager.open(folder, TestLogs.context(disk, TestClock.standing(), Runnable::run));
        closers.addAll(List.of(logs::closeAll, folder::close));
        return logs.openLog(PARTITION, TestLogs.unreplicated("id", LogConfig.DEFAULT));
    }
}
