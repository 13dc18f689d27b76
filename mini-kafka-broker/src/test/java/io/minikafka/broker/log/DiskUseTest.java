package io.minikafka.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.log.segment.FlushConfig;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.RetentionConfig;
import io.minikafka.broker.storage.DiskUse;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.TimestampType;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How much of a nearly full disk an append may take depends on its topic, and on who has sent it. */
final class DiskUseTest {
    @ParameterizedTest
    @CsvSource({"RECORDS, REPLICATED_RECORDS", "DEAD_LETTERS, REPLICATED_DEAD_LETTERS", "STATE, STATE"})
    void ofLeadersMirrorsAndFollowers(DiskUse ofLeader, DiskUse ofFollower, @TempDir Path data) {
        LogConfig config = new LogConfig(
                8192,
                60_000,
                512,
                1 << 20,
                TimestampType.CREATE_TIME,
                RetentionConfig.FOREVER,
                Optional.empty(),
                FlushConfig.OS,
                ofLeader);
        try (TestLog test = TestLog.opened(data, config)) {
            test.log.append(batchAt(0), 0);
            assertThat(test.disk.lastUse()).isEqualTo(ofLeader);

            test.log.refuseClients(Optional.of(() -> new BrokerException(ErrorCode.POLICY_VIOLATION, "mirrored")));
            test.log.mirror(0).append(batchAt(1));
            assertThat(test.disk.lastUse()).isEqualTo(DiskUse.RECORDS);

            test.log.replica().follow();
            test.log.replica().append(batchAt(2));
            assertThat(test.disk.lastUse()).isEqualTo(ofFollower);

            ByteBuffer marker = new TransactionMarker(7, (short) 0, true, 0, 1).toBatch(0);
            RecordBatch.at(marker, 0).assign(3, 0);
            test.log.replica().append(marker);
            assertThat(test.disk.lastUse()).isEqualTo(DiskUse.STATE);
        }
    }

    private static ByteBuffer batchAt(long offset) {
        ByteBuffer batch = Batches.batch(5, "value");
        RecordBatch.at(batch, 0).assign(offset, 0);
        return batch;
    }
}
