package io.minikafka.broker.log;

import static io.minikafka.broker.log.Batches.batchOf;
import static io.minikafka.broker.log.Batches.readAll;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.disk.PowerLossDisk;
import io.minikafka.broker.log.Batches.Read;
import io.minikafka.broker.log.recovery.LastStop;
import io.minikafka.broker.log.segment.FlushConfig;
import io.minikafka.broker.log.segment.FlushPolicy;
import io.minikafka.broker.log.segment.LogConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The power fails while the disk lacks a change that somebody relies on. */
final class LatePowerCutTest {
    private static final int CUTS = 20;
    private static final LogConfig COMMIT =
            TestLog.SMALL.with(new FlushConfig(FlushPolicy.COMMIT, 1000, Long.MAX_VALUE));

    @TempDir
    private Path temporary;

    /** The refused batch was whole in the file, and had the offset at which the next segment begins. */
    @Test
    void whatWasCutOffBeforeARollDoesNotComeBackInThePlaceOfSyncedRecords() throws IOException {
        PowerLossDisk power = new PowerLossDisk(1, temporary.resolve("disk"));
        FaultyDisk disk = new FaultyDisk(power);
        TestLog test = new TestLog(power.root(), COMMIT);
        test.files = disk;
        test.open(LastStop.UNCLEAN, 0);
        power.syncFolder(power.root()); // as a broker does when it creates the folder
        test.log.append(batchOf(7000, 1), 0);
        test.log.flush();
        disk.leaveRoomFor(900);
        assertThatThrownBy(() -> test.log.append(Batches.together(batchOf(800, 2), batchOf(300, 3)), 0))
                .hasMessageContaining("No space left");
        disk.makeRoom();
        test.log.append(batchOf(2000, 4), 0);
        CompletableFuture<Void> durable = test.log.durability().whenDurable(2);
        test.flushThreads.run();
        assertThat(durable).isCompleted();

        for (int i = 0; i < CUTS; i++) {
            PowerLossDisk left = power.cut(temporary.resolve("left" + i));
            try (TestLog after = new TestLog(left.root(), COMMIT)) {
                after.files = left;
                after.open(LastStop.UNCLEAN, 1);

                assertThat(readAll(after.log, 10_000))
                        .extracting(Read::timestamp)
                        .containsExactly(1L, 4L);
            }
        }
        test.close();
    }

    /** Without the first segment, the log would begin with the second one. */
    @Test
    void aReplicaThatBeganAgainKeepsItsFirstSegment() throws IOException {
        PowerLossDisk power = new PowerLossDisk(1, temporary.resolve("disk"));
        TestLog test = new TestLog(power.root(), TestLog.SMALL);
        test.files = power;
        test.storage = task -> {}; // nothing is flushed
        test.open(LastStop.UNCLEAN, 0);
        power.syncFolder(power.root()); // as a broker does when it creates the folder
        test.restartAt(16);
        test.log.append(batchOf(7000, 1), 0);
        test.log.append(batchOf(2000, 2), 0);

        for (int i = 0; i < CUTS; i++) {
            PowerLossDisk left = power.cut(temporary.resolve("left" + i));
            try (TestLog after = new TestLog(left.root(), TestLog.SMALL)) {
                after.files = left;
                after.open(LastStop.UNCLEAN, 0);

                assertThat(after.log.logStartOffset()).isEqualTo(16);
            }
        }
        test.close();
    }
}
