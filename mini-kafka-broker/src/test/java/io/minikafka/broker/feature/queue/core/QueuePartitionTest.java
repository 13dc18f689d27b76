package io.minikafka.broker.feature.queue.core;

import static io.minikafka.broker.feature.queue.core.AcknowledgeType.ACCEPT;
import static io.minikafka.broker.feature.queue.core.AcknowledgeType.REJECT;
import static io.minikafka.broker.feature.queue.core.AcknowledgeType.RELEASE;
import static io.minikafka.broker.feature.queue.core.AcknowledgeType.RENEW;
import static io.minikafka.broker.feature.queue.core.TestQueue.HOLDER;
import static io.minikafka.broker.feature.queue.core.TestQueue.LOCK_MS;
import static io.minikafka.broker.feature.queue.core.TestQueue.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.minikafka.broker.feature.queue.core.Acquired.Range;
import io.minikafka.broker.feature.queue.core.QueueCounts.Bound;
import io.minikafka.broker.feature.queue.core.QueueCounts.Cause;
import io.minikafka.broker.feature.queue.core.QueueCounts.Limit;
import io.minikafka.broker.feature.queue.core.QueueCounts.Totals;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The values that {@link QueueSimulation} leaves open, and sizes that it does not reach. */
final class QueuePartitionTest {
    private static final QueueSettings PLAIN = settings(false, 2_000, 100_000);
    private static final QueueSettings READ_AHEAD = settings(true, 2_000, 100_000);

    private TestQueue queue = new TestQueue(PLAIN, 10_000);

    @Test
    void aClaimEndsAtItsLimitOrItsBatchAndAlwaysAtTheLimitOfLocks() {
        assertThat(queue.acquire(30).ranges()).containsExactly(new Range(0, 29, 1));
        assertThat(queue.acquire(new Claim(HOLDER, 250, true, Claim.Others.NONE))
                        .ranges())
                .containsExactly(new Range(30, 299, 1));
        queue.acquire(50);
        assertThat(queue.acquire(new Claim(HOLDER, 5_000, true, Claim.Others.NONE))
                        .ranges())
                .containsExactly(new Range(350, 1_999, 1));

        assertThat(queue.acquire(1).records()).isZero();
        assertThat(queue.counts().bound()).contains(new Bound(Limit.LOCKS, Cause.HELD, 0, 2_000));
    }

    @Test
    void acquiringAndRenewingWriteNothing() {
        queue.acquire(10);
        queue.steadyMs += LOCK_MS - 1;

        assertThat(queue.partition.isSettled(queue.say(0, 9, RENEW))).isTrue();

        assertThat(queue.partition.nextLockEndMs()).isEqualTo(queue.steadyMs + LOCK_MS);
        assertThat(queue.partition.hasChanges()).isFalse();
        assertThat(queue.partition.write().position()).isEmpty();
    }

    @Test
    void oneHeldRecordHoldsUpNoOtherAndTakesOnePage() {
        queue.acquire(1);

        for (Acquired got = queue.acquire(500); got.records() > 0; got = queue.acquire(500)) {
            queue.say(got.ranges().get(0).first(), got.ranges().get(0).last(), ACCEPT);
            queue.settle();
        }

        assertThat(queue.stored.head().position()).isEqualTo(new Position(0, 10_000, 0, 1));
        assertThat(queue.stored.pages()).containsExactly(new Page(0, List.of(new Run(0, 0, 0, 0)), List.of()));
    }

    @Test
    void acknowledgementsApplyAllOrNotAtAll() {
        queue.acquire(5);
        queue.acquire(new Claim(HOLDER + 1, 5, false, Claim.Others.NONE));
        var both = List.of(Acknowledgement.of(0, 1, ACCEPT, HOLDER), Acknowledgement.of(3, 6, ACCEPT, HOLDER));

        assertRefused(both, ErrorCode.INVALID_RECORD_STATE, "offset 5");

        assertThat(queue.partition.hasChanges()).isFalse();
    }

    @Test
    void badRangesAreRefused() {
        queue.acquire(5);
        Acknowledgement first = Acknowledgement.of(0, 1, ACCEPT, HOLDER);

        assertRefused(List.of(first, first), ErrorCode.KAFKA_INVALID_REQUEST, "0 to 1");
        assertRefused(List.of(Acknowledgement.of(3, 2, ACCEPT, HOLDER)), ErrorCode.KAFKA_INVALID_REQUEST, "3 to 2");
        assertRefused(List.of(Acknowledgement.of(-1, 2, ACCEPT, HOLDER)), ErrorCode.KAFKA_INVALID_REQUEST, "-1 to 2");
        assertRefused(
                List.of(Acknowledgement.of(0, Long.MAX_VALUE, ACCEPT, HOLDER)),
                ErrorCode.INVALID_RECORD_STATE,
                "offset 5");
        assertRefused(
                LongStream.rangeClosed(0, 10_000)
                        .mapToObj(at -> Acknowledgement.of(at, at, ACCEPT, HOLDER))
                        .toList(),
                ErrorCode.KAFKA_INVALID_REQUEST,
                "allowed: 10000");
    }

    @Test
    void aGroupMayForbidRenewals() {
        queue.acquire(1);

        queue.partition.configure(
                new QueueSettings(LOCK_MS, 3, List.of(), false, false, true, false, 10, 10), queue.now());

        assertRefused(
                List.of(Acknowledgement.of(0, 0, RENEW, HOLDER)),
                ErrorCode.INVALID_RECORD_STATE,
                "share.renew.acknowledge.enable");
    }

    @Test
    void aRangeOfAnyLengthIsOneStep() {
        long far = 1L << 60;
        queue.end = far + 1;
        var batches = List.of(new Batch(far, far, true)).iterator();

        Acquired got = queue.partition.acquire(new Claim(HOLDER, 1, false, Claim.Others.NONE), 0, batches, queue.now());
        queue.say(0, far, ACCEPT);
        queue.settle();

        assertThat(got.ranges()).containsExactly(new Range(far, far, 1));
        assertThat(queue.partition.finishedBefore()).isEqualTo(far + 1);
    }

    @Test
    void eachKindOfFailureCountsAndTheLastDeliveryComesAlone() {
        queue.acquire(2);
        queue.partition.holdersGone(holder -> holder == HOLDER, queue.now());
        queue.settle();
        queue.partition.giveBack(HOLDER, queue.acquire(2).ranges());
        assertThat(queue.acquire(2).ranges()).containsExactly(new Range(0, 1, 2));
        queue.partition.expireLocks(queue.now());
        queue.settle();

        assertThat(queue.acquire(new Claim(HOLDER, 9, true, Claim.Others.IN_RESPONSE))
                        .records())
                .isZero();
        assertThat(queue.acquire(9)).isEqualTo(new Acquired(List.of(new Range(0, 0, 3)), 1, true));
        queue.say(0, 0, RELEASE);

        assertThat(queue.partition.takeDead(9)).isEmpty();
        queue.settle();
        assertThat(queue.partition.takeDead(9))
                .containsExactly(new DeadRun(0, 0, 3, "the last allowed delivery was released"));
        assertThat(queue.counts().totals()).isEqualTo(new Totals(0, 1, 0, 0));
    }

    @Test
    void aDeadRecordWhoseCopyFailsLetsOthersPassAndIsDroppedWithoutATopic() {
        queue.acquire(2);
        queue.say(0, 1, REJECT);
        queue.settle();

        queue.partition.takeDead(1);
        queue.partition.copyFailed(0, 0, queue.now());
        assertThat(queue.partition.takeDead(9)).extracting(DeadRun::first).containsExactly(1L);

        queue.load(new QueueSettings(LOCK_MS, 3, List.of(), false, false, false, true, 10, 10));
        queue.settle();
        assertThat(queue.counts().totals().dropped()).isEqualTo(2);
        assertThat(queue.partition.finishedBefore()).isEqualTo(2);
    }

    @Test
    void aReasonIsCutBetweenCharacters() {
        assertThat(new Acknowledgement(0, 0, REJECT, HOLDER, 0, "a" + "😀".repeat(300)).reason())
                .isEqualTo("a" + "😀".repeat(255));
    }

    @Test
    void aBackoffIsCutTo366DaysButADelayIsNot() {
        queue = new TestQueue(READ_AHEAD, 2);
        queue.readAhead(offset -> new ReadRecord(offset, 0, offset * (queue.wallMs + 2 * QueueSettings.MAX_WAIT_MS)));
        queue.acquire(1);
        queue.partition.acknowledge(
                List.of(new Acknowledgement(0, 0, RELEASE, HOLDER, Long.MAX_VALUE, "")), queue.now());
        queue.settle();
        assertThat(queue.partition.nextDueMs()).isEqualTo(queue.wallMs + QueueSettings.MAX_WAIT_MS);

        queue.wallMs += QueueSettings.MAX_WAIT_MS;

        assertThat(queue.acquire(9).records()).isEqualTo(1);
        assertThat(queue.partition.nextDueMs()).isEqualTo(queue.wallMs + QueueSettings.MAX_WAIT_MS);
    }

    @Test
    void switchingDelaysOffEndsThemButNoBackoff() {
        queue = new TestQueue(READ_AHEAD, 2);
        queue.readAhead(offset -> new ReadRecord(offset, 0, offset * 2 * queue.wallMs));
        queue.acquire(1);
        queue.partition.acknowledge(List.of(new Acknowledgement(0, 0, RELEASE, HOLDER, 5, "")), queue.now());
        queue.settle();

        queue.load(PLAIN);

        assertThat(queue.acquire(9).ranges()).containsExactly(new Range(1, 1, 1));
    }

    @Test
    void eachRecordIsCountedByWhatItWaitsFor() {
        queue = new TestQueue(READ_AHEAD, 10);
        queue.readAhead(offset -> new ReadRecord(
                offset, offset < 4 ? 1 + offset : offset < 7 ? 1 : 0, offset == 3 ? 2 * queue.wallMs : 0));
        queue.acquire(3);
        queue.say(1, 1, REJECT);
        queue.partition.acknowledge(List.of(new Acknowledgement(2, 2, RELEASE, HOLDER, 5, "")), queue.now());
        queue.settle();
        queue.end += 5;

        assertThat(queue.counts())
                .isEqualTo(new QueueCounts(0, 8, 1, 1, 1, 3, 1, new Totals(0, 1, 0, 0), Optional.empty()));
    }

    @Test
    void theBoundOfWaitingRecordsNamesTheKeyThatFillsIt() {
        queue = new TestQueue(settings(true, 10, 50), 1_000);

        queue.readAhead(offset -> new ReadRecord(offset, offset < 3 ? 1 : 2, 0));

        assertThat(queue.counts().bound()).contains(new Bound(Limit.WAITING, Cause.KEY, 3, 47));
        assertThat(queue.acquire(9).ranges()).containsExactly(new Range(0, 0, 1), new Range(3, 3, 1));
    }

    @Test
    void withoutMemoryOnlyOldRecordsGoOn() {
        queue.partition.giveBack(HOLDER, queue.acquire(2).ranges());

        queue.partition.outOfMemory(true);

        assertThat(queue.acquire(9).records()).isEqualTo(2);
        assertThat(queue.counts().bound().map(Bound::limit)).contains(Limit.MEMORY);
    }

    @Test
    void recordsThatTheLogDeletesExpire() {
        queue.acquire(10);
        queue.say(0, 2, ACCEPT);

        queue.start = 500;
        long ticket = queue.say(3, 9, RELEASE);
        queue.settle();

        assertThat(queue.partition.isSettled(ticket)).isTrue();
        assertThat(queue.counts().totals().expired()).isEqualTo(497);
        assertThat(queue.acquire(1).ranges()).containsExactly(new Range(500, 500, 1));
    }

    @Test
    void manyChangesAreStoredInSeveralWritesThatEachLoseNothing() {
        queue = new TestQueue(READ_AHEAD, 30_000);
        var records = LongStream.range(0, queue.end)
                .mapToObj(at -> new ReadRecord(at, 0, at == 0 ? 0 : 2 * queue.wallMs + at));
        queue.partition.readAhead(0, queue.end, records.toList(), queue.now());
        assertThat(queue.counts().bound().map(Bound::limit)).contains(Limit.UNSETTLED);

        int writes = 0;
        for (; queue.partition.hasChanges(); writes++) {
            assertThat(queue.acquire(1).records()).isZero();
            assertThat(queue.writeOnce().pages().stream().mapToLong(Page::bytes).sum())
                    .isLessThan(Page.MAX_CALL_BYTES + 12_000);
            assertThat(queue.stored.isDamaged()).isFalse();
            assertThat(queue.stored.lag(0, queue.end)).isEqualTo(30_000);
        }

        assertThat(writes).isGreaterThan(4);
        assertThat(queue.acquire(1).records()).isOne();
    }

    @Test
    void anAcknowledgementInSeveralWritesIsConfirmedByTheLast() {
        queue = new TestQueue(PLAIN, 1_000);
        queue.acquire(1_000);
        var rejects = LongStream.range(0, 1_000)
                .mapToObj(at -> new Acknowledgement(at, at, REJECT, HOLDER, 0, at + "x".repeat(900)));

        long ticket = queue.partition.acknowledge(rejects.toList(), queue.now());
        queue.writeOnce();

        assertThat(queue.partition.isSettled(ticket)).isFalse();
        assertThat(queue.partition.takeDead(1)).isEmpty();
        queue.settle();
        assertThat(queue.partition.isSettled(ticket)).isTrue();
        queue.load(PLAIN);
        assertThat(queue.counts().dead()).isEqualTo(1_000);
    }

    @Test
    void aCutInSeveralWritesIsRepeatedByTheNextLoad() {
        queue = new TestQueue(settings(true, 10, 1_000_000), 2_000 * Page.OFFSETS);
        var sparse =
                LongStream.range(0, 2_000).mapToObj(page -> new ReadRecord(page * Page.OFFSETS, 0, 2 * queue.wallMs));
        queue.partition.readAhead(0, queue.end, sparse.toList(), queue.now());
        queue.settle();

        queue.end = 1;
        queue.load(PLAIN);
        queue.writeOnce();
        assertThat(queue.partition.hasBegun()).isFalse();
        assertThat(queue.stored.isDamaged()).isFalse();
        queue.load(PLAIN);
        queue.settle();

        assertThat(queue.stored.head().position()).isEqualTo(new Position(0, 1, 0, 1));
        assertThat(queue.stored.pages()).hasSize(1);
    }

    private void assertRefused(List<Acknowledgement> said, ErrorCode code, String text) {
        assertThatThrownBy(() -> queue.partition.acknowledge(said, queue.now()))
                .isInstanceOfSatisfying(
                        BrokerException.class,
                        refused -> assertThat(refused.code()).isEqualTo(code))
                .hasMessageContaining(text);
    }

    @Test
    void aLastDeliveryThatMayNotHaveBeenAloneIsRepeatedForAReservedWorkerWhileLaterRecordsPass() {
        TestQueue crashing = new TestQueue(TestQueue.settings(false, 10, 10), 2);
        for (int delivery = 1; delivery <= 3; delivery++) {
            crashing.acquire(new Claim(HOLDER, 1, false, Claim.Others.POSSIBLE));
            crashing.partition.holdersGone(holder -> true, crashing.now());
            crashing.settle();
        }
        crashing.load(TestQueue.settings(false, 10, 10));

        assertThat(crashing.partition.suspects()).isOne();
        assertThat(crashing.acquire(new Claim(HOLDER + 1, 9, false, Claim.Others.NONE))
                        .ranges())
                .containsExactly(new Range(1, 1, 1));
        assertThat(crashing.acquire(new Claim(HOLDER, 9, false, Claim.Others.EXCLUDED))
                        .ranges())
                .containsExactly(new Range(0, 0, 4));
        crashing.partition.holdersGone(holder -> holder == HOLDER, crashing.now());
        crashing.settle();
        assertThat(crashing.partition.takeDead(9))
                .extracting(DeadRun::first, DeadRun::deliveryCount)
                .containsExactly(tuple(0L, 4));
    }
}
