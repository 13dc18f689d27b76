package io.minikafka.broker.log;

import static io.minikafka.broker.log.Batches.batch;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.log.recovery.LastStop;
import io.minikafka.broker.log.recovery.LogRepair;
import io.minikafka.broker.log.segment.CompactionConfig;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.log.segment.SegmentSwap;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.TimestampType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A coordinator gets all batches of its log or an error, and after {@link LogRepair} all that are intact. */
@Tag("slow")
final class StateLogReaderTest {
    private static final LogConfig CONFIG = new LogConfig(1 << 20, 600_000, 100, 4 << 20, TimestampType.CREATE_TIME)
            .with(new CompactionConfig(1000, 0, 0, Long.MAX_VALUE));
    private static final List<Long> ALL = List.of(0L, 1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L);

    @TempDir
    private Path data;

    private TestLog test;

    /** Three segments of three batches. The timestamp identifies a batch. */
    @BeforeEach
    void write() throws IOException {
        test = TestLog.opened(data, CONFIG);
        for (long i : ALL) {
            test.log.append(batch(i, "a"), 4);
            if (i == 2 || i == 5) {
                test.log.flush();
                test.roll();
            }
        }
        test.reopenAfterCleanStop();
    }

    @AfterEach
    void close() {
        test.close();
    }

    private List<Long> load() {
        List<Long> read = new ArrayList<>();
        StateLogReader reader = new StateLogReader(test.log);
        boolean more = true;
        while (more) {
            more = reader.read(batch -> {
                if (batch.recordCount() > 0) {
                    read.add(batch.maxTimestamp());
                }
            });
        }
        return read;
    }

    private List<Long> repairAndLoad() throws IOException {
        test.log.close();
        assertThat(new LogRepair(test.files, test.folder).run()).hasSize(1);
        assertThat(new LogRepair(test.files, test.folder).run()).isEmpty();
        test.open(LastStop.UNCLEAN, ALL.size());
        assertThat(test.log.hasLostRecords()).isTrue();
        return load();
    }

    @Test
    void aWrongByteAnywhereInASegmentIsHarmlessOrRefusedAndCostsOneBatchAtMost() throws IOException {
        Map<Path, byte[]> intact = new HashMap<>();
        for (Path file : test.files("")) {
            intact.put(file, Files.readAllBytes(file));
        }
        Path middle = test.files(".log").get(1);
        int batchBytes = intact.get(middle).length / 3;
        for (int at = 0; at < 3 * batchBytes; at++) {
            test.log.close();
            for (Path file : test.files("")) {
                Files.delete(file);
            }
            for (Map.Entry<Path, byte[]> file : intact.entrySet()) {
                Files.write(file.getKey(), file.getValue());
            }
            byte[] damaged = intact.get(middle).clone();
            damaged[at] ^= 1;
            Files.write(middle, damaged);
            test.open(LastStop.CLEAN, ALL.size());
            try {
                assertThat(load()).as("byte %s", at).isEqualTo(ALL);
            } catch (BrokerException e) {
                assertThat(e).hasMessageContainingAll(middle.toString(), "accept-loss " + test.folder);
                assertThat(test.log.durability().outOfService()).isPresent();
                List<Long> others = new ArrayList<>(ALL);
                others.remove(3 + at / batchBytes);
                assertThat(repairAndLoad()).as("byte %s", at).isIn(ALL, others);
                assertThat(test.lastFile(".damaged")).hasBinaryContent(damaged);
            }
        }
    }

    @Test
    void aMissingSegmentIsRefused() throws IOException {
        test.log.close();
        SegmentFiles.delete(FileSystem.local(), test.folder, 3);
        test.open(LastStop.CLEAN, ALL.size());

        assertThatThrownBy(this::load).hasMessageContaining("from offset 3 on are damaged or missing");
        assertThat(repairAndLoad()).containsExactly(0L, 1L, 2L, 6L, 7L, 8L);
    }

    /** The old segment is gone, and the next start gives the cleaned one its name. */
    @Test
    void aCompactionThatWasInterruptedIsNotTakenForDamage() throws IOException {
        test.log.close();
        Path middle = test.files(".log").get(1);
        Files.move(middle, Path.of(middle + SegmentFiles.CLEANED));
        new SegmentSwap(test.files, test.folder, 3, 6).decide();

        assertThatThrownBy(new LogRepair(test.files, test.folder)::run).hasMessageContaining("start the broker");

        test.open(LastStop.UNCLEAN, ALL.size());
        assertThat(load()).isEqualTo(ALL);
        assertThat(test.log.hasLostRecords()).isFalse();
    }

    @Test
    void longSegmentsAndBatchesAreReadInSteps() {
        for (long i = 9; i < 14; i++) {
            test.log.append(batch(i, "x".repeat(i == 11 ? 1_500_000 : 400_000)), 4);
        }

        assertThat(load()).hasSize(14).isSorted();
    }
}
