package io.minikafka.broker.feature.queue.group;

import static io.minikafka.broker.group.GroupHarness.GROUP;
import static io.minikafka.broker.group.GroupHarness.order;
import static io.minikafka.broker.group.GroupHarness.orders;
import static io.minikafka.broker.group.GroupHarness.outcome;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.group.GroupHarness;
import io.minikafka.broker.group.GroupLag;
import io.minikafka.broker.group.LeaderLag;
import io.minikafka.broker.group.TestConnection;
import io.minikafka.broker.group.TestGroupConfig;
import io.minikafka.broker.group.classic.MemberIdentity;
import io.minikafka.broker.group.model.GroupConfig;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.group.model.LiveSettings;
import io.minikafka.broker.group.model.MemberHeartbeat;
import io.minikafka.broker.security.Access;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.api.DeleteOffsets;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.api.ShareGroupHeartbeat;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** The members of share groups, and what the requests of consumer groups get for one. */
final class ShareMembersTest {

    private final LiveSettings live = new LiveSettings() {
        @Override
        public OptionalInt consumerSessionTimeoutMs(String groupId) {
            return groupId.equals(GROUP) ? OptionalInt.of(6_000) : OptionalInt.empty();
        }

        @Override
        public OptionalInt consumerHeartbeatIntervalMs(String groupId) {
            return groupId.equals(GROUP) ? OptionalInt.of(700) : OptionalInt.empty();
        }

        @Override
        public ShareMembership share(String groupId) {
            return new ShareMembership(9_000, 2_000, 2);
        }
    };

    private final GroupHarness harness = new GroupHarness(TestGroupConfig.of(
                    1_000, 60_000, 45_000, 3_000, 0, new GroupConfig.Limits(10, 16, 100_000), GroupHarness.EXPIRY)
            .with(live));

    private ConsumerGroupHeartbeat.Result beat(String memberId, int epoch, String... topics) {
        return beatIn(GROUP, memberId, epoch, topics);
    }

    private ConsumerGroupHeartbeat.Result beatIn(String groupId, String memberId, int epoch, String... topics) {
        ShareHeartbeat heartbeat = ShareHeartbeat.ofJson(
                new ShareGroupHeartbeat.Request(groupId, memberId, epoch, "app", List.of(topics)), "host");
        return outcome(new ShareGroups(harness.coordinator).heartbeat(Access.BROKER, groupId, heartbeat));
    }

    private List<String> members() {
        return harness.described().members.stream()
                .map(member -> member.memberId)
                .toList();
    }

    private static void assertFails(ErrorCode code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    @Test
    void theFirstHeartbeatAssignsAllPartitionsAndOnlyTheGroupIsStored() {
        ConsumerGroupHeartbeat.Result a = beat("a", 0, "orders");
        ConsumerGroupHeartbeat.Result b = beat("b", 0, "orders");

        assertThat(a.assignment).contains(orders(0, 1, 2, 3)).isEqualTo(b.assignment);
        assertThat(a.heartbeatIntervalMs).isEqualTo(2_000);
        assertThat(beat("a", a.memberEpoch).assignment).isEmpty();
        assertThat(harness.described().type).isEqualTo("share");
        assertThat(harness.described().state).isEqualTo("stable");
        assertThat(harness.store.lines())
                .singleElement()
                .asString()
                .startsWith("{\"type\":\"share\",\"group\":\"billing\"}");
    }

    @Test
    void aChangeOfTopicsIsToldUntilTheMemberHasHeardIt() {
        ConsumerGroupHeartbeat.Result first = beat("a", 0, "jobs");
        assertThat(first.assignment).contains(List.of());
        assertThat(first.heartbeatIntervalMs).isEqualTo(500);

        harness.setTopic("jobs", 1);

        assertThat(beat("a", first.memberEpoch).assignment).contains(List.of(new TopicPartition("jobs", 0)));
        ConsumerGroupHeartbeat.Result repeated = beat("a", first.memberEpoch);
        assertThat(repeated.assignment).contains(List.of(new TopicPartition("jobs", 0)));
        assertThat(beat("a", repeated.memberEpoch).assignment).isEmpty();

        harness.recreateTopic("jobs", 1);

        assertThat(beat("a", repeated.memberEpoch).assignment).isPresent();
    }

    @Test
    void aNewCoordinatorAdoptsAMemberThatNamesItsTopics() {
        beat("b", 0, "orders");
        int epoch = beat("a", 0, "orders").memberEpoch;

        harness.restart();

        assertThat(harness.described().type).isEqualTo("share");
        assertThat(members()).isEmpty();
        assertFails(ErrorCode.UNKNOWN_MEMBER_ID, () -> beat("a", epoch));
        ConsumerGroupHeartbeat.Result adopted = beat("a", epoch, "orders");
        assertThat(adopted.assignment).contains(orders(0, 1, 2, 3));
        assertThat(beat("a", adopted.memberEpoch).assignment).isEmpty();
        assertThat(members()).containsExactly("a");
    }

    @Test
    void aSilentMemberIsRemovedButTheGroupNeverExpires() {
        int epoch = beat("a", 0, "orders").memberEpoch;
        beat("b", 0, "orders");

        harness.clock.advanceMs(8_999);
        beat("a", epoch);
        assertThat(members()).containsExactly("a", "b");
        harness.clock.advanceMs(1);
        assertThat(members()).containsExactly("a");
        harness.clock.advanceMs(Duration.ofDays(8).toMillis());

        assertThat(harness.described().state).isEqualTo("empty");
    }

    @Test
    void onlyAnEmptyGroupCanBeDeletedAndThenItsIdIsFree() {
        beat("a", 0, "orders");
        assertThat(harness.delete(GROUP)).contains(ErrorCode.NON_EMPTY_GROUP);

        assertThat(beat("a", -1).memberEpoch).isEqualTo(-1);
        assertThat(harness.delete(GROUP)).isEmpty();
        harness.restart();

        assertThat(harness.described().state).isEqualTo("dead");
        harness.joined("c");
        assertThat(harness.described().type).isEqualTo("consumer");
    }

    @Test
    void badHeartbeatsCreateNoGroup() {
        assertFails(ErrorCode.INVALID_PARAMS, () -> beat("a", 0));
        assertFails(ErrorCode.INVALID_PARAMS, () -> beat("", 0, "orders"));
        assertFails(ErrorCode.INVALID_PARAMS, () -> beat("a", -2, "orders"));
        assertFails(ErrorCode.INVALID_TOPIC_EXCEPTION, () -> beat("a", 0, "a\nb"));
        assertFails(ErrorCode.INVALID_GROUP_ID, () -> beatIn("", "a", 0, "orders"));
        assertFails(ErrorCode.UNKNOWN_MEMBER_ID, () -> beat("a", 3));
        assertThat(beat("a", -1, "orders").memberEpoch).isEqualTo(-1);

        assertThat(harness.store.lines()).isEmpty();
    }

    @Test
    void theFirstMemberHasEpochTwo() {
        assertThat(beat("a", 0, "orders").memberEpoch).isEqualTo(2);
        assertThat(beat("b", 0, "orders").memberEpoch).isEqualTo(3);
    }

    @Test
    void aNewTopicBeginsOneEpochForAllMembers() {
        beat("a", 0, "jobs");
        beat("b", 0, "jobs");

        harness.setTopic("jobs", 1);

        assertThat(List.of(beat("a", 2), beat("b", 3), beat("b", 3))).allSatisfy(answer -> {
            assertThat(answer.memberEpoch).isEqualTo(4);
            assertThat(answer.assignment).contains(List.of(new TopicPartition("jobs", 0)));
        });
        assertThat(beat("b", 4).assignment).isEmpty();
    }

    @Test
    void aDeletedTopicLeavesTheAssignmentAtOnceAndTheNextEpochRepeatsThat() {
        harness.setTopic("jobs", 1);
        int epoch = beat("a", 0, "jobs", "orders").memberEpoch;

        harness.deleteTopic("jobs");

        for (int expected : List.of(epoch, epoch + 1)) {
            ConsumerGroupHeartbeat.Result answer = beat("a", epoch);
            assertThat(answer.memberEpoch).isEqualTo(expected);
            assertThat(answer.assignment).contains(orders(0, 1, 2, 3));
        }
        assertThat(beat("a", epoch + 1).assignment).isEmpty();
    }

    @Test
    void anEpochThatWasNeverGivenIsFenced() {
        int epoch = beat("a", 0, "orders").memberEpoch;

        assertFails(ErrorCode.FENCED_MEMBER_EPOCH, () -> beat("a", epoch + 1));
    }

    @Test
    void aFullGroupRefusesNewMembersOnly() {
        beat("a", 0, "orders");
        beat("b", 0, "orders");

        assertFails(ErrorCode.GROUP_MAX_SIZE_REACHED, () -> beat("c", 0, "orders"));
        beat("b", 0, "orders");
        beat("a", -1);
        beat("c", 0, "orders");
        assertThat(members()).containsExactly("b", "c");
    }

    @Test
    void subscriptionsAndGroupsCountInTheMemoryOfGroups() {
        String[] many = IntStream.range(0, 200).mapToObj(i -> "topic" + i).toArray(String[]::new);
        assertFails(ErrorCode.GROUP_MAX_SIZE_REACHED, () -> beat("a", 0, many));

        assertFails(ErrorCode.GROUP_MAX_SIZE_REACHED, () -> {
            for (int i = 0; i < 100; i++) {
                beatIn("group" + i, "a", 0, "orders");
            }
        });
        beatIn("group0", "a", -1);
        assertThat(harness.delete("group0")).isEmpty();
        beatIn("another", "a", 0, "orders");
    }

    @Test
    void aConsumerGroupCannotBecomeAShareGroupEvenWithoutMembers() {
        harness.commit("", -1, 5, order(0));

        assertFails(ErrorCode.GROUP_ID_NOT_FOUND, () -> beat("a", 0, "orders"));
        assertThat(harness.committed(order(0))).isEqualTo(5);
    }

    @Test
    void aShareGroupRefusesTheRequestsOfConsumers() {
        beat("a", 0, "orders");
        beat("a", -1);
        OffsetCommit.Request commit = new OffsetCommit.Request(
                GROUP, "", -1, List.of(new OffsetCommit.Partition(order(0), Optional.empty(), 1, "")));
        GroupCoordinator groups = harness.coordinator;

        assertFails(ErrorCode.GROUP_ID_NOT_FOUND, () -> harness.joined("c"));
        assertThat(harness.commit(commit)).containsExactly(Optional.of(ErrorCode.GROUP_ID_NOT_FOUND));
        assertFails(
                ErrorCode.GROUP_ID_NOT_FOUND,
                () -> outcome(groups.transactions.commit(
                        Access.BROKER, commit, 7, (short) 0, groups.transactions.guard(7), Optional.empty())));
        assertFails(
                ErrorCode.GROUP_ID_NOT_FOUND,
                () -> outcome(groups.deleteOffsets(Access.BROKER, new DeleteOffsets.Request(GROUP, false, orders(0)))));
        assertThat(harness.committed(order(0))).isEqualTo(-1);
        GroupLag lag = new GroupLag(
                groups, (partition, offset) -> OptionalLong.empty(), () -> 0, Runnable::run, LeaderLag.NONE);
        assertThat(outcome(lag.observe())).isEmpty();
        assertThat(outcome(groups.idsOf(GroupType.SHARE))).containsExactly(GROUP);
    }

    @Test
    void aConsumerGroupThatAnOlderVersionHasGivenTheSameIdKeepsItsOffsets() {
        harness.commit("", -1, 5, order(0));
        harness.put("{\"type\":\"share\",\"group\":\"billing\"}", "{\"createdMs\":1}");

        harness.restart();

        assertThat(harness.committed(order(0))).isEqualTo(5);
    }

    @Test
    void aConsumerGroupObeysItsOwnSessionTimeoutAndHeartbeatInterval() {
        MemberHeartbeat join = MemberHeartbeat.ofKafka(
                new MemberIdentity("a", Optional.empty(), "app", "host"),
                0,
                new MemberHeartbeat.Subscription(
                        Optional.of(List.of("orders")),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(300_000),
                        Optional.empty()),
                Optional.of(Set.of()));

        assertThat(outcome(harness.coordinator.heartbeat(GROUP, join, new TestConnection())).heartbeatIntervalMs)
                .isEqualTo(700);
        harness.clock.advanceMs(5_999);
        assertThat(members()).containsExactly("a");
        harness.clock.advanceMs(1);
        assertThat(members()).isEmpty();
    }
}
