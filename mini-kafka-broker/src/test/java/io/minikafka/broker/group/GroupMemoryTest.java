package io.minikafka.broker.group;

import static io.minikafka.broker.group.GroupHarness.order;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.group.model.GroupConfig;
import io.minikafka.broker.log.CapturedLog;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.Authorizer;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Groups that want more memory than there is: they are refused, and stop neither others nor the next start. */
final class GroupMemoryTest {
    private static GroupHarness harness(long memoryBytes) {
        return new GroupHarness(TestGroupConfig.of(
                1_000,
                1_800_000,
                45_000,
                3_000,
                100,
                new GroupConfig.Limits(1_000, 4_096, memoryBytes),
                GroupHarness.EXPIRY));
    }

    /** Each group has its own client. */
    private static void join(GroupHarness harness, String groupId, int topics) {
        join(harness, "client of " + groupId, groupId, topics);
    }

    private static void join(GroupHarness harness, String host, String groupId, int topics) {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < topics; i++) {
            names.add("a-topic-with-a-rather-long-name-" + groupId + i);
        }
        TestConnection connection = new TestConnection();
        connection.host = host;
        harness.send(
                new ConsumerGroupHeartbeat.Request(
                        groupId, "m", 0, Optional.empty(), "", names, Optional.empty(), 1_000, 10_000, List.of()),
                connection);
    }

    @Test
    void oneGroupCanTakeAQuarterOfTheMemory() {
        GroupHarness harness = harness(4_000_000);
        join(harness, "fits", 5_000);

        assertThatThrownBy(() -> join(harness, "large", 10_000))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.GROUP_MAX_SIZE_REACHED))
                .hasMessageMatching("group large would take 1\\d{6} bytes of memory; allowed for one group: 1000000"
                        + " \\(a quarter of group.memory.max.bytes\\)");

        assertThat(harness.coordinator.list(Access.BROKER).join().groups).hasSize(1);
    }

    @Test
    void allGroupsTogetherCanTakeNoMoreAndLeaveRoomWhenTheyEnd() {
        GroupHarness harness = harness(4_000_000);
        for (int i = 0; i < 5; i++) {
            join(harness, "group-" + i, 5_000);
        }

        try (CapturedLog log = new CapturedLog()) {
            for (int i = 0; i < 2; i++) {
                assertThatThrownBy(() -> join(harness, "one-more", 5_000))
                        .hasMessageContaining("all groups would take")
                        .hasMessageContaining("allowed: 4000000 (group.memory.max.bytes)");
            }
            assertThat(log.warnings()).singleElement().asString().contains("group.memory.max.bytes");
        }
        harness.clock.advanceMs(10_000); // their sessions are over

        join(harness, "one-more", 5_000);
    }

    @Test
    void commitsAreCountedToo() {
        GroupHarness harness = harness(16_000);
        OffsetCommit.Partition element = new OffsetCommit.Partition(order(0), Optional.empty(), 1, "x".repeat(3_000));
        assertThat(harness.commit(new OffsetCommit.Request("a", "", -1, List.of(element))))
                .containsExactly(Optional.empty());

        OffsetCommit.Partition second = new OffsetCommit.Partition(order(1), Optional.empty(), 1, "x".repeat(3_000));
        assertThat(harness.commit(new OffsetCommit.Request("a", "", -1, List.of(element, second))))
                .containsExactly(Optional.empty(), Optional.of(ErrorCode.INVALID_COMMIT_OFFSET_SIZE));
    }

    /** Their offsets stay for days after the client has left that has made them up. */
    @Test
    void groupsWithoutMembersLeaveAQuarterToOthers() {
        GroupHarness harness = harness(100_000);
        OffsetCommit.Partition element = new OffsetCommit.Partition(order(0), Optional.empty(), 1, "x".repeat(4_000));
        List<Optional<ErrorCode>> flood = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            flood.addAll(harness.commit(new OffsetCommit.Request("made-up-" + i, "", -1, List.of(element))));
        }
        assertThat(flood).startsWith(Optional.empty()).endsWith(Optional.of(ErrorCode.INVALID_COMMIT_OFFSET_SIZE));

        Access ofMember = new Access("User:ann", harness.joined("a").connection.host, Authorizer.OFF);

        OffsetCommit.Request commit = new OffsetCommit.Request(GroupHarness.GROUP, "a", 1, List.of(element));
        assertThat(harness.coordinator
                        .commit(ofMember, commit, Optional.empty(), () -> {})
                        .join()
                        .firstError())
                .isEmpty();
        assertThat(harness.commit(new OffsetCommit.Request("made-up-0", "", -1, List.of(element))))
                .as("a commit that takes no more memory")
                .containsExactly(Optional.empty());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void clientsAtOneAddressLeaveHalfOfTheReserveToOthers(boolean inTransactions) {
        GroupHarness harness = harness(4_000_000);
        String host = "10.0.0.1";
        Access access = new Access("User:ann", host, Authorizer.OFF);
        OffsetCommit.Partition element = new OffsetCommit.Partition(order(0), Optional.empty(), 1, "x".repeat(4_000));
        for (int i = 0; i < 500; i++) {
            OffsetCommit.Request commit = new OffsetCommit.Request("small-" + i, "", -1, List.of(element));
            (inTransactions
                            ? harness.coordinator.transactions.commit(
                                    access,
                                    commit,
                                    i,
                                    (short) 0,
                                    harness.coordinator.transactions.guard(i),
                                    Optional.empty())
                            : harness.coordinator.commit(access, commit, Optional.empty(), () -> {}))
                    .join();
        }
        join(harness, host, "large", 5_000);
        join(harness, host, "in-the-reserve", 3_000);

        assertThatThrownBy(() -> join(harness, host, "one-more", 1_000))
                .hasMessageContaining("allowed: 3500000 (group.memory.max.bytes; the last quarter is for groups with"
                        + " members; an address that uses over half of the memory gets half of that)");
        join(harness, "10.0.0.2", "of-another", 3_000);
    }

    @Test
    void anApplicationWorksOnTheHostWhoseThrowawayGroupsHaveFilledTheMemory() {
        GroupHarness harness = harness(400_000);
        String host = "10.0.0.1";
        Access access = new Access("User:ann", host, Authorizer.OFF);
        List<OffsetCommit.Partition> offsets = List.of(new OffsetCommit.Partition(order(0), Optional.empty(), 1, ""));
        int idle = 0;
        while (harness.coordinator
                .commit(access, new OffsetCommit.Request("idle-" + idle, "", -1, offsets), Optional.empty(), () -> {})
                .join()
                .firstError()
                .isEmpty()) {
            idle++;
        }

        join(harness, host, "idle-0", 1);
        TestMember member = harness.member("m");
        member.connection.host = host;
        member.join();

        assertThat(harness.coordinator
                        .commit(
                                access,
                                new OffsetCommit.Request(GroupHarness.GROUP, "m", member.epoch, offsets),
                                Optional.empty(),
                                () -> {})
                        .join()
                        .firstError())
                .isEmpty();
    }

    @Test
    void allAddressesOfAnIpv6NetworkCountAsOneClient() {
        GroupHarness harness = harness(4_000_000);
        for (int i = 0; i < 4; i++) {
            join(harness, "2001:db8:0:1:0:0:0:" + i, "group-" + i, 5_000);
        }

        assertThatThrownBy(() -> join(harness, "2001:db8:0:1:0:0:0:4", "one-more", 5_000))
                .hasMessageContaining("allowed: 3500000");

        join(harness, "2001:db8:0:2:0:0:0:1", "of-another", 5_000);
    }

    @Test
    void aBrokerWithLessMemoryLoadsAllOffsetsAndDropsTheLargestMembers() {
        GroupHarness before = harness(1L << 30);
        for (int i = 0; i < 5; i++) {
            join(before, "large-" + i, 5_000);
        }
        before.joined("a");
        before.commit("a", 1, 42, order(0));
        GroupHarness after = harness(4_000_000);
        after.store.takeAll(before.store);

        after.restart();

        assertThat(after.committed(order(0))).isEqualTo(42);
        assertThat(after.described().members).hasSize(1);
        assertThat(after.coordinator.list(Access.BROKER).join().groups).hasSize(6);
        join(after, "large-0", 10); // joins again with less
        int appends = after.store.appends();
        after.restart();
        assertThat(after.store.appends())
                .as("dropped members are not found again")
                .isEqualTo(appends);
    }
}
