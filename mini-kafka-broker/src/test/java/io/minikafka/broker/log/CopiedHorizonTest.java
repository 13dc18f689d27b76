package io.minikafka.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.record.RecordBatch;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A replica that was down still has the deleted value when it copies a tombstone whose delete horizon has passed. */
final class CopiedHorizonTest {
    private static final long RETENTION_MS = 100;

    @Test
    void theReadersOfEachReplicaGetTheWholeRetentionTime() {
        RecordBatch tombstone = RecordBatch.at(Keyed.batch(7, "deleted"), 0);
        RecordBatch atLeader = filter(tombstone, 0, 1_000).orElseThrow();
        assertThat(atLeader.deleteHorizonMs()).hasValue(1_100);

        RecordBatch atFollower = filter(atLeader, 0, 5_000).orElseThrow();

        assertThat(atFollower.maxTimestamp()).isEqualTo(7);
        assertThat(filter(atFollower, 1, 5_099)).containsSame(atFollower);
        assertThat(filter(atFollower, 1, 5_100)).isEmpty();
    }

    private static Optional<RecordBatch> filter(RecordBatch batch, long firstDirtyOffset, long nowMs) {
        OffsetMap map = new OffsetMap(1024);
        map.clear();
        try (CompactionFilter filter = new CompactionFilter(
                map, 1, Map.of(), new CleanedTransactions(), nowMs, RETENTION_MS, firstDirtyOffset, true)) {
            return filter.filter(batch);
        }
    }
}
