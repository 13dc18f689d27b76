package io.minikafka.broker.group;

import static io.minikafka.broker.group.GroupHarness.order;
import static io.minikafka.broker.group.GroupHarness.orders;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.group.classic.Bytes;
import io.minikafka.broker.group.classic.JoinedGroup;
import io.minikafka.broker.group.classic.SyncGroup;
import io.minikafka.broker.group.model.MigrationPolicy;
import io.minikafka.broker.security.Access;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.ErrorCode;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a classic group with members becomes a consumer group, and back. */
final class ProtocolMigrationTest extends ClassicTestBase {
    private static final String CUSTOM = "cooperative-custom";

    private ClassicTestMember member(String assignor) {
        ClassicTestMember member = member();
        member.assignors = List.of(assignor);
        return member;
    }

    /** The only member of a classic group, with all partitions. */
    private ClassicTestMember leader(String assignor, int userDataBytes) {
        ClassicTestMember leader = member(assignor).join();
        harness.clock.advanceMs(100);
        leader.joined();
        leader.owned = orders(0, 1, 2, 3);
        Bytes plain = ClassicTestMember.assignment(leader.owned);
        ByteBuffer assignment = ByteBuffer.allocate(plain.size() + userDataBytes)
                .put(plain.array())
                .putInt(plain.size() - Integer.BYTES, userDataBytes);
        Map<String, Bytes> assignments = Map.of(leader.id, Bytes.of(assignment.array()));
        harness.coordinator
                .syncGroup(
                        Access.BROKER, new SyncGroup(leader.sender(), Optional.empty(), Optional.empty(), assignments))
                .join();
        return leader;
    }

    private void settle(TestMember consumer, ClassicTestMember... classic) {
        for (int round = 0; round < 4; round++) {
            List.of(classic).forEach(ClassicTestMember::followBroker);
            consumer.beat();
        }
    }

    private void assertNotUpgraded(String reason) {
        assertRefused(ErrorCode.GROUP_ID_NOT_FOUND, () -> harness.joined("new"));
        assertThatThrownBy(() -> harness.joined("new")).hasMessageContaining(reason);
        assertThat(harness.described().type).isEqualTo("classic");
    }

    @ParameterizedTest
    @CsvSource({"cooperative-custom, 0", "cooperative-sticky, 3"})
    void theBrokerReplacesAnAssignorThatOnlyDistributesPartitions(String assignor, int userDataBytes) {
        ClassicTestMember classic = leader(assignor, userDataBytes);

        TestMember consumer = harness.joined("new");
        assertThat(consumer.owned).isEmpty();
        settle(consumer, classic);

        assertThat(consumer.owned).hasSize(2).doesNotContainAnyElementsOf(classic.owned);
    }

    @Test
    void userDataOfACustomAssignorKeepsTheGroupClassicAlsoDuringARebalance() {
        ClassicTestMember leader = leader(CUSTOM, 1);
        assertNotUpgraded("an unsupported custom assignor is in use");

        leader.join().joined();
        assertNotUpgraded("an unsupported custom assignor is in use");
    }

    @Test
    void aPartitionWithTwoOwnersKeepsTheGroupClassic() {
        ClassicTestMember one = member(CUSTOM).join();
        ClassicTestMember other = member(CUSTOM).join();
        harness.clock.advanceMs(100);
        one.joined();
        other.joined();
        one.sync(Map.of(one.id, orders(0), other.id, orders(0)));

        assertNotUpgraded("an unsupported custom assignor is in use");
    }

    @Test
    void workersOfConnectKeepTheGroupClassic() {
        ClassicTestMember worker = member("sessioned");
        worker.protocolType = "connect";
        stable(worker);

        assertNotUpgraded("does not use the consumer embedded protocol");
    }

    @ParameterizedTest
    @ValueSource(strings = {"stream", "another"})
    void aClassicMemberNeedsAnAssignorOfTheOthers(String assignor) {
        leader(CUSTOM, 0);
        harness.joined("new");
        harness.restart();

        assertRefused(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, member(assignor).join()::joined);
    }

    @ParameterizedTest
    @ValueSource(strings = {"leave", "restart and leave", "leave and restart", "crash"})
    void theGroupBecomesClassicWithoutItsLastNewMember(String events) {
        ClassicTestMember first = leader(CUSTOM, 0);
        TestMember consumer = harness.joined("new");
        ClassicTestMember second = member(CUSTOM);
        second.joinAsBrokerSays();
        settle(consumer, first, second);
        TopicPartition owned = first.owned.iterator().next();
        assertThat(first.commit(42, owned)).isEmpty();

        for (String event : events.split(" and ", -1)) {
            switch (event) {
                case "leave" -> consumer.leave();
                case "restart" -> harness.restart();
                default -> {
                    for (int seconds = 0;
                            seconds < 60 && harness.described().members.size() == 3;
                            seconds++) {
                        first.heartbeat();
                        second.heartbeat();
                        harness.clock.advanceMs(1_000);
                    }
                }
            }
        }

        assertThat(harness.described().type).isEqualTo("classic");
        assertThat(harness.committed(owned)).isEqualTo(42);
        assertRefused(ErrorCode.REBALANCE_IN_PROGRESS, first::heartbeat);
        assertRefused(ErrorCode.REBALANCE_IN_PROGRESS, second::heartbeat);
        assertThat(first.commit(43, owned)).as("before it revokes").isEmpty();
        first.join();
        assertThat(first.joining).as("while the other one still reads").isNotDone();
        second.join().joined();
        assertThat(first.joined().members()).hasSize(2);
        assign(first, second);
        harness.restart();
        first.heartbeat();
        assertThat(harness.owners()).hasSize(4).containsEntry(order(3), second.id);
    }

    @Test
    void aRemovedMemberJoinsTheDowngradedGroupAgain() {
        ClassicTestMember classic = leader(CUSTOM, 0);
        TestMember consumer = harness.joined("new");
        settle(consumer, classic);
        harness.clock.advanceMs(9_000);
        classic.heartbeat();
        harness.clock.advanceMs(1_000);
        assertThat(harness.described().type).isEqualTo("classic");

        assertRefused(ErrorCode.UNKNOWN_MEMBER_ID, consumer::beat);
        TestMember again = harness.joined("again");
        settle(again, classic);

        assertThat(again.owned).hasSize(2).doesNotContainAnyElementsOf(classic.owned);
    }

    @Test
    void aStaticMemberThatReturnsAsAClassicOneDowngradesWithoutARebalance() {
        ClassicTestMember classic = leader(CUSTOM, 0);
        TestMember consumer = harness.member("new");
        consumer.instanceId = Optional.of("i");
        consumer.join();
        settle(consumer, classic);
        ClassicTestMember successor = member(CUSTOM);
        successor.instanceId = Optional.of("i");

        JoinedGroup joined = successor.join().joined();

        assertThat(joined.leader()).isEqualTo(successor.id);
        assertThat(joined.skipAssignment()).isTrue();
        successor.sync().synced();
        classic.heartbeat();
        assertThat(harness.described().type).isEqualTo("classic");
        assertThat(consumer.owned)
                .hasSize(2)
                .allMatch(one -> harness.owners().get(one).equals(successor.id));
    }

    @ParameterizedTest
    @CsvSource({"BIDIRECTIONAL, true", "UPGRADE, true", "DOWNGRADE, false", "DISABLED, false"})
    void thePolicyDecidesOnAnUpgrade(MigrationPolicy policy, boolean upgrades) {
        harness = new GroupHarness(TestGroupConfig.with(harness.config, policy));
        leader(CUSTOM, 0);

        if (upgrades) {
            harness.joined("new");
            assertThat(harness.described().type).isEqualTo("consumer");
        } else {
            assertNotUpgraded("online upgrade is disabled");
        }
    }

    @ParameterizedTest
    @CsvSource({"BIDIRECTIONAL, classic", "UPGRADE, consumer", "DOWNGRADE, classic"})
    void thePolicyDecidesOnADowngrade(MigrationPolicy policy, String type) {
        harness = new GroupHarness(TestGroupConfig.with(harness.config, policy));
        TestMember consumer = harness.joined("new");
        member(CUSTOM).joinAsBrokerSays();

        consumer.leave();

        assertThat(harness.described().type).isEqualTo(type);
    }

    @Test
    void noClassicMemberJoinsAConsumerGroupIfMigrationIsDisabled() {
        harness = new GroupHarness(TestGroupConfig.with(harness.config, MigrationPolicy.DISABLED));
        harness.joined("new");

        assertRefused(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, member().join()::joined);
    }
}
