package io.minikafka.broker.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.group.classic.MemberIdentity;
import io.minikafka.broker.group.model.MemberHeartbeat;
import io.minikafka.broker.security.Access;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.api.ListGroups;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** Topics change, and the groups get no request. */
final class OutdatedGroupsTest {
    private final GroupHarness harness = new GroupHarness();

    private void join(String groupId, String topic) {
        MemberHeartbeat.Subscription subscription = new MemberHeartbeat.Subscription(
                Optional.of(List.of(topic)), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
        MemberIdentity member = new MemberIdentity("a", Optional.empty(), "app", "host");
        harness.coordinator
                .heartbeat(
                        groupId,
                        MemberHeartbeat.ofKafka(member, 0, subscription, Optional.of(Set.of())),
                        new TestConnection())
                .join();
    }

    @Test
    void allGroupsAreToldAlthoughEachNeedsAStepOfItsOwn() {
        harness.setTopic("wide", 1000);
        for (int i = 0; i < 5; i++) {
            join("group-" + i, "wide");
        }

        harness.deleteTopic("wide");

        ListGroups.Result listed = harness.coordinator.list(Access.BROKER).join();
        assertThat(listed.groups).hasSize(5).allMatch(group -> group.state.equals("reconciling"));
    }

    @Test
    void aRegularExpressionGetsANewTopicOnceThatCanBeWritten() {
        MemberHeartbeat.Subscription all = new MemberHeartbeat.Subscription(
                Optional.of(List.of()), Optional.of(".*"), Optional.empty(), Optional.empty(), Optional.empty());
        MemberIdentity member = new MemberIdentity("a", Optional.empty(), "app", "host");
        IntFunction<ConsumerGroupHeartbeat.Result> beat = epoch -> harness.coordinator
                .heartbeat(
                        GroupHarness.GROUP,
                        MemberHeartbeat.ofKafka(member, epoch, all, Optional.of(Set.of())),
                        new TestConnection())
                .join();
        int epoch = beat.apply(0).memberEpoch;
        harness.store.fail(true);
        harness.setTopic("bills", 1);

        harness.store.fail(false);
        assertThat(beat.apply(epoch).memberEpoch).isGreaterThan(epoch);

        assertThat(harness.owners()).containsKey(new TopicPartition("bills", 0));
    }

    @Test
    void aGroupThatCannotWriteItsNewAssignmentStillAnswers() {
        join(GroupHarness.GROUP, "orders");
        harness.store.fail(true);

        harness.setTopic("orders", 8);

        assertThat(harness.described().members).hasSize(1);
    }
}
