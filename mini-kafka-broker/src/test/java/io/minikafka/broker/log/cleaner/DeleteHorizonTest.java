package io.minikafka.broker.log.cleaner;

import static io.minikafka.broker.log.CompactionTest.CONFIG;
import static io.minikafka.broker.log.CompactionTest.DELETE_RETENTION_MS;
import static io.minikafka.broker.log.CompactionTest.bytesOf;
import static io.minikafka.broker.log.Keyed.batch;
import static io.minikafka.broker.log.Keyed.texts;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.log.Keyed;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.RemovedRecords;
import io.minikafka.broker.log.TestLog;
import io.minikafka.broker.log.segment.CompactionConfig;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.TimestampType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How long compaction keeps a tombstone. */
final class DeleteHorizonTest {
    @TempDir
    private Path data;

    @Test
    void aRecordWithoutValueStaysAsLongAsReadersMayNeedToHearOfIt() throws IOException {
        try (TestLog test = TestLog.opened(data, CONFIG)) {
            test.log.append(batch(100, "a=1", "b=1"), 0);
            test.log.append(batch(200, "a", "c=1"), 0);
            test.roll();
            test.compact();
            long horizon = test.clock.millis() + DELETE_RETENTION_MS;
            assertThat(texts(test.log)).containsExactly("1:b=1", "2:a", "3:c=1");
            assertThat(horizonOf(test.log, 2)).hasValue(horizon);
            assertThat(horizonOf(test.log, 1)).isEmpty();

            test.clock.advanceMs(horizon - 1 - test.clock.millis());
            test.compact();
            test.reopenAfterCrash();
            assertThat(texts(test.log)).containsExactly("1:b=1", "2:a", "3:c=1");
            assertThat(horizonOf(test.log, 2)).hasValue(horizon);

            test.clock.advanceMs(horizon - test.clock.millis());
            test.compact();
            assertThat(texts(test.log)).containsExactly("1:b=1", "3:c=1");
        }
    }

    @Test
    void aRecordWithoutValueThatIsItselfReplacedGoesAtOnce() throws IOException {
        try (TestLog test = TestLog.opened(data, CONFIG)) {
            test.log.append(batch(100, "a", "b=1"), 0);
            test.log.append(batch(200, "a=2"), 0);
            test.roll();

            test.compact();

            assertThat(texts(test.log)).containsExactly("1:b=1", "2:a=2");
            assertThat(horizonOf(test.log, 1)).isEmpty();
        }
    }

    /** Else it could go in the very pass that first removes what it deletes. */
    @Test
    void aBatchThatWasNotGoneThroughToItsEndGetsNoDeleteHorizon() throws IOException {
        try (TestLog test = TestLog.opened(data, CONFIG)) {
            test.log.append(batch(100, "a=1", "b=1", "c"), 0);
            test.roll();

            Compaction oneKey = test.compact(2 * OffsetMap.SLOT_BYTES);
            OptionalLong afterOneKey = horizonOf(test.log, 0);
            test.compact();

            assertThat(oneKey.endOffset()).isEqualTo(1);
            assertThat(afterOneKey).isEmpty();
            assertThat(horizonOf(test.log, 0)).hasValue(test.clock.millis() + DELETE_RETENTION_MS);
        }
    }

    @Test
    void aDeleteRetentionWithoutEndKeepsThem() throws IOException {
        LogConfig forever = CONFIG.with(new CompactionConfig(Long.MAX_VALUE, 0, 0, Long.MAX_VALUE));
        try (TestLog test = TestLog.opened(data, forever)) {
            test.log.append(batch(100, "a=1", "a"), 0);
            test.roll();

            test.compact();
            test.compact();

            assertThat(Keyed.readAll(test.log)).containsExactly(new Keyed.Read(1, 101, "a"));
            assertThat(horizonOf(test.log, 1)).hasValue(Long.MAX_VALUE);
        }
    }

    @Test
    void followersLearnUpToWhereTombstonesMayHaveExpired() throws IOException {
        try (TestLog test = TestLog.opened(data, CONFIG)) {
            RemovedRecords removed = test.log.replica().removed();
            test.log.append(batch(100, "a=1", "a"), 0);
            test.roll();
            test.compact();
            assertThat(removed.mayLackTombstonesFrom(0)).isFalse();

            test.clock.advanceMs(DELETE_RETENTION_MS);
            test.compact();

            assertThat(texts(test.log)).isEmpty();
            assertThat(removed.mayLackTombstonesFrom(1)).isTrue();
            assertThat(removed.mayLackTombstonesFrom(2)).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReopenedLogMayLackTombstonesIfItIsCompacted(boolean compacted) throws IOException {
        LogConfig plain = new LogConfig(8192, 60_000, 512, 1 << 20, TimestampType.CREATE_TIME);
        try (TestLog test = TestLog.opened(data, compacted ? CONFIG : plain)) {
            test.log.append(batch(100, "a=1"), 0);

            test.reopenAfterCrash();

            assertThat(test.log.replica().removed().mayLackTombstonesFrom(0)).isEqualTo(compacted);
        }
    }

    private static OptionalLong horizonOf(PartitionLog log, long offset) {
        return RecordBatch.at(bytesOf(log, offset), 0).deleteHorizonMs();
    }
}
