package io.minikafka.broker.feature.mirror;

import static io.minikafka.broker.log.SourceBatches.at;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.log.SourceBatches;
import io.minikafka.common.record.BatchRewriter;
import io.minikafka.common.record.RecordBatch;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

final class TombstoneWatchTest {
    private static final long RETENTION_MS = 100;

    private final TombstoneWatch watch = new TombstoneWatch(0);

    private void assertGoesOn(long end, ByteBuffer batches, long nowMs) {
        assertThatCode(() -> watch.check(end, batches, RETENTION_MS, nowMs)).doesNotThrowAnyException();
    }

    private void assertStops(long end, ByteBuffer batches, long nowMs) {
        assertThatThrownBy(() -> watch.check(end, batches, RETENTION_MS, nowMs))
                .isInstanceOf(CopyRules.StopException.class);
    }

    @Test
    void onlyAGapAfterTheRetentionStops() {
        ByteBuffer emptiedMarker = BatchRewriter.emptied(RecordBatch.at(SourceBatches.marker(5, 7, 0, false), 0));

        assertGoesOn(5, at(9, "a"), 100);
        assertGoesOn(5, at(5, "a"), 1_000_000);
        assertStops(5, at(9, "a"), 101);
        assertStops(5, emptiedMarker, 101);
    }

    @Test
    void aCopyThatIsAlwaysALittleBehindGoesOn() {
        for (long now = 0; now < 1_000; now += 10) {
            assertGoesOn(now, at(now + 1, "a"), now);
            watch.copied(now + 10, now + 30, now);
        }
    }

    @Test
    void anotherReplicaStopsOnlyAnInitialCopyOfOldRecordsAtAGap() {
        watch.wasEmpty(1_000);
        watch.copied(5, 50, 1_000);
        watch.mayReadOtherReplica(950);
        assertGoesOn(5, at(9, "a"), 1_050);
        assertGoesOn(5, at(5, "a"), 1_051);
        assertStops(5, at(9, "a"), 1_051);

        watch.copied(50, 70, 1_051);
        watch.mayReadOtherReplica(0);
        assertGoesOn(50, at(60, "a"), 1_052);
    }

    @Test
    void aCopyThatFallsFurtherBehindStops() {
        watch.copied(10, 10, 50);
        watch.copied(11, 500, 60);
        watch.copied(12, 900, 140);

        assertGoesOn(12, at(20, "a"), 150);
        assertStops(12, at(20, "a"), 151);
    }
}
