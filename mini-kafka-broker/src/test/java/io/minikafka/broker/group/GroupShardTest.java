package io.minikafka.broker.group;

import static io.minikafka.broker.group.GroupHarness.GROUP;
import static io.minikafka.broker.group.GroupHarness.order;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.coordinator.CoordinatorClock;
import io.minikafka.broker.coordinator.CoordinatorRuntime;
import io.minikafka.broker.coordinator.MemoryTopic;
import io.minikafka.broker.coordinator.ShardLog;
import io.minikafka.broker.group.classic.MemberIdentity;
import io.minikafka.broker.group.members.Members;
import io.minikafka.broker.group.model.GroupState;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.broker.group.model.MemberHeartbeat;
import io.minikafka.broker.group.store.GroupContext;
import io.minikafka.broker.group.store.GroupMemory;
import io.minikafka.common.api.Fetch;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Groups whose partition comes and goes while the broker runs. */
final class GroupShardTest {
    private static final int PARTITION = CoordinatorRuntime.partitionOf(GROUP, MemoryTopic.PARTITIONS);

    private final GroupHarness harness = new GroupHarness();
    private final GroupMemory memory = new GroupMemory(20_000); // for a few times what the group takes
    private GroupTopics topics = harness.topics();
    private final CoordinatorRuntime<GroupShard> runtime =
            new CoordinatorRuntime<>("group coordinator", harness.store, this::shard, ImmediateEventExecutor.INSTANCE);

    private GroupShard shard(ShardLog log) {
        GroupContext context = new GroupContext(
                harness.config,
                log,
                partition -> new Fetch.Offsets(100, 100, 0),
                new CoordinatorClock(harness.clock, harness.clock, ImmediateEventExecutor.INSTANCE),
                ImmediateEventExecutor.INSTANCE,
                memory,
                () -> "made-up",
                0);
        return new GroupShard(context, List.of(), () -> topics, new IdleGroups(() -> topics, LeaderLag.NONE));
    }

    private Group group() {
        return runtime.shard(GROUP).find(GROUP).orElseThrow();
    }

    @Test
    void aGroupIsTheSameHoweverOftenItIsLoadedAndLeavesNothingBehind() {
        harness.joined("a").beat();
        harness.commit("a", 1, 42, order(3));
        harness.coordinator.close().join();
        assertThat(harness.clock.timerCount()).isZero();
        int appends = harness.store.appends();

        for (int epoch = 0; epoch < 10; epoch++) {
            runtime.load(PARTITION, epoch).join();

            assertThat(group().members().owners()).hasSize(4).containsEntry(order(3), "a");
            assertThat(group().offsets().of(order(3)).orElseThrow().offset()).isEqualTo(42);

            runtime.unload(PARTITION).join();
            assertThat(harness.clock.timerCount()).isZero();
        }

        harness.clock.advanceMs(60_000);
        assertThat(harness.store.appends()).isEqualTo(appends);
    }

    @Test
    void aGroupLearnsOfChangedTopicsInItsStepOrWithItsNextRequest() {
        harness.joined("a").beat();
        runtime.load(PARTITION, 0).join();
        GroupShard shard = runtime.shard(GROUP);
        Members members = group().members();
        harness.deleteTopic("orders");
        topics = harness.topics();

        shard.topicsChanged();
        GroupState untold = members.state();
        Group asked = group();

        assertThat(untold).isEqualTo(GroupState.STABLE);
        assertThat(asked.members().state()).isEqualTo(GroupState.RECONCILING);
        assertThat(shard.hasOutdated()).isFalse();
    }

    @Test
    void aTopicThatIsCreatedWhileTheGroupIsLoadedHasAnOwnerToo() {
        MemberHeartbeat.Subscription all = new MemberHeartbeat.Subscription(
                Optional.empty(), Optional.of("order.*"), Optional.empty(), Optional.empty(), Optional.empty());
        MemberIdentity member = new MemberIdentity("a", Optional.empty(), "app", "host");
        harness.coordinator
                .heartbeat(GROUP, MemberHeartbeat.ofKafka(member, 0, all, Optional.of(Set.of())), new TestConnection())
                .join();
        ShardLog log = harness.store.log(PARTITION, 0);
        GroupShard shard = shard(log);
        assertThat(log.replay(shard::replay)).as("more to read").isFalse();

        harness.setTopicWhileDown("orders-eu", 1);
        topics = harness.topics();
        shard.loaded();

        Group group = shard.find(GROUP).orElseThrow();
        assertThat(group.members().subscribedTopics()).containsExactlyInAnyOrder("orders", "orders-eu");
    }
}
