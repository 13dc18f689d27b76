package io.minikafka.broker.log.cleaner;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.log.Batches;
import io.minikafka.broker.log.Keyed;
import io.minikafka.broker.log.TestLog;
import io.minikafka.broker.log.segment.CompactionConfig;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.TimestampType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two logs get the same random records, tombstones and transactions. One has a map for all keys, the other needs the file. */
final class SortedRunsTest {
    private static final LogConfig CONFIG = new LogConfig(8192, 60_000, 512, 1 << 20, TimestampType.CREATE_TIME)
            .with(new CompactionConfig(100_000, 0, 0, Long.MAX_VALUE));
    private static final int KEYS = 300;
    private static final int PRODUCERS = 3;

    @TempDir
    private Path data;

    private final int[] epochs = new int[PRODUCERS];
    private final boolean[] inTransaction = new boolean[PRODUCERS];

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void onePassWithTheFileLeavesWhatOnePassInMemoryLeaves(long seed) throws IOException {
        Random random = new Random(seed);
        try (TestLog inMemory = TestLog.opened(data.resolve("memory"), CONFIG);
                TestLog withFile = TestLog.opened(data.resolve("file"), CONFIG)) {
            List<TestLog> both = List.of(inMemory, withFile);
            for (int pass = 0; pass < 4; pass++) {
                for (int i = 0; i < 150; i++) {
                    writeOrEndTransaction(both, random);
                }
                both.forEach(TestLog::roll);

                inMemory.compact();
                Compaction small = withFile.compact((40 + random.nextInt(20)) * OffsetMap.SLOT_BYTES);

                assertThat(withFile.cleanedUpTo).isEqualTo(inMemory.cleanedUpTo);
                assertThat(Keyed.readAll(withFile.log)).isEqualTo(Keyed.readAll(inMemory.log));
                assertThat(small.toString()).contains("temporary file");
                assertThat(withFile.files(".cleaned")).isEmpty();
            }
        }
    }

    private void writeOrEndTransaction(List<TestLog> both, Random random) {
        int producer = random.nextInt(3 * PRODUCERS);
        String[] records = new String[1 + random.nextInt(10)];
        Arrays.setAll(
                records, i -> "key " + random.nextInt(KEYS) + (random.nextInt(5) == 0 ? "" : "=" + random.nextInt()));
        if (producer >= PRODUCERS) {
            both.forEach(test -> test.log.append(Keyed.batch(100, records), 0));
            return;
        }
        if (inTransaction[producer]) {
            boolean committed = random.nextBoolean();
            epochs[producer]++;
            both.forEach(test -> test.end(producer, epochs[producer], committed));
        } else {
            for (TestLog test : both) {
                RecordBatch batch = RecordBatch.at(Keyed.batch(producer, 0, 100, records), 0);
                batch.setProducer(producer, (short) epochs[producer], 0);
                test.appendTransactional(Batches.transactional(batch.slice()), 2);
            }
        }
        inTransaction[producer] = !inTransaction[producer];
    }
}
