package io.minikafka.broker.group;

import static io.minikafka.broker.group.GroupHarness.order;
import static io.minikafka.broker.group.GroupHarness.orders;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.security.Access;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members of one group that speak different protocols, as while an application changes from one to the other. */
final class MixedGroupTest {
    private final GroupHarness harness = new GroupHarness();

    private ClassicTestMember member(String assignor) {
        ClassicTestMember member = new ClassicTestMember(harness);
        member.assignors = List.of(assignor);
        return member;
    }

    /** A classic group of two, with half of the partitions each. */
    private List<ClassicTestMember> two(String assignor) {
        ClassicTestMember leader = member(assignor).join();
        ClassicTestMember follower = member(assignor).join();
        harness.clock.advanceMs(100);
        leader.joined();
        follower.joined();
        leader.sync(Map.of(leader.id, orders(0, 1), follower.id, orders(2, 3)));
        follower.sync();
        leader.owned = orders(0, 1);
        follower.owned = orders(2, 3);
        return List.of(leader, follower);
    }

    private static void assertRefused(ErrorCode code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    @ParameterizedTest
    @ValueSource(strings = {"range", "cooperative-sticky"})
    void aMemberWithTheNewProtocolGetsItsShareOfAClassicGroup(String assignor) {
        List<ClassicTestMember> classic = two(assignor);
        classic.get(0).commit(42, order(0));

        TestMember newcomer = harness.joined("new");
        for (int round = 0; round < 4; round++) {
            classic.forEach(ClassicTestMember::followBroker);
            newcomer.beat();
        }

        assertThat(harness.described().type).isEqualTo("consumer");
        assertThat(harness.owners()).hasSize(4).containsValue("new");
        assertThat(newcomer.owned.size()
                        + classic.get(0).owned.size()
                        + classic.get(1).owned.size())
                .isEqualTo(4);
        assertThat(classic).allSatisfy(member -> assertThat(member.owned).isNotEmpty());
        assertThat(harness.committed(order(0))).isEqualTo(42);
    }

    @Test
    void aRebalanceInProgressStartsAgain() {
        List<ClassicTestMember> classic = two("range");
        ClassicTestMember joining = member("range").join();
        assertThat(joining.joining).isNotDone();

        harness.joined("new");

        assertRefused(ErrorCode.REBALANCE_IN_PROGRESS, joining::joined);
        joining.joinAsBrokerSays();
        classic.forEach(ClassicTestMember::followBroker);
        joining.followBroker();
        assertThat(harness.owners().values()).doesNotHaveDuplicates().contains(joining.id);
    }

    @Test
    void aMemberWithACustomAssignorKeepsTheGroupClassic() {
        member("stream").join();
        harness.clock.advanceMs(100);

        assertRefused(ErrorCode.GROUP_ID_NOT_FOUND, () -> harness.joined("new"));
    }

    @Test
    void aWaitingHeartbeatEndsWithTheNextAssignment() {
        TestMember first = harness.joined("first").beat();
        ClassicTestMember classic = member("range");
        classic.joinAsBrokerSays();
        assertThat(classic.owned).isEmpty();
        CompletableFuture<Void> heartbeat =
                harness.coordinator.classicHeartbeat(Access.BROKER, classic.sender(), 2_500);
        assertThat(heartbeat).isNotDone();

        first.beat();
        first.beat();

        assertRefused(ErrorCode.REBALANCE_IN_PROGRESS, () -> GroupHarness.outcome(heartbeat));
        classic.joinAsBrokerSays();
        assertThat(classic.owned).hasSize(2);
        assertThat(harness.coordinator.classicHeartbeat(Access.BROKER, classic.sender(), 2_500))
                .isNotDone();
        harness.clock.advanceMs(2_500);
        classic.heartbeat();
    }

    @Test
    void theNextProcessOfAStaticMemberReplacesTheOldOne() {
        harness.joined("new");
        ClassicTestMember old = member("range");
        old.instanceId = Optional.of("one");
        old.joinAsBrokerSays();
        ClassicTestMember next = member("range");
        next.instanceId = Optional.of("one");

        next.joinAsBrokerSays();

        assertThat(harness.described().members).hasSize(2);
        assertRefused(ErrorCode.FENCED_INSTANCE_ID, old::heartbeat);
        next.heartbeat();
    }

    @Test
    void commitsNameTheGeneration() {
        harness.joined("new").leave();
        TestMember other = harness.joined("other");
        ClassicTestMember classic = member("range");
        classic.joinAsBrokerSays();
        other.beat();
        other.beat();
        classic.followBroker();
        TopicPartition owned = classic.owned.iterator().next();

        assertThat(classic.commit(7, owned)).isEmpty();
        classic.generation--;
        classic.generation--;
        assertThat(classic.commit(8, owned)).contains(ErrorCode.ILLEGAL_GENERATION);
        assertThat(harness.committed(owned)).isEqualTo(7);
    }

    /** Whatever the members do, no two believe to own the same partition; and when all is calm, each has its share. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void noPartitionEverHasTwoOwners(long seed) {
        Random random = new Random(seed);
        List<ClassicTestMember> classic = new ArrayList<>(two(random.nextBoolean() ? "range" : "cooperative-sticky"));
        List<TestMember> consumers = new ArrayList<>(List.of(harness.joined("0")));
        for (int step = 1; step < 400; step++) {
            switch (random.nextInt(12)) {
                case 0 -> {
                    if (classic.size() < 4) {
                        classic.add(member(random.nextBoolean() ? "range" : "cooperative-sticky"));
                        classic.get(classic.size() - 1).joinAsBrokerSays();
                    }
                }
                case 1 -> {
                    if (consumers.size() < 4) {
                        consumers.add(harness.joined(Integer.toString(step)));
                    }
                }
                case 2 -> {
                    if (!classic.isEmpty()) {
                        ClassicTestMember gone = classic.remove(random.nextInt(classic.size()));
                        sometimes(random, gone::leave); // or it crashes
                    }
                }
                case 3 -> {
                    if (consumers.size() > 1) {
                        TestMember gone = consumers.remove(random.nextInt(consumers.size()));
                        sometimes(random, gone::leave);
                    }
                }
                case 4 -> sometimes(random, harness::restart);
                case 5 -> harness.setTopic("orders", 4 + random.nextInt(8) * step / 400);
                case 6, 7, 8 -> consumers.get(random.nextInt(consumers.size())).beat();
                default -> {
                    if (!classic.isEmpty()) {
                        classic.get(random.nextInt(classic.size())).followBroker();
                    }
                }
            }
            if (step % 10 == 0) { // nobody who lives misses its session
                harness.clock.advanceMs(1_000);
                classic.forEach(ClassicTestMember::heartbeatOrFollow);
                consumers.forEach(TestMember::beatHolding);
            }
            assertOneOwnerEach(classic, consumers);
        }
        for (int round = 0; round < 20; round++) {
            harness.clock.advanceMs(1_000);
            classic.forEach(ClassicTestMember::followBroker);
            consumers.forEach(TestMember::beat);
        }
        assertThat(assertOneOwnerEach(classic, consumers))
                .hasSize(harness.topics.get("orders").partitionCount());
    }

    private static void sometimes(Random random, Runnable action) {
        if (random.nextBoolean()) {
            action.run();
        }
    }

    private static Map<TopicPartition, String> assertOneOwnerEach(
            List<ClassicTestMember> classic, List<TestMember> consumers) {
        Map<TopicPartition, String> owners = new HashMap<>();
        classic.forEach(member -> own(owners, member.owned, member.id));
        consumers.forEach(member -> own(owners, member.owned, member.id));
        return owners;
    }

    private static void own(Map<TopicPartition, String> owners, Collection<TopicPartition> owned, String memberId) {
        for (TopicPartition partition : owned) {
            assertThat(owners.put(partition, memberId))
                    .as("other owner of %s, which %s owns", partition, memberId)
                    .isNull();
        }
    }
}
