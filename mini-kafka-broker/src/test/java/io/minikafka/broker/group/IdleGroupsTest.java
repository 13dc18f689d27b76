package io.minikafka.broker.group;

import static io.minikafka.broker.group.GroupHarness.order;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.group.model.GroupConfig;
import io.minikafka.broker.group.model.LogEnds;
import io.minikafka.broker.security.Access;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.api.OffsetFetch;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The default retention of offsets, with memory for about 150 groups. */
final class IdleGroupsTest {
    private static final long MEMORY_BYTES = 64 << 10;
    private static final long DAY_MS = Duration.ofDays(1).toMillis();

    private final GroupHarness harness = new GroupHarness(TestGroupConfig.of(
            1_000,
            1_800_000,
            45_000,
            3_000,
            100,
            new GroupConfig.Limits(1_000, 16, MEMORY_BYTES),
            new GroupConfig.Expiry(
                    BrokerConfig.of(Map.of("broker.id", "1")).groups().expiry().retention(), Duration.ofHours(12))));

    private void commit(String group) {
        commit(group, 5);
    }

    private void commit(String group, long position) {
        OffsetCommit.Partition offset = new OffsetCommit.Partition(order(0), Optional.empty(), position, "");
        assertThat(harness.commit(new OffsetCommit.Request(group, "", -1, List.of(offset))))
                .containsExactly(Optional.empty());
    }

    private boolean isThere(String group) {
        return !harness.coordinator
                .fetch(Access.BROKER, new OffsetFetch.Request(group, Optional.empty()))
                .join()
                .partitions
                .isEmpty();
    }

    @Test
    void anOffsetStaysForAYearButAGroupWithoutOneEnds() {
        commit("yearly");
        harness.joined("a").leave();

        harness.clock.advanceMs(365 * DAY_MS);

        assertThat(isThere("yearly")).isTrue();
        assertThat(harness.described().state).isEqualTo("dead");
    }

    @Test
    void aYearOfThrowawayGroupsTakesHalfOfTheMemoryAndTheOldestGiveWay() {
        commit("mailers.redrive");
        for (int day = 0; day < 365; day++) {
            commit("day-" + (999 - day)); // so that the order of the names is not that of the ages
            if (day % 100 == 0) {
                harness.restart();
            }
            harness.clock.advanceMs(DAY_MS);
        }

        List<Integer> days = IntStream.range(0, 365)
                .filter(day -> isThere("day-" + (999 - day)))
                .boxed()
                .toList();
        assertThat(harness.coordinator.memory().keptBytes()).isBetween(MEMORY_BYTES / 2 - 500, MEMORY_BYTES / 2);
        assertThat(days).isEqualTo(IntStream.range(days.get(0), 365).boxed().toList());
        assertThat(isThere("mailers.redrive")).isTrue();
        assertThat(harness.coordinator.idle().next()).startsWith("day-" + (999 - days.get(0)));
        assertThat(harness.coordinator.idle().ended()).startsWith("day-" + (1000 - days.get(0)));
    }

    /** The monthly job is the oldest group. The others have read the 100 records of the only partition. */
    private void commitMonthlyJobAndThrowawayGroups() {
        harness.recreateTopic("orders", 1);
        harness.clock.advanceMs(1_000);
        commit("monthly", 99);
        harness.clock.advanceMs(1_000);
        IntStream.range(0, 100).forEach(i -> commit("group-" + i, 100));
    }

    @Test
    void groupsWithoutUnreadRecordsGiveWayFirst() {
        commitMonthlyJobAndThrowawayGroups();

        harness.clock.advanceMs(8 * DAY_MS);

        assertThat(harness.coordinator.memory().keptBytes()).isLessThanOrEqualTo(MEMORY_BYTES / 2);
        assertThat(isThere("monthly")).isTrue();
        assertThat(harness.coordinator.idle().next()).isNotEmpty().doesNotContain("monthly");
    }

    @Test
    void noGroupGivesWayWhileALeaderDoesNotTellWhatIsUnread() {
        commitMonthlyJobAndThrowawayGroups();
        long bytes = harness.coordinator.memory().keptBytes();
        harness.coordinator.setLeaders(asked -> CompletableFuture.completedFuture(asked.stream()
                .map(one -> GroupView.partition(one.partition, one.owner, one.committedOffset, LogEnds.UNKNOWN))
                .toList()));

        harness.clock.advanceMs(10 * DAY_MS);
        assertThat(harness.coordinator.memory().keptBytes()).isEqualTo(bytes);

        harness.coordinator.setLeaders(LeaderLag.NONE);
        harness.clock.advanceMs(DAY_MS);
        assertThat(harness.coordinator.memory().keptBytes()).isLessThanOrEqualTo(MEMORY_BYTES / 2);
        assertThat(isThere("monthly")).isTrue();
    }

    @Test
    void anOffsetOfATopicThatTheMembersHaveLeftStays() {
        harness.setTopic("refunds", 1);
        commit(GroupHarness.GROUP);
        harness.clock.advanceMs(365 * DAY_MS - 60_000);
        TestMember a = harness.member("a");
        a.topics = List.of("refunds");
        a.sessionTimeoutMs = 1_800_000;
        a.join();

        harness.clock.advanceMs(120_000);

        assertThat(isThere(GroupHarness.GROUP)).isTrue();
    }

    @Test
    void noGroupGivesWayBeforeSevenDays() {
        IntStream.range(0, 100).forEach(i -> commit("group-" + i));
        long bytes = harness.coordinator.memory().keptBytes();

        harness.clock.advanceMs(6 * DAY_MS);
        assertThat(harness.coordinator.memory().keptBytes()).isEqualTo(bytes).isGreaterThan(MEMORY_BYTES / 2);

        harness.clock.advanceMs(2 * DAY_MS);
        assertThat(harness.coordinator.memory().keptBytes()).isBetween(MEMORY_BYTES / 2 - 500, MEMORY_BYTES / 2);
    }
}
