package io.minikafka.broker.group;

import static io.minikafka.broker.feature.streams.core.TestTopologies.topology;
import static io.minikafka.broker.group.ClassicTestBase.assertRefused;
import static io.minikafka.broker.group.GroupHarness.GROUP;
import static io.minikafka.broker.group.GroupHarness.order;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.feature.streams.StreamsView;
import io.minikafka.broker.feature.streams.core.Endpoints;
import io.minikafka.broker.feature.streams.core.Task;
import io.minikafka.broker.group.model.GroupState;
import io.minikafka.broker.group.model.MemberHeartbeat;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How tasks move between the members of a streams group. */
final class StreamsTasksTest extends StreamsTestBase {
    @Test
    void aTaskMovesOnlyAfterItsOwnerHasConfirmedGettingAndLosingIt() {
        TestStreamThread a = joined("a");
        TestStreamThread b = joined("b");

        assertThat(beat(a).tasks()).isEmpty();
        assertThat(confirm(a).active()).hasSize(2);
        assertThat(confirm(b).active()).isEmpty();
        assertThat(b.last.intervalMs()).isEqualTo(100);
        confirm(a);
        assertThat(confirm(b).active()).hasSize(2);
        assertThat(b.last.intervalMs()).isEqualTo(1_000);
    }

    @Test
    void aMemberThatNeverConfirmsIsRemovedOnlyIfOthersWait() {
        TestStreamThread a = joined("a");
        beat(a);
        harness.clock.advanceMs(25_000);
        TestStreamThread b = joined("b");
        beat(a);

        harness.clock.advanceMs(20_000);

        assertRefused(ErrorCode.UNKNOWN_MEMBER_ID, () -> beat(a));
        assertThat(confirm(b).active()).hasSize(4);
    }

    @Test
    void aThreadThatGetsItsFormerTasksAgainIsMadeToRepeatItsReport() {
        TestStreamThread a = joined("a");
        settle(a);
        leave(a);
        a.epoch = MemberHeartbeat.JOIN;
        settle(a);
        joined("b");
        assertThat(confirm(a).active()).hasSize(4);

        harness.clock.advanceMs(2_000);

        assertRefused(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, () -> beat(a));
        a.failed();
        assertThat(confirm(a).active()).hasSize(2);
    }

    @Test
    void aStandbyStaysUntilItBecomesActiveInOneResponse() {
        settings.standbys = 2;
        TestStreamThread a = joined("a");
        TestStreamThread b = joined("b");
        settle(a, b);
        assertThat(b.target.standby()).isEqualTo(a.target.active());

        leave(a);

        assertThat(confirm(b).active()).hasSize(4);
        assertThat(b.target.standby()).isEmpty();
    }

    @Test
    void aTaskIsRevokedWholeIfOneOfItsTopicsWasCreatedAnew() {
        harness.setTopic("refunds", 1);
        TestStreamThread a = joined("a", topology("orders refunds"));
        settle(a);

        harness.recreateTopic("refunds", 1);

        assertThat(confirm(a).active()).map(Task::partition).containsExactlyInAnyOrder(1, 2, 3);
        assertThat(confirm(a).active()).hasSize(4);
    }

    @Test
    void aCommitCountsUnderAnyEpochSinceTheMemberHasOwnedThePartition() {
        TestStreamThread a = joined("a");
        int first = a.epoch;
        TestStreamThread b = joined("b");
        settle(a, b);
        leave(b);
        settle(a);

        assertThat(a.epoch).isGreaterThan(first + 2);
        assertThat(harness.commit("a", first, 7, order(0), order(3)))
                .containsExactly(Optional.empty(), Optional.of(ErrorCode.STALE_MEMBER_EPOCH));
        assertThat(harness.commit("a", a.epoch + 1, 8, order(0)))
                .containsExactly(Optional.of(ErrorCode.STALE_MEMBER_EPOCH));
    }

    @Test
    void threadsShareTheEntryOfTheirEndpointAndANewCoordinatorChangesNothing() {
        settings.standbys = 1;
        TestStreamThread b = joined("b");
        settle(joined("a1"), joined("a2"), b);
        Endpoints endpoints = beat(b).endpoints();
        List<StreamsView.StreamThread> members = view().members();
        int appends = harness.store.appends();

        harness.restart();

        assertThat(endpoints.entries())
                .map(entry -> entry.endpoint() + " " + entry.active() + " " + entry.standby())
                .containsExactly(
                        "a:80 [orders-2, orders-3] [orders-0, orders-1]",
                        "b:80 [orders-0, orders-1] [orders-2, orders-3]");
        assertThat(beat(b).endpoints()).isEqualTo(endpoints);
        assertThat(view().members()).isEqualTo(members);
        assertThat(harness.store.appends()).isEqualTo(appends);
    }

    @Test
    void theNextProcessOfAStaticMemberGetsItsTasks() {
        settings.standbys = 1;
        TestStreamThread old = new TestStreamThread("a");
        TestStreamThread next = new TestStreamThread("c");
        old.instanceId = Optional.of("one");
        next.instanceId = old.instanceId;
        settle(old, joined("b"));
        assertRefused(ErrorCode.UNRELEASED_INSTANCE_ID, () -> beat(next));

        old.epoch = MemberHeartbeat.LEAVE_FOR_RESTART;
        beat(old);

        assertThat(beat(next).tasks()).contains(old.target);
    }

    @Test
    void configsApplyWhileMembersRun() {
        TestStreamThread a = joined("a");
        TestStreamThread b = joined("b");
        settle(a, b);

        settings.standbys = 1;
        settings.sessionMs = 15_000;
        settings.isIntervalSet = true;
        settings.maxSize = 2;
        settle(a, b);

        assertThat(a.target.standby()).hasSize(2);
        assertThat(a.last.intervalMs()).isEqualTo(5_000);
        assertRefused(ErrorCode.GROUP_MAX_SIZE_REACHED, () -> joined("c"));
        harness.clock.advanceMs(15_000);
        assertThat(view().state()).isEqualTo(GroupState.EMPTY);
    }

    @Test
    void aRequestedRebalanceRevokesAllTasksAndAssignsThemAgain() {
        TestStreamThread a = joined("a");
        settle(a);

        harness.coordinator.rebalance(GROUP).join();

        assertThat(confirm(a).active()).isEmpty();
        settle(a);
        assertThat(a.target.active()).hasSize(4);
    }
}
