package io.minikafka.broker.group;

import static io.minikafka.broker.group.GroupHarness.order;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.security.Access;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.api.PartitionLag;
import io.minikafka.common.error.BrokerException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

/** Of the harness: the log of orders-N ends at 100 + N. */
final class GroupLagTest {
    private final GroupHarness harness = new GroupHarness();
    private final List<String> asked = new ArrayList<>();
    private final GroupLag lag =
            new GroupLag(harness.coordinator, this::time, harness.clock::millis, Runnable::run, LeaderLag.NONE);

    private OptionalLong time(TopicPartition partition, long offset) {
        asked.add(partition + "@" + offset);
        return partition.partition() == 2
                ? OptionalLong.empty()
                : OptionalLong.of(harness.clock.millis() - 5_000L * (partition.partition() + 1));
    }

    private List<PartitionLag> described(GroupLag by) {
        return GroupHarness.outcome(by.describe(Access.BROKER, new DescribeGroups.Request(List.of(GroupHarness.GROUP))))
                .groups
                .get(0)
                .partitions;
    }

    @Test
    void onlyPartitionsWithLagAreReadForTheirOldestRecord() {
        harness.commit("", -1, 60, order(0), order(2));
        harness.commit("", -1, 101, order(1));
        TestMember a = harness.joined("a");
        assertThat(a.assigned).hasSize(4);

        List<PartitionLag> partitions = described(lag);

        assertThat(asked).containsExactly("orders-0@60", "orders-2@60", "orders-3@-1");
        assertThat(partitions.get(0).lagMs).contains(5_000L);
        assertThat(partitions.get(1).lagMs).as("caught up").contains(0L);
        assertThat(partitions.get(2).lagMs).as("nobody can tell").isEmpty();
        assertThat(partitions.get(3).lagMs).as("no commit").contains(20_000L);
        assertThat(partitions).noneMatch(PartitionLag::isLagUnknown);
    }

    @Test
    void aGroupWithoutLagNeedsNoReader() {
        harness.commit("", -1, 100, order(0));
        Executor full = task -> {
            throw new RejectedExecutionException("full");
        };
        GroupLag busy = new GroupLag(harness.coordinator, this::time, harness.clock::millis, full, LeaderLag.NONE);

        assertThat(described(busy).get(0).lagMs).contains(0L);

        harness.commit("", -1, 99, order(0));
        assertThatThrownBy(() -> described(busy))
                .isInstanceOf(BrokerException.class)
                .hasMessage("too many requests for groups at once, or the broker stops");
    }

    @Test
    void deletedRecordsAreNoLag() {
        harness.commit("", -1, 3, order(0), order(1));
        harness.logStart = 100;

        List<PartitionLag> partitions = described(lag);

        assertThat(partitions).extracting(partition -> partition.lag).containsExactly(0L, 1L);
        assertThat(partitions).extracting(partition -> partition.stableLag).containsExactly(0L, 1L);
        assertThat(partitions.get(0).lagMs).contains(0L);
        assertThat(GroupHarness.outcome(lag.observe())
                        .get(0)
                        .lags()
                        .get("orders")
                        .records())
                .isEqualTo(1);
    }

    @Test
    void groupsWithMembersAndThenThoseWithRecentCommitsAreObservedFirst() {
        List<OffsetCommit.Partition> offsets = List.of(new OffsetCommit.Partition(order(0), Optional.empty(), 1, ""));
        for (int i = 0; i < 2_500; i++) {
            harness.commit(new OffsetCommit.Request("abandoned-" + i, "", -1, offsets));
        }
        harness.joined("a");
        harness.clock.advanceMs(1);
        harness.commit(new OffsetCommit.Request("payments", "", -1, offsets));

        assertThat(lag.observe().join())
                .hasSize(1 + GroupLag.MAX_OBSERVED_IDLE)
                .extracting(GroupObservation::groupId)
                .startsWith(GroupHarness.GROUP, "payments");
        assertThat(lag.unobserved()).isEqualTo(501);
    }
}
