package io.minikafka.broker.log.cleaner;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.log.Keyed;
import io.minikafka.broker.log.SourceBatches;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A replica that was down still has the deleted value when it copies a tombstone whose delete horizon has passed. */
final class CopiedHorizonTest {
    private static final long RETENTION_MS = 100;

    private final CleanedTransactions transactions = new CleanedTransactions();

    @Test
    void theReadersOfEachReplicaGetTheWholeRetentionTime() throws IOException {
        RecordBatch tombstone = RecordBatch.at(Keyed.batch(7, "deleted"), 0);
        RecordBatch atLeader = filter(tombstone, 0, 1_000).orElseThrow();
        assertThat(atLeader.deleteHorizonMs()).hasValue(1_100);

        RecordBatch atFollower = filter(atLeader, 0, 5_000).orElseThrow();

        assertThat(atFollower.maxTimestamp()).isEqualTo(7);
        assertThat(filter(atFollower, 1, 5_099)).containsSame(atFollower);
        assertThat(filter(atFollower, 1, 5_100)).isEmpty();
    }

    @Test
    void theTimeOfAMarkerBeginsWhenThisReplicaHasNoBatchOfItsTransaction() throws IOException {
        RecordBatch marker = RecordBatch.at(SourceBatches.marker(0, 7, 0, false), 0);
        RecordBatch atLeader = filter(marker, 0, 1_000).orElseThrow();
        transactions.stays(marker); // stands for any transactional batch of its producer
        RecordBatch withBatch = filter(atLeader, 0, 5_000).orElseThrow();

        assertThat(withBatch.crc()).as("which a mirror compares").isEqualTo(marker.crc());
        assertThat(filter(withBatch, 1, 6_000).orElseThrow().deleteHorizonMs()).hasValue(6_100);
    }

    private Optional<RecordBatch> filter(RecordBatch batch, long firstDirtyOffset, long nowMs) throws IOException {
        OffsetMap map = new OffsetMap(1024);
        map.clear();
        try (CompactionFilter filter =
                new CompactionFilter(map, 1, Map.of(), transactions, nowMs, RETENTION_MS, firstDirtyOffset, true)) {
            return filter.filter(batch);
        }
    }
}
