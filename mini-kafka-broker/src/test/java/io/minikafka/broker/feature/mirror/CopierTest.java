package io.minikafka.broker.feature.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.broker.topic.PartitionRole;
import io.minikafka.broker.topic.Safety;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.mirror.MirrorState;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/** How the leader of a partition fetches, appends, stops and seals. */
final class CopierTest extends CopierTestBase {
    @Test
    void partitionsTakeTurnsAndABacklogGetsLargeFetches() throws Exception {
        mirror(2, 0, -1);

        source.next().answer(true, Map.of(0, batch(0, "a", "b")));
        FakeSource.Fetch second = source.next();
        second.answer(Map.of(1, batch(0, "c")));

        assertThat(second.positions()).containsExactly("1@0", "0@2");
        assertThat(second.maxBytes).isGreaterThan(4 * FetchBudget.MIN_BYTES);
        assertThat(source.next().positions()).containsExactly("0@2", "1@1");
        assertThat(status(0).endOffset()).isEqualTo(2);
        assertThat(status(0).sourceEndOffset()).isEqualTo(1_000);
        assertThat(status(0).copiedBytes()).isEqualTo(batch(0, "a", "b").remaining());
    }

    @Test
    void theNextFetchIsSentBeforeTheAppend() throws Exception {
        mirror(1, 0, -1);
        FakeSource.Fetch first = source.next();
        CompletableFuture<Integer> fetchesAtAppend = new CompletableFuture<>();
        partition(0).addWaiter(() -> fetchesAtAppend.complete(source.fetches.size()));

        first.answer(Map.of(0, batch(0, "a")));

        assertThat(fetchesAtAppend.get()).isEqualTo(1);
    }

    @Test
    void anIdleMirrorOnlyLongPolls() throws Exception {
        source.end = 0;
        mirror(2, 0, -1);
        source.next().answer(true, Map.of());
        int calls = source.otherCalls.get();

        for (int i = 0; i < 5; i++) {
            FakeSource.Fetch fetch = source.next();
            assertThat(fetch.maxWaitMs).isEqualTo(500);
            assertThat(fetch.maxBytes).isEqualTo(FetchBudget.MIN_BYTES);
            fetch.answer(Map.of());
        }

        assertThat(source.otherCalls).hasValue(calls);
        assertThat(status(0).lagMs()).isZero();
    }

    @Test
    void fetchesInFlightShareOneBudgetAndEachLeaderGetsItsTurn() throws Exception {
        source.leaders =
                IntStream.range(0, 40).mapToObj(id -> new Source.Leader(id, 0)).toList();
        mirror(40, 0, -1);
        List<FakeSource.Fetch> open = new ArrayList<>(List.of(source.next()));
        status(0);
        source.fetches.drainTo(open);

        assertThat(open.stream().mapToInt(fetch -> fetch.maxBytes).sum()).isEqualTo(FetchBudget.TOTAL_BYTES);
        for (int i = 0; i < 8; i++) {
            open.get(i).answer(Map.of());
            open.add(source.next());
        }
        assertThat(open).extracting(FakeSource.Fetch::positions).hasSize(40).doesNotHaveDuplicates();
    }

    @Test
    void theRateDelaysTheNextFetch() throws Exception {
        mirror(1, 100, -1);
        FakeSource.Fetch first = source.next();

        first.answer(Map.of(0, batch(0, "x".repeat(100_000))));

        until(() -> status(0).endOffset() == 1);
        assertThat(first.maxBytes).isEqualTo(100);
        assertThat(source.fetches).isEmpty();
    }

    @Test
    void copyingWaitsForTheReplicasHere() throws Exception {
        mirror(1, 0, -1);
        FakeSource.Fetch ofOldEpoch = source.next();
        AtomicLong committed = new AtomicLong();
        owner.submit(() -> {
                    partition(0).lead(1, new SlowFollowers(committed));
                    copier.apply(metadata.image());
                })
                .sync();
        ofOldEpoch.answer(Map.of(0, batch(0, "dropped")));
        int offset = 0;
        do {
            source.next().answer(Map.of(0, batch(offset++, "x".repeat(PartitionCopy.WINDOW_BYTES))));
            long end = offset;
            until(() -> status(0).endOffset() == end);
        } while (!source.fetches.isEmpty() && offset < 10);

        assertThat(offset).isLessThanOrEqualTo(3);
        committed.set(offset);
        assertThat(source.next().positions()).containsExactly("0@" + offset);
    }

    @Test
    void aNewConnectionComparesTheLastBatchAndAnotherOneStopsOnlyItsPartition() throws Exception {
        mirror(2, 0, -1);
        source.next().answer(true, Map.of(0, batch(0, "a", "b"), 1, batch(0, "c")));

        source.next().answer(true, Map.of(0, batch(2, "not trusted")));
        FakeSource.Fetch comparison = source.next();
        comparison.answer(Map.of(0, batch(0, "a", "x"), 1, batch(0, "c")));

        assertThat(comparison.positions()).containsExactlyInAnyOrder("0@1", "1@0");
        assertThat(source.next().positions()).containsExactly("1@1");
        assertThat(storedStop(0)).contains("other records than the copy at offset 0", "delete it here");
        assertThat(status(0).endOffset()).isEqualTo(2);
        assertThat(status(1).error()).isEmpty();
    }

    @Test
    void aLowerHighWatermarkOfANewLeaderIsWaitedFor() throws Exception {
        mirror(1, 0, -1);
        source.next().answer(Map.of(0, batch(0, "a", "b")));
        source.leaders = List.of(new Source.Leader(2, 1));
        fail(source.next());
        FakeSource.Fetch comparison = source.next();

        source.end = 1;
        loop.submit(() -> {
                    comparison.answer(Map.of());
                    source.end = 2;
                })
                .sync();
        source.next().answer(Map.of(0, batch(0, "a", "b")));

        assertThat(comparison.wanted.get(0).leaderEpoch()).isEqualTo(1);
        assertThat(source.next().positions()).containsExactly("0@2");
        assertThat(status(0).error()).isEmpty();
    }

    @Test
    void anotherTopicIdStops() {
        source.topicId = "second";
        mirror(2, 0, -1);

        assertThat(storedStop(1)).contains("deleted there and created again");
    }

    @Test
    void anotherClusterStops() {
        source.clusterId = "elsewhere";
        mirror(1, 0, -1);

        assertThat(storedStop(0))
                .contains("the cluster elsewhere now, not there", "--force")
                .doesNotContain("delete it");
    }

    @Test
    void oldFormatsAndUnknownControlRecordsStopAfterTheBatchesBeforeThem() throws Exception {
        mirror(2, 0, -1);
        ByteBuffer old = ByteBuffer.allocate(34).putLong(0, 1).putInt(8, 22).put(RecordBatch.MAGIC_AT, (byte) 1);
        ByteBuffer control = batch(0, "vote").putShort(RecordBatch.ATTRIBUTES_AT, (short) RecordBatch.CONTROL_BIT);
        CRC32C crc = new CRC32C();
        crc.update(control.duplicate().position(RecordBatch.ATTRIBUTES_AT));
        control.putInt(RecordBatch.CRC_AT, (int) crc.getValue());

        source.next().answer(Map.of(0, join(batch(0, "a"), old), 1, control));
        source.next().answer(Map.of(0, old));

        assertThat(storedStop(0)).contains("message format 1", "offset 1");
        assertThat(storedStop(1)).contains("control record at offset 0");
        assertThat(status(0).endOffset()).isEqualTo(1);
    }

    @Test
    void aWrongCrcIsShownAndFetchedAgain() throws Exception {
        mirror(1, 0, -1);
        ByteBuffer damaged = batch(0, "a");
        damaged.put(damaged.limit() - 2, (byte) 'b');

        source.next().answer(Map.of(0, damaged));
        FakeSource.Fetch again = source.next();
        assertThat(status(0).error()).contains("offset 0 has a wrong CRC");
        again.answer(Map.of(0, batch(0, "a")));

        until(() -> status(0).endOffset() == 1);
        assertThat(status(0).error()).isEmpty();
        assertThat(status(0).failures()).isEqualTo(1);
    }

    @Test
    void itBeginsAtTheBatchOfTheTimeAndAgainWhereTheSourceStartsLater() throws Exception {
        mirror(1, 0, 101); // the fake source finds a time at the offset of the same number
        FakeSource.Fetch first = source.next();
        first.answer(Map.of(0, batch(100, "a", "b")));
        FakeSource.Fetch second = source.next();
        assertThat(first.positions()).containsExactly("0@101");
        assertThat(status(0))
                .extracting(CopyStatus::startOffset, CopyStatus::missedOffsets)
                .containsExactly(100L, 0L);

        source.start = 500;
        fail(second);
        source.next().answer(Map.of(0, batch(499, "deleted", "c")));

        until(() -> status(0).highWatermark() == 501);
        while (status(0).startOffset() < 500) { // the start passes only committed records, so a later fetch may move it
            source.next().answer(Map.of());
        }
        assertThat(status(0))
                .extracting(CopyStatus::startOffset, CopyStatus::missedOffsets)
                .containsExactly(500L, 397L);
        until(() -> metadata.image()
                        .existing("orders")
                        .mirror()
                        .orElseThrow()
                        .progressOf(0)
                        .missedOffsets()
                > 0);
        restartCopier();
        assertThat(status(0).missedOffsets()).isEqualTo(397);
    }

    @Test
    void aPausedMirrorDropsWhatComesAndComparesWhenItIsResumed() throws Exception {
        mirror(1, 0, -1);
        source.next().answer(Map.of(0, batch(0, "a")));
        FakeSource.Fetch late = source.next();

        change(MirrorState.PAUSED);
        late.answer(Map.of(0, batch(1, "b")));

        assertThat(status(0).endOffset()).isEqualTo(1);
        assertThat(source.isClosed).isTrue();
        change(MirrorState.RUNNING);
        assertThat(source.next().positions()).containsExactly("0@0");
    }

    @Test
    void aPromotionCountsWhatIsOnTheDiskAndSealsInTheEnd() throws Exception {
        mirror(1, 0, -1, Map.of("flush.policy", "os")); // only the promotion syncs
        ByteBuffer open = builder("a").buildTransactional(7, (short) 0, 0);
        source.next().answer(Map.of(0, open));
        FakeSource.Fetch late = source.next();

        change(MirrorState.PROMOTING);
        assertThat(status(0).highWatermark()).isZero();
        assertThat(status(0).highWatermark()).isEqualTo(1);
        change(MirrorState.SEALING);
        late.answer(Map.of(0, batch(5, "too late")));

        until(() -> status(0).sealed());
        assertThat(status(0).endOffset()).isEqualTo(2);
        assertThat(partition(0).lastStableOffset()).isEqualTo(2);
        assertThat(metadata.image().existingMirror("move").history().left())
                .singleElement()
                .asString()
                .startsWith("an open transaction was aborted in orders-0;");
    }

    @Test
    void thePausesOfTheSourceAreKnownFromItsBacklogAndAfterARestart() throws Exception {
        mirror(1, 0, -1);
        long now = System.currentTimeMillis();
        source.next().answer(Map.of(0, join(batchAt(0, now - 9_000), batchAt(1, now - 2_000))));
        until(() -> status(0).endOffset() == 2);
        assertThat(status(0).writes().longestPauseSeconds()).isEqualTo(7);

        restartCopier();

        assertThat(status(0).writes().longestPauseSeconds()).isEqualTo(7);
    }

    @Test
    void aCopyThatMayNotBeginAgainNamesTheReason() throws Exception {
        mirror(1, 0, -1);
        source.next().answer(Map.of(0, batch(0, "a", "b")));
        until(() -> status(0).endOffset() == 2);
        firstOpenJob = new CompletableFuture<>();
        source.start = 500;
        fail(source.next());
        until(() -> status(0).failures() == 1);

        assertThat(nextRefusal()).contains("have not answered yet").doesNotContain("workers");
        firstOpenJob.completeExceptionally(new BrokerException(ErrorCode.NETWORK_EXCEPTION, "broker 2 is away"));
        firstOpenJob = CompletableFuture.completedFuture(1L);
        assertThat(nextRefusal()).contains("broker 2 is away").doesNotContain("workers");
        assertThat(nextRefusal()).contains("let the workers finish them");
        assertThat(status(0).endOffset()).isEqualTo(2);
    }

    @Test
    void aCoordinatorThatFailsKeepsTheStartButDoesNotStopTheCopying() throws Exception {
        firstOpenJob = CompletableFuture.failedFuture(new BrokerException(ErrorCode.NETWORK_EXCEPTION, "away"));
        mirror(1, 0, -1);
        source.next().answer(Map.of(0, batch(0, "a", "b")));
        FakeSource.Fetch second = source.next();
        source.start = 2;

        second.answer(Map.of(0, batch(2, "c")));

        until(() -> status(0).sourceStartOffset() == 2);
        assertThat(status(0))
                .extracting(CopyStatus::startOffset, CopyStatus::endOffset, CopyStatus::error)
                .containsExactly(0L, 3L, "");
    }

    /** The answer to a fetch that was sent before the last refusal is ignored, so this may take several. */
    private String nextRefusal() throws InterruptedException {
        long failures = status(0).failures();
        while (status(0).failures() == failures) {
            source.next().answer(Map.of(0, batch(500, "c")));
        }
        return status(0).error();
    }

    private static ByteBuffer batchAt(long offset, long timeMs) {
        RecordBatchBuilder builder = new RecordBatchBuilder(new byte[256], Compression.NONE);
        builder.append(timeMs, null, new byte[1], List.of());
        return builder.build(-1, (short) -1, -1).putLong(RecordBatch.BASE_OFFSET_AT, offset);
    }

    @Test
    void aReplicaThatBeginsToLeadAfterItsImageIsCopied() throws Exception {
        roles.leads = false;
        mirror(1, 0, -1);
        assertThat(copier.status().join()).isEmpty();

        roles.leads = true;
        roles.onDelayed.accept("orders");

        assertThat(source.next().positions()).containsExactly("0@0");
    }

    private record SlowFollowers(AtomicLong committed) implements PartitionRole {
        @Override
        public long highWatermark() {
            return committed.get();
        }

        @Override
        public long latestOffset() {
            return committed.get();
        }

        @Override
        public void requireWritable(boolean acksAll) {}

        @Override
        public void appended(Executor waker) {}

        @Override
        public void synced() {}

        @Override
        public CompletableFuture<Void> whenCommitted(long offset, Safety safety) {
            return new CompletableFuture<>();
        }
    }
}
