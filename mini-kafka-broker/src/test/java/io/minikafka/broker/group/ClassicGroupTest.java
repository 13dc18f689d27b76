package io.minikafka.broker.group;

import static io.minikafka.broker.group.GroupHarness.GROUP;
import static io.minikafka.broker.group.GroupHarness.order;
import static io.minikafka.broker.group.GroupHarness.orders;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.group.classic.Bytes;
import io.minikafka.broker.group.classic.JoinGroup.ClientSupport;
import io.minikafka.broker.group.classic.JoinedGroup;
import io.minikafka.broker.security.Access;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DeleteGroups;
import io.minikafka.common.api.DeleteOffsets;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Members of the classic protocol: joining, assigning, heartbeats, commits. */
final class ClassicGroupTest extends ClassicTestBase {
    @Test
    void theFirstMemberHasItsPartitionsAfterTheInitialDelay() {
        ClassicTestMember member = member();

        member.join();
        harness.clock.advanceMs(99);
        assertThat(member.joining).isNotDone();
        harness.clock.advanceMs(1);
        JoinedGroup joined = member.joined();
        member.sync(Map.of(member.id, orders(0, 1, 2, 3)));

        assertThat(joined.generation()).isEqualTo(1);
        assertThat(joined.leader()).isEqualTo(member.id).startsWith("app-");
        assertThat(joined.protocol()).isEqualTo("range");
        assertThat(joined.members())
                .containsExactly(new JoinedGroup.Member(
                        member.id, Optional.empty(), ClassicTestMember.subscription(List.of("orders"))));
        assertThat(member.synced()).isEqualTo(ClassicTestMember.assignment(orders(0, 1, 2, 3)));
        assertThat(harness.owners()).containsOnlyKeys(orders(0, 1, 2, 3));
    }

    @Test
    void theHistoryHasTheReasonOfAClientUnlessItTellsNothing() {
        ClassicTestMember first = member();
        first.reason = "need to re-join with the given member-id: app-1";
        stable(first);
        ClassicTestMember second = member();
        second.reason = "a new machine";
        second.join();
        first.join();
        harness.clock.advanceMs(100);
        first.joined();
        second.joined();
        assign(first, second);

        assertThat(harness.described().rebalances)
                .extracting(rebalance -> rebalance.detail)
                .contains(first.id + " joined")
                .anyMatch(detail -> detail.contains(" joined: a new machine"));
    }

    @Test
    void membersThatStartTogetherGetOneRebalance() {
        List<ClassicTestMember> members = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            members.add(member().join());
            harness.clock.advanceMs(60);
        }
        assertThat(members).noneMatch(member -> member.joining.isDone());

        harness.clock.advanceMs(40);

        assertThat(members).allMatch(member -> member.joined().generation() == 1);
        assertThat(members.get(0).joined().members()).hasSize(5);
        assertThat(members.get(1).joined().members()).isEmpty();
    }

    @Test
    void theJoinPhaseWaitsForAMemberThatHasBeenGivenAnId() {
        ClassicTestMember first = member().join();
        ClassicTestMember second = member();
        second.sendJoin();
        assertThat(second.joining.join().isMemberIdRequired()).isTrue();

        harness.clock.advanceMs(1_000);
        assertThat(first.joining).isNotDone();
        second.id = second.joining.join().memberId();
        second.sendJoin();
        harness.clock.advanceMs(100);

        assertThat(first.joined().members()).hasSize(2);
    }

    @Test
    void aSecondMemberMakesTheFirstJoinAgain() {
        ClassicTestMember first = member();
        ClassicTestMember second = member();
        stable(first);

        second.join();
        assertThat(second.joining).isNotDone();
        assertRefused(ErrorCode.REBALANCE_IN_PROGRESS, first::heartbeat);
        first.join();

        assertThat(first.joined().members()).hasSize(2);
        assertThat(second.joined().leader()).isEqualTo(first.id);
        assign(first, second);
        assertThat(harness.owners())
                .containsEntry(order(0), first.id)
                .containsEntry(order(3), second.id)
                .hasSize(4);
        first.heartbeat();
        second.heartbeat();
    }

    @Test
    void aHeartbeatMayWaitForTheNextRebalance() {
        ClassicTestMember first = member();
        stable(first);
        CompletableFuture<Void> waiting = harness.coordinator.classicHeartbeat(Access.BROKER, first.sender(), 2_500);
        assertThat(waiting).isNotDone();

        member().join();

        assertRefused(ErrorCode.REBALANCE_IN_PROGRESS, () -> GroupHarness.outcome(waiting));
    }

    @Test
    void aHeartbeatWaitsForItsTimeOrTheNextOneOnly() {
        ClassicTestMember first = member();
        stable(first);
        CompletableFuture<Void> one = harness.coordinator.classicHeartbeat(Access.BROKER, first.sender(), 2_500);
        CompletableFuture<Void> two = harness.coordinator.classicHeartbeat(Access.BROKER, first.sender(), 2_500);
        assertThat(one).isCompleted();
        assertThat(two).isNotDone();

        harness.clock.advanceMs(2_500);

        assertThat(two).isCompleted();
    }

    /** Two members of a cooperative group, of which the first has to hand over partitions to the second. */
    private void cooperativeHandover(ClassicTestMember first, ClassicTestMember second) {
        stable(first);
        second.join();
        first.owned = orders(0, 1, 2, 3);
        first.join().joined();
        second.joined();
        second.sync();
        first.sync(Map.of(first.id, orders(0, 1)));
        assertThat(first.synced()).isEqualTo(ClassicTestMember.assignment(orders(0, 1)));
    }

    /** A member that misses its assignment keeps the older generation, and older assignors then ignore what it owns. */
    @Test
    void eachMemberOfACooperativeGroupGetsItsAssignmentInBothRebalances() {
        ClassicTestMember first = member();
        ClassicTestMember second = member();
        cooperativeHandover(first, second);
        assertThat(second.syncing).isDone();
        assertThat(second.synced()).isEqualTo(Bytes.EMPTY);

        first.owned = orders(0, 1);
        first.join();

        second.join().joined();
        first.joined();
        first.sync(Map.of(first.id, orders(0, 1), second.id, orders(2, 3)));
        assertThat(second.sync().synced()).isEqualTo(ClassicTestMember.assignment(orders(2, 3)));
    }

    @Test
    void aCoordinatorThatIsClosedInTheMeantimeWritesNothingMore() {
        cooperativeHandover(member(), member());
        int appends = harness.store.appends();

        harness.coordinator.close().join();
        harness.clock.advanceMs(60_000);

        assertThat(harness.store.appends()).isEqualTo(appends);
        assertThat(harness.clock.timerCount()).isZero();
    }

    @Test
    void aMemberThatDoesNotJoinAgainInTimeIsRemoved() {
        ClassicTestMember first = member();
        first.rebalanceTimeoutMs = 5_000;
        ClassicTestMember second = member();
        second.rebalanceTimeoutMs = 3_000;
        stable(first);

        second.join();
        harness.clock.advanceMs(4_999);
        assertThat(second.joining).isNotDone();
        harness.clock.advanceMs(1);

        assertThat(second.joined().leader()).isEqualTo(second.id);
        assertThat(second.joined().members()).hasSize(1);
        assertRefused(ErrorCode.UNKNOWN_MEMBER_ID, first::heartbeat);
    }

    @Test
    void aMemberWithoutHeartbeatsIsRemovedAndTheOthersRebalance() {
        ClassicTestMember first = member();
        ClassicTestMember second = member();
        stable(first, second);
        harness.clock.advanceMs(6_000);
        second.heartbeat();

        harness.clock.advanceMs(4_000);

        assertRefused(ErrorCode.REBALANCE_IN_PROGRESS, second::heartbeat);
        assertThat(second.join().joined().members()).hasSize(1);
        second.sync(Map.of(second.id, orders(0, 1, 2, 3)));
        assertThat(harness.described().rebalances.get(1).cause).isEqualTo("session timeout");
    }

    @Test
    void aLeaderThatNeverAssignsIsReplaced() {
        ClassicTestMember first = member();
        ClassicTestMember second = member();
        first.rebalanceTimeoutMs = 5_000;
        second.rebalanceTimeoutMs = 5_000;
        first.join();
        second.join();
        harness.clock.advanceMs(100);
        first.joined();
        second.joined();
        second.sync();

        harness.clock.advanceMs(2_500);
        first.heartbeat();
        harness.clock.advanceMs(2_500);

        assertRefused(ErrorCode.REBALANCE_IN_PROGRESS, second::synced);
        assertThat(second.join().joined().leader()).isEqualTo(second.id);
    }

    @Test
    void theProtocolThatAllSupportAndMostPreferIsChosen() {
        ClassicTestMember first = member();
        ClassicTestMember second = member();
        ClassicTestMember third = member();
        first.assignors = List.of("sticky", "range", "roundrobin");
        second.assignors = List.of("roundrobin", "range");
        third.assignors = List.of("range", "roundrobin");

        stable(first, second, third);

        assertThat(third.joined().protocol()).isEqualTo("range");
        ClassicTestMember foreign = member();
        foreign.assignors = List.of("sticky");
        assertRefused(
                ErrorCode.INCONSISTENT_GROUP_PROTOCOL, () -> foreign.join().joined());
        foreign.assignors = List.of("range");
        foreign.protocolType = "connect";
        assertRefused(
                ErrorCode.INCONSISTENT_GROUP_PROTOCOL, () -> foreign.join().joined());
    }

    @Test
    void aMemberSupportsAtMostTwentyAssignors() {
        ClassicTestMember member = member();
        member.assignors = IntStream.range(0, 21).mapToObj(i -> "assignor-" + i).toList();

        assertRefused(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, () -> member.join().joined());
    }

    @Test
    void anOldClientJoinsAtOnce() {
        ClassicTestMember old = member();
        old.support = ClientSupport.BASIC;

        old.sendJoin();
        assertThat(old.joining).isNotDone();
        harness.clock.advanceMs(100);

        assertThat(old.joined().members()).hasSize(1);
    }

    @Test
    void aFollowerThatRepeatsItsJoinGetsTheSameAnswerAndALeaderBeginsARebalance() {
        ClassicTestMember leader = member();
        ClassicTestMember follower = member();
        stable(leader, follower);

        assertThat(follower.join().joined().generation()).isEqualTo(1);
        leader.join();

        assertThat(leader.joining).isNotDone();
        assertThat(follower.join().joined().generation()).isEqualTo(2);
        assertThat(leader.joined().members()).hasSize(2);
    }

    @Test
    void otherTopicsBeginARebalance() {
        ClassicTestMember leader = member();
        ClassicTestMember follower = member();
        stable(leader, follower);
        follower.topics = List.of("orders", "refunds");

        follower.join();

        assertRefused(ErrorCode.REBALANCE_IN_PROGRESS, leader::heartbeat);
    }

    @Test
    void onlyMembersOfTheGenerationCommit() {
        ClassicTestMember first = member();
        ClassicTestMember second = member();
        stable(first);
        assertThat(first.commit(7, order(0))).isEmpty();

        second.join();
        assertThat(first.commit(8, order(0))).as("before it joins again").isEmpty();
        first.join();
        assertThat(first.commit(9, order(0))).contains(ErrorCode.ILLEGAL_GENERATION);
        first.joined();
        assertThat(first.commit(9, order(0))).contains(ErrorCode.REBALANCE_IN_PROGRESS);
        assertThat(harness.commit("", -1, 9, order(0))).containsExactly(Optional.of(ErrorCode.UNKNOWN_MEMBER_ID));
        assertThat(harness.commit("nobody", 2, 9, order(0))).containsExactly(Optional.of(ErrorCode.UNKNOWN_MEMBER_ID));

        assertThat(harness.committed(order(0))).isEqualTo(8);
    }

    @Test
    void anEmptyGroupTakesTheKindOfTheNextMember() {
        TestMember consumer = harness.joined("a");
        harness.commit("a", consumer.epoch, 42, order(0));
        ClassicTestMember classic = member();
        classic.assignors = List.of("stream");
        assertRefused(
                ErrorCode.INCONSISTENT_GROUP_PROTOCOL, () -> classic.join().joined());
        consumer.leave();

        stable(classic);
        assertThat(harness.committed(order(0))).isEqualTo(42);
        assertThat(classic.generation).isGreaterThan(1);
        assertRefused(ErrorCode.GROUP_ID_NOT_FOUND, () -> harness.joined("b"));
        classic.leave();
        harness.joined("b");

        harness.restart();
        assertThat(harness.described().type).isEqualTo("consumer");
        assertThat(harness.described().members).hasSize(1);
        assertThat(harness.committed(order(0))).isEqualTo(42);
    }

    @Test
    void afterARestartMembersContinueInTheSameGeneration() {
        ClassicTestMember leader = member();
        ClassicTestMember follower = staticMember("b");
        stable(leader, follower);
        leader.commit(7, order(0));

        harness.restart();

        leader.heartbeat();
        follower.heartbeat();
        assertThat(follower.sync().synced()).isEqualTo(ClassicTestMember.assignment(orders(2, 3)));
        assertThat(leader.commit(8, order(0))).isEmpty();
        assertThat(harness.described().state).isEqualTo("stable");
        harness.clock.advanceMs(10_000);
        assertThat(harness.described().members).isEmpty();
        harness.restart();
        assertThat(harness.described().state).isEqualTo("empty");
        assertThat(harness.described().type).isEqualTo("classic");
    }

    @Test
    void anAssignmentThatCannotBeWrittenIsNotSent() {
        ClassicTestMember leader = member().join();
        ClassicTestMember follower = member().join();
        harness.clock.advanceMs(100);
        leader.joined();
        follower.joined();
        harness.store.fail(true);
        follower.sync();

        assertRefused(
                ErrorCode.KAFKA_STORAGE_ERROR,
                () -> leader.sync(Map.of(follower.id, orders(0))).synced());
        assertThat(follower.syncing).isNotDone();
        harness.store.fail(false);
        assertThat(leader.join().joined().generation()).isEqualTo(1);
        leader.sync(Map.of(follower.id, orders(0)));

        assertThat(follower.synced()).isEqualTo(ClassicTestMember.assignment(orders(0)));
    }

    @Test
    void aCompletedRebalanceIsOneRecordThatAPersonCanRead() {
        ClassicTestMember member = member();
        member.join();
        harness.clock.advanceMs(100);
        member.joined();
        member.syncing = harness.coordinator.syncGroup(
                Access.BROKER,
                new io.minikafka.broker.group.classic.SyncGroup(
                        member.sender(), Optional.empty(), Optional.empty(), Map.of(member.id, Bytes.of(new byte[] {-1
                        }))));

        assertThat(harness.store.lines().get(1))
                .isEqualTo("{\"type\":\"classic\",\"group\":\"billing\"} = "
                        + "{\"generation\":1,\"protocolType\":\"consumer\",\"protocol\":\"range\",\"leader\":\""
                        + member.id + "\",\"members\":[{\"memberId\":\"" + member.id
                        + "\",\"instanceId\":null,\"clientId\":\"app\",\"host\":\"10.0.0.1\",\"sessionTimeoutMs\":10000,"
                        + "\"rebalanceTimeoutMs\":60000,\"protocols\":[{\"name\":\"range\",\"metadata\":{\"base64\":"
                        + "\"AAEAAAABAAZvcmRlcnP/////AAAAAA==\"}}],\"assignment\":{\"base64\":\"/w==\"}}]}");
    }

    @Test
    void aGroupOfWhichNothingIsLeftIsForgotten() {
        int timers = harness.clock.timerCount();
        ClassicTestMember member = member();
        member.sendJoin();
        member.id = member.joining.join().memberId();

        assertThat(member.leave()).isEmpty();

        assertThat(harness.coordinator.list(Access.BROKER).join().groups).isEmpty();
        assertThat(harness.clock.timerCount()).isEqualTo(timers);
    }

    @Test
    void aGroupWhoseOnlyMemberLeavesDuringTheFirstRebalanceIsEmptyAndCanBeDeleted() {
        int timers = harness.clock.timerCount();
        ClassicTestMember member = member().join();

        assertThat(member.leave()).isEmpty();

        assertRefused(ErrorCode.UNKNOWN_MEMBER_ID, member::joined);
        assertThat(harness.clock.timerCount()).isEqualTo(timers);
        harness.restart();
        assertThat(harness.described().state).isEqualTo("empty");
        assertThat(harness.described().type).isEqualTo("classic");
        var deleted = harness.coordinator.delete(Access.BROKER, new DeleteGroups.Request(List.of(GROUP)));
        assertThat(deleted.join().groups.get(0).error).isEmpty();
    }

    @Test
    void offsetsOfATopicThatNobodySubscribesToCanBeDeleted() {
        harness.setTopic("refunds", 1);
        TopicPartition refund = new TopicPartition("refunds", 0);
        harness.commit("", -1, 5, order(0), refund);
        stable(member());

        var results = harness.coordinator
                .deleteOffsets(Access.BROKER, new DeleteOffsets.Request(GROUP, false, List.of(order(0), refund)))
                .join()
                .partitions;

        assertThat(results.get(0).error.get().code).isEqualTo(ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC);
        assertThat(results.get(1).error).isEmpty();
        assertThat(harness.committed(order(0))).isEqualTo(5);
        assertThat(harness.committed(refund)).isEqualTo(-1);
    }

    @Test
    void aMemberWhoseSubscriptionIsUnreadableMayReadAnyTopic() {
        harness.setTopic("refunds", 1);
        TopicPartition refund = new TopicPartition("refunds", 0);
        harness.commit("", -1, 5, refund);
        ClassicTestMember unreadable = member();
        unreadable.metadata = Optional.of(Bytes.EMPTY);
        stable(member(), unreadable);

        var results = harness.coordinator
                .deleteOffsets(Access.BROKER, new DeleteOffsets.Request(GROUP, false, List.of(refund)))
                .join()
                .partitions;

        assertThat(results.get(0).error.map(error -> error.code)).contains(ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC);
        assertThat(harness.committed(refund)).isEqualTo(5);
    }
}
