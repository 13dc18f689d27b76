package io.minikafka.broker.cluster.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.log.EpochEnd;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What the simulation cannot show: how soon something happens, and races that it meets too seldom. */
final class LeaderStateTest {
    private static final long LAG_TIME_MAX_MS = 5_000;

    private long start;
    private long end = 10;
    private long unsyncedRecords;
    private long nowMs = 1_000;

    private final ReplicaLog log = new ReplicaLog() {
        @Override
        public long startOffset() {
            return start;
        }

        @Override
        public long endOffset() {
            return end;
        }

        @Override
        public long storedOffset() {
            return end - unsyncedRecords;
        }

        @Override
        public int lastEpoch() {
            return 0;
        }

        @Override
        public int epochBeforeStart() {
            return start > 0 ? 0 : -1;
        }

        @Override
        public EpochEnd endOf(int epoch) {
            return new EpochEnd(0, end);
        }
    };

    @Test
    void aFollowerThatIsOneFetchBehindJoinsTheIsrThoughRecordsKeepComing() {
        LeaderState leader = leader(List.of(1));

        fetchAndAppend(leader, 0);
        fetchAndAppend(leader, 10);

        assertThat(leader.highWatermark().offset()).isEqualTo(11);
        fetchAndAppend(leader, 11);
        assertThat(leader.propose(false, nowMs).orElseThrow().isr()).isEqualTo(Map.of(1, 0L, 2, 7L));
    }

    /** Otherwise all writes would pause when a broker stops cleanly. */
    @Test
    void nobodyWaitsForAFollowerThatIsGoneBeforeItHasJoinedTheIsr() {
        LeaderState leader = leader(List.of(1));
        fetchAndAppend(leader, 0);
        fetchAndAppend(leader, 10);
        assertThat(leader.highWatermark().offset()).isEqualTo(11);

        leader.disconnected(2, nowMs);

        assertThat(leader.highWatermark().offset()).isEqualTo(12);
    }

    @Test
    void aFollowerWithoutAConnectionLeavesTheIsrAfterAMoment() {
        LeaderState leader = leader(List.of(1, 2));
        leader.fetched(at(2, 10), nowMs);

        leader.disconnected(2, nowMs);

        assertThat(leader.propose(false, nowMs + 100)).isEmpty();
        assertThat(leader.propose(false, nowMs + 101).orElseThrow().isr()).containsOnlyKeys(1);
    }

    @Test
    void aFollowerThatDoesNotCatchUpLeavesTheIsrAfterTheLagTime() {
        LeaderState leader = leader(List.of(1, 2));

        leader.fetched(at(2, 5), nowMs + LAG_TIME_MAX_MS);

        assertThat(leader.propose(false, nowMs + LAG_TIME_MAX_MS)).isEmpty();
        assertThat(leader.propose(false, nowMs + LAG_TIME_MAX_MS + 1)
                        .orElseThrow()
                        .isr())
                .containsOnlyKeys(1);
    }

    @Test
    void aFollowerStaysInTheIsrWhileItsFetchWaitsAndForTheLagTimeAfterThat() {
        LeaderState leader = leader(List.of(1, 2));
        long waitsUntilMs = nowMs + 10 * LAG_TIME_MAX_MS;
        leader.fetched(new FollowerFetch(2, 7, 0, 10, 0, 10, 0, () -> Math.max(0, nowMs - waitsUntilMs)), nowMs);

        nowMs = waitsUntilMs;
        assertThat(leader.propose(false, nowMs)).isEmpty();
        end++;
        leader.fetched(at(2, 10), nowMs);

        assertThat(leader.propose(false, nowMs + LAG_TIME_MAX_MS)).isEmpty();
        assertThat(leader.propose(false, nowMs + LAG_TIME_MAX_MS + 1)
                        .orElseThrow()
                        .isr())
                .containsOnlyKeys(1);
    }

    @Test
    void aFollowerThatFetchesButDoesNotSyncLeavesTheIsrAfterTheLagTime() {
        LeaderState leader = leader(List.of(1, 2));
        FollowerFetch unsynced = new FollowerFetch(2, 7, 0, 10, 0, 5, 0, () -> 0);
        leader.fetched(unsynced, nowMs);

        leader.fetched(unsynced, nowMs + LAG_TIME_MAX_MS);

        assertThat(leader.propose(false, nowMs + LAG_TIME_MAX_MS)).isEmpty();
        assertThat(leader.propose(false, nowMs + LAG_TIME_MAX_MS + 1)
                        .orElseThrow()
                        .isr())
                .containsOnlyKeys(1);
    }

    @Test
    void aFollowerNeedNotSyncWhatTheLeaderHasNotSynced() {
        unsyncedRecords = 5;
        LeaderState leader = leader(List.of(1, 2));
        leader.fetched(new FollowerFetch(2, 7, 0, 10, 0, 5, 0, () -> 0), nowMs);
        nowMs += 10 * LAG_TIME_MAX_MS;
        assertThat(leader.propose(false, nowMs)).isEmpty();

        unsyncedRecords = 0;
        leader.appended(nowMs);

        assertThat(leader.propose(false, nowMs + LAG_TIME_MAX_MS)).isEmpty();
        assertThat(leader.propose(false, nowMs + LAG_TIME_MAX_MS + 1)).isPresent();
    }

    @Test
    void aLeaderThatWasHeldUpDoesNotBlameItsFollowers() {
        LeaderState leader = leader(List.of(1, 2));
        leader.fetched(at(2, 10), nowMs);
        nowMs += 90_000;

        leader.disconnected(2, nowMs);
        leader.delayed(90_000);
        assertThat(leader.propose(false, nowMs + 1_000)).isEmpty();

        leader.delayed(0);
        assertThat(leader.propose(false, nowMs + 1_000)).isPresent();
    }

    @Test
    void aLeaderHandsOverOnceAnotherMemberOfTheIsrHasAllRecords() {
        LeaderState leader = leader(List.of(1, 2));
        leader.fetched(at(2, 9), nowMs);
        assertThat(leader.propose(true, nowMs)).isEmpty();

        leader.fetched(at(2, 10), nowMs);

        assertThat(leader.propose(true, nowMs).orElseThrow().isr()).isEqualTo(Map.of(2, 7L));
    }

    @Test
    void aFollowerInSyncNeedsNoCheckUntilItCouldLagOrDisconnects() {
        LeaderState leader = leader(List.of(1, 2));
        leader.fetched(at(2, 10), nowMs);
        assertThat(leader.settledUntilMs(nowMs + 10)).isEqualTo(nowMs + LAG_TIME_MAX_MS);

        leader.disconnected(2, nowMs);

        assertThat(leader.settledUntilMs(nowMs)).isEqualTo(nowMs);
    }

    @Test
    void aFollowerOutsideTheIsrNeedsChecksOnlyWhileItIsConnected() {
        LeaderState leader = leader(List.of(1));
        assertThat(leader.settledUntilMs(nowMs)).isEqualTo(Long.MAX_VALUE);

        fetchAndAppend(leader, 0);
        assertThat(leader.settledUntilMs(nowMs)).isEqualTo(nowMs);

        leader.disconnected(2, nowMs);
        assertThat(leader.settledUntilMs(nowMs + Follower.PATIENCE_MS + 1)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void anUnansweredProposalNeedsChecks() {
        LeaderState leader = leader(List.of(1, 2));
        leader.fetched(at(2, 10), nowMs);

        assertThat(leader.propose(true, nowMs)).isPresent();

        assertThat(leader.settledUntilMs(nowMs)).isEqualTo(nowMs);
    }

    @Test
    void aFollowerThatEndsWithTheLastDeletedRecordNeedNotBeginAgain() {
        LeaderState leader = leader(List.of(1, 2));
        start = end;

        assertThat(leader.fetched(at(2, end), nowMs)).isEmpty();
        assertThatThrownBy(
                        () -> leader.fetched(new FollowerFetch(2, 7, 0, end, 1, end, 0, FollowerFetch.NO_WAIT), nowMs))
                .hasMessageContaining("after epoch 1");
    }

    @Test
    void aDeletionWaitsForTheIsr() {
        LeaderState leader = leader(List.of(1, 2));
        leader.deleted(5);
        assertThat(leader.lowWatermark()).isZero();

        fetchWithStart(leader, 3);
        assertThat(leader.lowWatermark()).isEqualTo(3);

        fetchWithStart(leader, 5);
        assertThat(leader.lowWatermark()).isEqualTo(5);
    }

    @Test
    void aDeletionWaitsForAFollowerOutsideTheIsrOnlyOnceThatIsProposed() {
        LeaderState leader = leader(List.of(1));
        leader.deleted(5);
        fetchWithStart(leader, 0);
        assertThat(leader.lowWatermark()).isEqualTo(5);
        assertThat(leader.propose(false, nowMs)).isEmpty();

        fetchWithStart(leader, 5);
        assertThat(leader.propose(false, nowMs)).isPresent();
        leader.deleted(8);

        assertThat(leader.lowWatermark()).isEqualTo(5);
    }

    @Test
    void aFollowerJoinsTheIsrOnlyWithTheDeletionsOfEarlierLeaders() {
        start = 5;
        LeaderState leader = leader(List.of(1));

        fetchWithStart(leader, 4);
        assertThat(leader.propose(false, nowMs)).isEmpty();

        fetchWithStart(leader, 5);
        assertThat(leader.propose(false, nowMs)).isPresent();
    }

    @Test
    void aSlowFollowerLeavesTheIsrOnlyIfEnoughMembersStay() {
        assertThat(wanted(ofThree(3, 1, 2, 3))).contains(Set.of(1, 2));
        assertThat(wanted(ofThree(3, 1, 2))).isEmpty();
        assertThat(wanted(ofThree(3, 1, 3)))
                .as("the controller may refuse broker 2")
                .contains(Set.of(1, 2, 3));
    }

    @Test
    void aSlowFollowerReturnsWhenItIsNeeded() {
        LeaderState leader = ofThree(3, 1, 2);

        leader.disconnected(2, nowMs);
        nowMs += Follower.PATIENCE_MS + 1;

        assertThat(wanted(leader)).contains(Set.of(1, 3));
    }

    @Test
    void noWriteWaitsForASlowFollowerOutsideTheIsr() {
        LeaderState leader = ofThree(3, 1, 2);
        end++;
        leader.fetched(at(3, end - 1), nowMs);

        leader.fetched(at(2, end), nowMs);

        assertThat(leader.highWatermark().offset()).isEqualTo(end);
    }

    @Test
    void aSlowLeaderHandsOverWithoutWaitingForItsOwnFsync() {
        unsyncedRecords = 3;

        assertThat(wanted(ofThree(1, 1, 2, 3))).contains(Set.of(2, 3));
        assertThat(wanted(ofThree(1, 1, 2))).contains(Set.of(1, 2, 3));
    }

    @Test
    void aSlowLeaderHandsOverWhileRecordsKeepComing() {
        LeaderState leader = ofThree(1, 1, 2, 3);
        end += 5;
        unsyncedRecords = 4;
        leader.fetched(at(2, 13), nowMs);
        assertThat(wanted(leader))
                .as("broker 3 lacks a record that acks=1 has acknowledged")
                .isEmpty();

        leader.fetched(at(3, 11), nowMs);

        assertThat(wanted(leader)).contains(Set.of(2, 3));
    }

    @Test
    void noCopyIsGivenUpIfWritesWouldStillWaitForASlowDisk() {
        for (Set<Integer> slow : List.of(Set.of(1, 2, 3), Set.of(1, 2), Set.of(2, 3))) {
            LeaderState leader = ofThree(1, 1, 2, 3);
            leader.avoid(slow);

            assertThat(wanted(leader)).as("slow: %s", slow).isEmpty();
            assertThat(leader.propose(true, nowMs).orElseThrow().isr())
                    .as("a full disk is worse")
                    .containsOnlyKeys(2, 3);
        }
    }

    @Test
    void aLeaderThatMustHandOverTakesASlowFollowerBack() {
        assertThat(ofThree(3, 1, 2).propose(true, nowMs).orElseThrow().isr()).containsOnlyKeys(1, 2, 3);
    }

    @Test
    void aStallIsAFollowerOrAHighWatermarkThatShouldMoveAndDoesNot() {
        LeaderState leader = ofThree(3, 1, 2);
        StallWatch watch = new StallWatch(new TopicPartition("orders", 0), 1);
        assertThat(leader.awaitedOffsets()).isEmpty();
        end += 2;
        watch.update(leader.awaitedOffsets(), 0);
        leader.fetched(at(2, 11), nowMs);

        assertThat(watch.update(leader.awaitedOffsets(), StallWatch.LIMIT_MS - 1))
                .isFalse();
        assertThat(watch.update(leader.awaitedOffsets(), StallWatch.LIMIT_MS)).isTrue();
        assertThat(watch.stall().orElseThrow()).contains("orders-0", "20 s", "broker 3", "offset 10");
        assertThat(watch.update(leader.awaitedOffsets(), StallWatch.LIMIT_MS + 1))
                .isFalse();

        leader.fetched(at(3, 11), nowMs);
        watch.update(leader.awaitedOffsets(), StallWatch.LIMIT_MS + 2);
        assertThat(watch.stall()).isEmpty();
    }

    /** Both followers have all records, and two replicas are needed. */
    private LeaderState ofThree(int slow, Integer... isr) {
        List<Integer> none = List.of();
        PartitionImage image = new PartitionImage(
                List.of(1, 2, 3), none, none, List.of(isr), none, none, 1, 0, 0, -1, PartitionImage.AS_TOPIC);
        LeaderState leader = new LeaderState(image, 2, log, HighWatermark.NONE, LAG_TIME_MAX_MS, nowMs);
        leader.avoid(Set.of(slow));
        leader.fetched(at(2, end), nowMs);
        leader.fetched(at(3, end), nowMs);
        return leader;
    }

    @Test
    void aFollowerJoinsTheIsrOnlyWithAllRecordsOfEarlierEpochs() {
        LeaderState leader = leader(List.of(1), 2);
        leader.fetched(at(2, 10), nowMs);

        leader.fetched(at(2, 9), nowMs);
        assertThat(wanted(leader)).isEmpty();

        leader.fetched(at(2, 10), nowMs);
        assertThat(wanted(leader)).contains(Set.of(1, 2));
    }

    @Test
    void aFollowerWithMoreRecordsOfTheLastEpochTruncatesOnlyThose() {
        LeaderState leader = leader(List.of(1, 2));

        assertThat(leader.fetched(at(2, 12), nowMs)).contains(new EpochEnd(0, 10));
        assertThat(new FollowerState(image(List.of(1, 2)), log, HighWatermark.NONE).truncate(new EpochEnd(0, 7)))
                .isEqualTo(7);
    }

    @Test
    void aFetchFromAnotherLeaderEpochCommitsNothing() {
        LeaderState leader = leader(List.of(1, 2));

        assertThatThrownBy(() -> leader.fetched(new FollowerFetch(2, 7, 1, 10, 0, 10, 0, FollowerFetch.NO_WAIT), nowMs))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNKNOWN_LEADER_EPOCH));
        assertThat(leader.highWatermark().offset()).isZero();
    }

    @Test
    void aNewLeaderTellsNoEndBeforeItsRecordsAreCommitted() {
        LeaderState leader = leader(List.of(1, 2));
        assertThatThrownBy(leader::latestOffset).hasMessageContaining("does not know yet");

        leader.fetched(at(2, 10), nowMs);

        assertThat(leader.latestOffset()).isEqualTo(10);
    }

    /** The controller may still accept the first proposal. */
    @Test
    void aRefusalDoesNotEndTheWaitForAMemberOfAnUnansweredProposal() {
        LeaderState leader = leader(List.of(1));
        leader.fetched(at(2, 10), nowMs);
        assertThat(wanted(leader)).contains(Set.of(1, 2));
        nowMs += 10 * LAG_TIME_MAX_MS;

        leader.refused(leader.propose(false, nowMs).orElseThrow(), nowMs);
        end++;
        leader.appended(nowMs);

        assertThat(leader.highWatermark().offset()).isEqualTo(10);
    }

    private Optional<Set<Integer>> wanted(LeaderState leader) {
        return leader.propose(false, nowMs).map(proposal -> proposal.isr().keySet());
    }

    private static FollowerFetch at(int replica, long offset) {
        return new FollowerFetch(replica, 7, 0, offset, 0, offset, 0, FollowerFetch.NO_WAIT);
    }

    private void fetchWithStart(LeaderState leader, long startOffset) {
        leader.fetched(new FollowerFetch(2, 7, 0, end, 0, end, startOffset, FollowerFetch.NO_WAIT), nowMs);
    }

    private LeaderState leader(List<Integer> isr) {
        return leader(isr, 1);
    }

    private LeaderState leader(List<Integer> isr, int minInsyncReplicas) {
        return new LeaderState(image(isr), minInsyncReplicas, log, HighWatermark.NONE, LAG_TIME_MAX_MS, nowMs);
    }

    private static PartitionImage image(List<Integer> isr) {
        List<Integer> none = List.of();
        return new PartitionImage(List.of(1, 2), none, none, isr, none, none, 1, 0, 0, -1, PartitionImage.AS_TOPIC);
    }

    private void fetchAndAppend(LeaderState leader, long offset) {
        nowMs += 5;
        leader.fetched(at(2, offset), nowMs);
        end++;
        leader.appended(nowMs);
    }
}
