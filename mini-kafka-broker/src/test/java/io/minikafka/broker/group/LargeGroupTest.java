package io.minikafka.broker.group;

import static io.minikafka.broker.group.GroupHarness.GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.feature.queue.group.ShareGroups;
import io.minikafka.broker.feature.queue.group.ShareHeartbeat;
import io.minikafka.broker.group.classic.MemberIdentity;
import io.minikafka.broker.group.model.MemberHeartbeat;
import io.minikafka.broker.security.Access;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.api.ShareGroupHeartbeat;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LargeGroupTest extends StreamsTestBase {
    private static final List<String> ORDERS = List.of("orders");

    private List<TestMember> joinedMembers(int count) {
        harness.setTopic("orders", count);
        return new ArrayList<>(
                IntStream.range(0, count).mapToObj(i -> harness.joined("m" + i)).toList());
    }

    private static void beatAll(List<TestMember> members) {
        for (int round = 0; round < 3; round++) {
            members.forEach(TestMember::beat);
        }
    }

    private ConsumerGroupHeartbeat.Result kafkaHeartbeat(String id, int epoch, List<String> topics) {
        var subscription = new MemberHeartbeat.Subscription(
                Optional.of(topics), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
        MemberIdentity identity = new MemberIdentity(id, Optional.empty(), "app", "host");
        return GroupHarness.outcome(harness.coordinator.heartbeat(
                GROUP, MemberHeartbeat.ofKafka(identity, epoch, subscription, Optional.empty()), new TestConnection()));
    }

    @Test
    void joinsBeyondASmallGroupShareOneAssignmentOfWhichTheOwnersAreNotified() {
        List<TestMember> members = joinedMembers(64);
        beatAll(members);
        assertThat(new HashSet<>(harness.owners().values())).hasSize(32);
        assertThat(harness.described().state).isEqualTo("reconciling");
        members.forEach(member -> member.connection.notified.clear());

        harness.clock.advanceMs(500);

        assertThat(members.subList(0, 32)).allMatch(member -> member.connection.notified.size() == 1);
        beatAll(members);
        assertThat(members).allMatch(member -> member.owned.size() == 1);
        assertThat(harness.described().state).isEqualTo("stable");
    }

    @Test
    void theFirstLeaveAfterAQuietTimeIsAssignedAtOnceAndARestartForgetsNoLaterOne() {
        List<TestMember> members = joinedMembers(40);
        harness.clock.advanceMs(1_000);
        beatAll(members);

        members.remove(0).leave();
        beatAll(members);
        assertThat(harness.owners()).hasSize(40);
        members.remove(0).leave();
        beatAll(members);
        assertThat(harness.owners()).hasSizeLessThan(40);

        harness.restart();
        beatAll(members);
        assertThat(harness.owners()).hasSize(40);
    }

    @Test
    void aPostponedAssignmentGivesNobodyATopicThatItHasUnsubscribedFrom() {
        List<TestMember> members = joinedMembers(40);

        members.get(1).topics = List.of("counts");
        beatAll(members);

        assertThat(members.get(1).assigned).isEmpty();
    }

    @Test
    void onlyMembersThatWaitForAKilledOneAskMoreOftenAndNotForLong() {
        kafkaHeartbeat("killed", 0, ORDERS);
        int waiting = kafkaHeartbeat("a", 0, ORDERS).memberEpoch;
        int idle = 0;
        for (int i = 0; i < 300; i++) {
            idle = kafkaHeartbeat("m" + i, 0, ORDERS).memberEpoch;
        }
        assertThat(kafkaHeartbeat("a", waiting, ORDERS).heartbeatIntervalMs)
                .as("274 members wait")
                .isEqualTo(3_000);

        harness.clock.advanceMs(3_000);
        assertThat(kafkaHeartbeat("a", waiting, ORDERS).heartbeatIntervalMs).isEqualTo(100);
        assertThat(kafkaHeartbeat("m299", idle, ORDERS).heartbeatIntervalMs).isEqualTo(3_000);

        harness.clock.advanceMs(7_000);
        assertThat(kafkaHeartbeat("a", waiting, ORDERS).heartbeatIntervalMs).isEqualTo(3_000);
        assertThat(harness.described().state).isEqualTo("reconciling");
    }

    @Test
    void equalSubscriptionsAreKeptOnceAlsoAfterARestart() {
        List<String> shared = names("shared");
        for (int i = 0; i < 40; i++) {
            kafkaHeartbeat("m" + i, 0, shared);
        }
        harness.restart();

        kafkaHeartbeat("last", 0, shared);

        assertThat(harness.described().members).hasSize(41);
        assertThatThrownBy(() -> IntStream.range(0, 40).forEach(i -> kafkaHeartbeat("own" + i, 0, names("own" + i))))
                .hasMessageContaining("a quarter of group.memory.max.bytes");
    }

    @Test
    void aLargeShareGroupKeepsEqualSubscriptionsOnceAndSpreadsItsHeartbeats() {
        List<String> missing = names("shared").subList(0, 1_000);
        int intervalMs = 0;

        for (int i = 0; i < 100; i++) {
            ShareHeartbeat join =
                    ShareHeartbeat.ofJson(new ShareGroupHeartbeat.Request(GROUP, "m" + i, 0, "app", missing), "host");
            intervalMs = GroupHarness.outcome(
                            new ShareGroups(harness.coordinator).heartbeat(Access.BROKER, GROUP, join))
                    .heartbeatIntervalMs;
        }

        assertThat(intervalMs).isEqualTo(5_000);
    }

    private static List<String> names(String prefix) {
        return IntStream.range(0, 4_000).mapToObj(i -> prefix + "-topic-" + i).toList();
    }

    @Test
    void aLargeStreamsGroupSharesAssignmentsAndSpreadsItsHeartbeats() {
        TestStreamThread[] threads =
                IntStream.range(0, 80).mapToObj(i -> joined(i + "t")).toArray(TestStreamThread[]::new);
        assertThat(threads[79].last.intervalMs()).isGreaterThan(2_000);

        harness.clock.advanceMs(500);
        settle(threads);

        assertThat(harness.owners()).hasSize(4);
        assertThat(threads[0].last.intervalMs()).isEqualTo(5_000);
    }
}
