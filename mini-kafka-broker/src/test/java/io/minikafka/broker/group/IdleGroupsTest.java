package io.minikafka.broker.group;

import static io.minikafka.broker.group.ChargedGroups.newId;
import static io.minikafka.broker.group.GroupHarness.GROUP;
import static io.minikafka.broker.group.GroupHarness.order;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.group.store.GroupMemory;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.Authorizer;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.OffsetCommit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What groups without members cost, and in which order things give way when the memory for groups is short. */
final class IdleGroupsTest {
    private static final long LIMIT = 200_000;

    /** What a JVM with {@code -Xmx256m} and the serial collector reports as its heap. */
    private static final long DEFAULT_HEAP = 259_522_560;

    private final ChargedGroups groups = new ChargedGroups(LIMIT);
    private final GroupHarness harness = groups.harness();

    private long charge() {
        return harness.coordinator.memory().chargedBytes();
    }

    private static List<String> ids(GroupHarness of) {
        return of.coordinator.list(Access.BROKER).join().groups.stream()
                .map(group -> group.groupId)
                .toList();
    }

    @Test
    void aHundredThousandIdleGroupsFitTheDefaultHeap() {
        groups.commit(newId(), 1, "");

        assertThat(100_000 * charge()).isLessThan(new GroupMemory(DEFAULT_HEAP / 4).refusalBytes());
    }

    @Test
    void anIdleStreamsGroupTakesLessThanAKilobyte() {
        groups.abandonedStreams(newId());

        assertThat(harness.coordinator.memory().groupsWithoutOffsets.bytes()).isBetween(400L, 1_000L);
    }

    @Test
    void shareGroupsWithoutPositionsGiveWayAndOthersStay() {
        groups.startOffsets("begun");
        groups.share("with-member", 0);

        IntStream.range(0, 1_000).forEach(i -> groups.abandonedShare(newId()));

        assertThat(ids(harness)).contains("begun", "with-member").hasSizeBetween(200, 300);
        harness.restart();
        assertThat(ids(harness)).contains("begun").hasSizeLessThan(300);
    }

    @Test
    void shareGroupsWithMembersAreListedFirstAndThenThoseWithTheLatestWrites() {
        groups.abandonedShare("a");
        groups.startOffsets("b");
        harness.clock.advanceMs(1);
        groups.startOffsets("c");
        groups.share("d", 0);

        assertThat(harness.coordinator.idsOf(GroupType.SHARE).join()).containsExactly("d", "c", "b", "a");
    }

    @Test
    void aGroupWhoseSessionsHaveExpiredCostsAsMuchAsOneWhoseMembersHaveLeft() {
        groups.commit("consumer", 1, "");
        groups.commit("classic", 1, "");
        long idle = harness.coordinator.memory().keptBytes();
        groups.consumer("consumer");
        groups.classic("classic");
        ClassicTestMember undecided = new ClassicTestMember(harness);
        undecided.sendJoin();

        harness.clock.advanceMs(10_000);

        assertThat(harness.coordinator.memory().keptBytes()).isEqualTo(idle);
        assertThat(ids(harness)).containsExactly("classic", "consumer");
    }

    @Test
    void historyGivesWayFirstThenGroupsWithoutOffsetsAndThenNewGroupsAreRefused() {
        groups.consumer("a").leave();
        groups.classic("b").leave();
        groups.abandonedStreams("c");
        groups.consumer(GROUP).leave();
        groups.commit(GROUP, 1, "");
        List<String> accepted = new ArrayList<>(List.of(GROUP));

        for (String id = newId(); groups.tryCommit(id, 1, ""); id = newId()) {
            accepted.add(id);
            if (!harness.described().rebalances.isEmpty()) {
                assertThat(ids(harness)).contains("a", "b", "c");
            }
        }

        assertThat(harness.described().rebalances).isEmpty();
        assertThat(charge()).isBetween(LIMIT * 3 / 4 - 3_000, LIMIT * 3 / 4);
        harness.restart();
        assertThat(ids(harness)).containsExactlyInAnyOrderElementsOf(accepted);
        assertThat(harness.committed(order(0))).isEqualTo(1);
    }

    @Test
    void groupsThatNeverCommitAreNeverRefusedAndDoNotDisplaceTheHistoryOfALiveGroup() {
        groups.consumer(GROUP);
        IntStream.range(0, 100).forEach(i -> groups.consumer(newId()).leave());
        assertThat(harness.described().rebalances).hasSize(1);

        IntStream.range(0, 1_000).forEach(i -> groups.classic(newId()).leave());

        assertThat(charge()).isLessThanOrEqualTo(LIMIT);
        assertThat(ids(harness)).contains(GROUP).hasSizeBetween(300, 700);
    }

    @Test
    void theHistoryOfAllGroupsTakesAtMostAQuarter() {
        for (int i = 0; i < 200; i++) {
            groups.consumer("job-" + i % 10).leave();
        }

        assertThat(charge()).isBetween(LIMIT / 10, LIMIT / 4 + 10 * GroupMemory.bytesOfGroup("job-0"));
    }

    @Test
    void aGroupThatCannotBeRemovedStaysAndTheNewOneIsRefused() {
        IntStream.range(0, 700).forEach(i -> groups.classic(newId()).leave());
        List<String> before = ids(harness);
        harness.store.fail(true);

        assertThat(groups.tryCommit("new", 1, "")).isFalse();

        assertThat(ids(harness)).isEqualTo(before);
    }

    @Test
    void expiredGroupsLeaveNoCharge() {
        groups.consumer("a").leave();
        groups.abandonedStreams("b");
        groups.commit("c", 3, "x");

        harness.clock.advanceMs(Duration.ofDays(8).toMillis());

        assertThat(charge()).isZero();
    }

    @Test
    void moreGroupsThanTheLimitAllowsAreLoadedWholeAndKeepWorking() {
        ChargedGroups larger = new ChargedGroups(1L << 30);
        IntStream.range(0, 1_000).forEach(i -> larger.commit("idle-" + i, 1, ""));
        larger.commit(GROUP, 1, "");
        larger.consumer(GROUP);
        harness.store.takeAll(larger.harness().store);

        harness.restart();

        assertThat(ids(harness)).hasSize(1_001);
        assertThat(harness.described().members).hasSize(1);
        TestMember member = groups.consumer("idle-1");
        assertThat(member.assigned).isNotEmpty();
        OffsetCommit.Partition first =
                new OffsetCommit.Partition(new TopicPartition("orders", 1), Optional.empty(), 1, "");
        Access ofMember = new Access("User:ann", member.connection.host, Authorizer.OFF);
        assertThat(harness.coordinator
                        .commit(ofMember, new OffsetCommit.Request("idle-1", member.id, member.epoch, List.of(first)))
                        .join()
                        .firstError())
                .isEmpty();
        assertThat(groups.tryCommit("idle-2", 1, "")).isTrue();
        assertThatThrownBy(() -> groups.consumer("new")).hasMessageContaining("group.memory.max.bytes");
    }
}
