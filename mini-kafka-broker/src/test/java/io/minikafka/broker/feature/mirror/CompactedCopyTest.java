package io.minikafka.broker.feature.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.broker.metadata.TopicMirror;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What compaction at the source can hide from a copy. */
final class CompactedCopyTest extends CopierTestBase {
    private static final int EPOCH = 4;

    private void mirrorCompacted(long sinceMs, long deleteRetentionMs) {
        source.cleanupPolicy = "compact";
        mirror(
                1,
                0,
                sinceMs,
                Map.of("cleanup.policy", "compact", "delete.retention.ms", Long.toString(deleteRetentionMs)));
    }

    private static ByteBuffer inEpoch(ByteBuffer batch) {
        return batch.putInt(RecordBatch.LEADER_EPOCH_AT, EPOCH);
    }

    /** Copies the offsets 0 and 1, and restarts. Then compaction at the source has removed them. */
    private void loseTheLastBatch(long epochEnd) throws InterruptedException {
        mirrorCompacted(-1, Long.MAX_VALUE);
        source.next().answer(Map.of(0, inEpoch(batch(0, "a", "b"))));
        until(() -> progress().sourceEpoch() == EPOCH);
        source.epochEnd = epochEnd;
        restartCopier();
        source.next().answer(Map.of(0, batch(5, "later")));
    }

    @Test
    void sinceDoesNotApply() throws Exception {
        mirrorCompacted(101, 1_000);

        assertThat(source.next().positions()).containsExactly("0@0");
    }

    @Test
    void aTruncationIsNoticedByItsEpochAfterTheLastBatchHasGone() throws Exception {
        loseTheLastBatch(1);

        assertThat(storedStop(0)).contains("may have changed its past");
        assertThat(status(0).endOffset()).isEqualTo(2);
    }

    @Test
    void theCopyGoesOnIfTheEpochShowsThatNothingWasTruncated() throws Exception {
        loseTheLastBatch(2);

        until(() -> status(0).endOffset() == 6);
        assertThat(stops()).isEmpty();
    }

    @Test
    void aGapStopsACopyThatIsBehindByMoreThanTheRetentionOfTombstones() throws Exception {
        mirrorCompacted(-1, 0);
        source.next().answer(Map.of(0, batch(3, "a")));
        source.next().answer(Map.of(0, batch(4, "b")));
        FakeSource.Fetch third = source.next();
        long askedMs = System.currentTimeMillis();
        until(() -> System.currentTimeMillis() > askedMs);

        third.answer(Map.of(0, batch(6, "after a gap")));

        assertThat(storedStop(0)).contains("delete.retention.ms of 0 ms", "after offset 5");
        assertThat(status(0).endOffset()).isEqualTo(5);
    }

    /** The record is older than the retention of tombstones, but the mirror is not. */
    private void beginInitialCopy() throws InterruptedException {
        createdMs = System.currentTimeMillis();
        source.end = 100;
        mirrorCompacted(-1, 3_600_000);
        source.next().answer(Map.of(0, batch(0, "of 1970")));
        until(() -> progress().sourceBroker() == 1);
    }

    private void answerWithAGap() throws InterruptedException {
        source.next().answer(Map.of(0, join(batch(0, "of 1970"), batch(4, "after a gap"))));
    }

    private TopicMirror.Progress progress() {
        return metadata.image().existing("orders").mirror().orElseThrow().progressOf(0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGapAtAnotherLeaderStopsTheInitialCopy(boolean restarts) throws Exception {
        beginInitialCopy();
        FakeSource.Fetch last = source.next();
        source.leaders = List.of(new Source.Leader(2, 1));
        if (restarts) {
            restartCopier();
        } else {
            last.result.completeExceptionally(new BrokerException(ErrorCode.NETWORK_EXCEPTION, "broker 1 is down"));
        }

        answerWithAGap();

        assertThat(storedStop(0)).contains("changed during the initial copy", "after offset 1");
        assertThat(status(0).endOffset()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 1})
    void recordsOfAnUnknownBrokerAreTrustedOnlyIfTheSourceHasHadOneLeader(int epoch) throws Exception {
        createdMs = System.currentTimeMillis();
        source.end = 100;
        mirrorCompacted(-1, 3_600_000);
        source.next();
        copier.close();
        loop.submit(() -> {}).sync();
        partition(0).mirror().append(batch(0, "of 1970"));
        source.leaders = List.of(new Source.Leader(1, epoch));
        restartCopier();

        answerWithAGap();

        until(() -> status(0).endOffset() == 5 || !stops().isEmpty());
        assertThat(status(0).endOffset()).isEqualTo(epoch == 0 ? 5 : 1);
    }

    @Test
    void theInitialCopyGoesOnAtTheSameLeaderAfterBothSidesHaveRestarted() throws Exception {
        beginInitialCopy();
        source.leaders = List.of(new Source.Leader(1, 2));
        restartCopier();

        answerWithAGap();

        until(() -> status(0).endOffset() == 5);
        assertThat(stops()).isEmpty();
    }

    @Test
    void afterARestartTheLastRecordSaysHowFarTheCopyIsBehind() throws Exception {
        mirrorCompacted(-1, 3_600_000);
        source.next().answer(Map.of(0, batch(0, "of 1970")));
        source.next().answer(Map.of(0, batch(2, "a gap, but within the hour")));
        until(() -> status(0).endOffset() == 3);

        restartCopier();
        source.next().answer(Map.of(0, join(batch(2, "a gap, but within the hour"), batch(4, "after another gap"))));

        assertThat(storedStop(0)).contains("delete.retention.ms");
    }
}
