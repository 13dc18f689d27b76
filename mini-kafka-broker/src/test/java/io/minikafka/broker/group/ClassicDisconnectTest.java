package io.minikafka.broker.group;

import static io.minikafka.broker.group.GroupHarness.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.group.model.GroupConfig;
import io.minikafka.broker.security.Access;
import io.minikafka.common.api.DeleteGroups;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Members of the classic protocol whose connection is closed before they have joined. */
final class ClassicDisconnectTest extends ClassicTestBase {
    @Test
    void aClientThatDiedWithItsNewIdDelaysNobodyForLong() {
        ClassicTestMember first = member().join();
        ClassicTestMember second = member();
        second.sendJoin();
        second.connection.open = false;

        harness.clock.advanceMs(300);

        assertThat(first.joined().members()).hasSize(1);
    }

    /** It has got its member id, and has closed that connection. */
    private static ClassicTestMember disconnectedWithId(GroupHarness harness) {
        ClassicTestMember member = new ClassicTestMember(harness);
        member.sendJoin();
        member.id = member.joining.join().memberId();
        member.connection.open = false;
        member.connection = new TestConnection();
        return member;
    }

    @Test
    void aNewIdIsValidOnAnotherConnectionUntilItsSessionEnds() {
        ClassicTestMember inTime = disconnectedWithId(harness);
        ClassicTestMember late = disconnectedWithId(harness);
        String id = inTime.id;

        harness.clock.advanceMs(9_000);
        inTime.sendJoin();
        harness.clock.advanceMs(100);
        assertThat(inTime.joined().memberId()).isEqualTo(id);

        harness.clock.advanceMs(900);
        assertRefused(ErrorCode.UNKNOWN_MEMBER_ID, () -> late.join().joined());
    }

    @Test
    void idsOfClosedConnectionsKeepNoMemberOutOfAFullGroup() {
        GroupHarness small = new GroupHarness(TestGroupConfig.of(
                1_000, 10_000, 7_000, 3_000, 100, new GroupConfig.Limits(1, 16, 64 << 20), GroupHarness.EXPIRY));
        ClassicTestMember gone = disconnectedWithId(small);
        small.clock.advanceMs(300);

        ClassicTestMember next = new ClassicTestMember(small).join();
        small.clock.advanceMs(100);

        assertThat(next.joined().members()).hasSize(1);
        assertRefused(ErrorCode.UNKNOWN_MEMBER_ID, () -> gone.join().joined());
    }

    @Test
    void aGroupIsDeletedWithTheIdsThatNobodyHasJoinedWith() {
        disconnectedWithId(harness);

        var deleted = harness.coordinator.delete(Access.BROKER, new DeleteGroups.Request(List.of(GROUP)));

        assertThat(deleted.join().groups.get(0).error).isEmpty();
        assertThat(harness.coordinator.list(Access.BROKER).join().groups).isEmpty();
    }

    @Test
    void theRebalanceDoesNotWaitForAClientThatDisconnectedWhileJoining() {
        ClassicTestMember first = member().join();
        ClassicTestMember second = member().join();
        first.connection.open = false;

        harness.clock.advanceMs(100);

        assertThat(second.joined().leader()).isEqualTo(second.id);
        assertThat(second.joined().members()).hasSize(1);
    }

    @Test
    void aNewMemberThatDisconnectedWhileJoiningJoinsAgainWithItsId() {
        ClassicTestMember first = member().join();
        member().join();
        String id = first.id;
        first.connection.open = false;
        harness.clock.advanceMs(5_000);

        first.connection = new TestConnection();
        first.sendJoin();

        assertThat(harness.described().members).map(member -> member.memberId).contains(id);
    }

    /** A cooperative consumer reads its partitions during a rebalance, so nobody else may get them. */
    @Test
    void aMemberWithAnAssignmentStaysIfItDisconnectsWhileJoining() {
        ClassicTestMember first = member();
        ClassicTestMember second = member();
        stable(first, second);
        ClassicTestMember third = member().join();
        second.join();
        second.connection.open = false;

        assertThat(first.join().joined().members()).hasSize(3);

        second.connection = new TestConnection();
        assertThat(second.join().joined().generation()).isEqualTo(third.joined().generation());
    }
}
