package io.minikafka.broker.log;

import static io.minikafka.broker.log.Keyed.batch;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.disk.SteppedDisk;
import io.minikafka.broker.log.cleaner.BackgroundCheck;
import io.minikafka.broker.log.cleaner.CheckConfig;
import io.minikafka.broker.log.recovery.Damage;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.common.TopicPartition;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three logs of one batch, at a rate of one small step in 64 s. */
final class BackgroundCheckTest {
    private static final CheckConfig CONFIG =
            new CheckConfig(1024, Duration.ofHours(1).toMillis());

    @TempDir
    private Path data;

    private final TestClock clock = TestClock.standing();
    private final EventExecutor cleaner = clock.newThread(new DefaultThreadFactory("cleaner"), 100);
    private final List<Long> steps = new CopyOnWriteArrayList<>();
    private final SteppedDisk disk = new SteppedDisk();
    private DataFolder folder;
    private LogManager logs;

    @BeforeEach
    void write() {
        folder = DataFolder.open(data, 1, disk);
        logs = LogManager.open(folder, TestLogs.context(folder.files(), clock, Runnable::run));
        for (int partition = 0; partition < 3; partition++) {
            log(partition).append(batch(1, "a=" + "x".repeat(partition + 1)), 0);
        }
    }

    private PartitionLog log(int partition) {
        return logs.openLog(
                new TopicPartition("orders", partition),
                TestLogs.unreplicated("WrwUkTc9SXSd0ELmEDmc1A", LogConfig.DEFAULT));
    }

    @AfterEach
    void close() {
        cleaner.shutdownGracefully(0, 10, TimeUnit.SECONDS).syncUninterruptibly();
        logs.closeAll();
        folder.close();
    }

    private void start() {
        cleaner.submit(new BackgroundCheck(logs, folder, CONFIG, clock, cleaner, steps::add)::start)
                .syncUninterruptibly();
    }

    @Test
    void itKeepsItsRateAndResumesAfterARestart() {
        start();
        clock.advance(Duration.ofSeconds(100));
        assertThat(steps).containsExactly(log(0).sizeInBytes(), log(1).sizeInBytes());
        clock.forgetTimers();
        steps.clear();

        start();
        clock.advance(Duration.ofMinutes(10));

        assertThat(steps).containsExactly(log(1).sizeInBytes(), log(2).sizeInBytes());
    }

    @Test
    void theNextPassFindsNewDamage() throws IOException {
        start();
        clock.advance(Duration.ofMinutes(10));
        Files.write(log(2).view().segment(0).path(), new byte[(int) log(2).sizeInBytes()]);

        clock.advance(Duration.ofHours(1));

        assertThat(log(2).damage().all()).containsExactly(new Damage(0, 1, Damage.Kind.CORRUPT));
    }

    @Test
    void itDoesNotLockASegmentThatGrows() {
        start();
        log(2).append(batch(1, "a=live"), 0);

        clock.advance(Duration.ofMinutes(10));

        assertThat(steps).hasSize(3);
        assertThat(disk.openedUncached()).map(Path::getParent).containsExactly(log(0).folder(), log(1).folder());
        assertThat(log(1).appends.mayWait(batch(1, "a=next"))).isTrue();
    }
}
