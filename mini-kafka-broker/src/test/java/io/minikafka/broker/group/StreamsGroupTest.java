package io.minikafka.broker.group;

import static io.minikafka.broker.feature.streams.core.TestTopologies.COUNTING;
import static io.minikafka.broker.feature.streams.core.TestTopologies.topology;
import static io.minikafka.broker.group.ClassicTestBase.assertRefused;
import static io.minikafka.broker.group.GroupHarness.GROUP;
import static io.minikafka.broker.group.GroupHarness.order;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.feature.streams.StreamsKind;
import io.minikafka.broker.feature.streams.core.ManagedTopic;
import io.minikafka.broker.feature.streams.core.Status;
import io.minikafka.broker.feature.streams.core.Subtopology;
import io.minikafka.broker.feature.streams.core.Topology;
import io.minikafka.broker.group.model.GroupState;
import io.minikafka.broker.group.store.GroupMemory;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a streams group waits for, and how it begins, changes its type and ends. */
final class StreamsGroupTest extends StreamsTestBase {
    @Test
    void aMissingSourceIsNeverCreatedAndIsShownAfterTheApplicationHasGone() {
        TestStreamThread a = joined("a", topology("clicks +store"));

        assertThat(a.last.status()).map(Status::code).containsExactly(Status.Code.MISSING_SOURCE_TOPICS);
        assertThat(a.last.intervalMs()).isEqualTo(5_000);
        assertThat(view().state()).isEqualTo(GroupState.NOT_READY);
        leave(a);
        assertThat(view().status()).map(Status::detail).containsExactly("source topics are missing: clicks");
        harness.setTopic("clicks", 1);
        assertThat(view().status()).isEmpty();
        assertThat(requested).isEmpty();
    }

    @Test
    void internalTopicsAreRequestedOnceAndAgainFiveSecondsAfterARefusal() {
        harness.deleteTopic("counts");
        TestStreamThread a = joined("a");
        assertThat(beat(a).intervalMs()).isEqualTo(100);

        creation.complete(Optional.of("no permission"));

        assertThat(beat(a).status())
                .map(Status::detail)
                .containsExactly("internal topics are missing: counts; their creation was refused: no permission");
        assertThat(a.last.intervalMs()).isEqualTo(5_000);
        assertThat(requested).containsExactly(List.of(new ManagedTopic("counts", 4, 0, Map.of("retention.ms", "-1"))));
        harness.clock.advanceMs(5_000);
        beat(a);
        assertThat(requested).hasSize(2);
        harness.setTopic("counts", 4);
        assertThat(beat(a).status()).isEmpty();
        assertThat(a.target.active()).hasSize(4);
        assertThat(harness.described().rebalances).map(one -> one.cause).containsExactly("topic created");
    }

    @Test
    void theFirstAssignmentWaitsForFurtherMembers() {
        settings.delayMs = 300;
        TestStreamThread a = joined("a");
        joined("b");
        assertThat(a.last.status()).map(Status::code).containsExactly(Status.Code.ASSIGNMENT_DELAYED);
        assertThat(view().state()).isEqualTo(GroupState.ASSIGNING);

        harness.clock.advanceMs(a.last.intervalMs());

        assertThat(beat(a).status()).isEmpty();
        assertThat(a.target.active()).hasSize(2);
        assertThat(harness.described().rebalances).map(one -> one.cause).containsExactly("joined");
    }

    @Test
    void aShutdownReachesAllMembersUntilTheGroupIsEmpty() {
        TestStreamThread a = joined("a");
        TestStreamThread b = joined("b");
        a.shutsDown = true;

        leave(a);

        assertThat(beat(b).status()).map(Status::code).containsExactly(Status.Code.SHUTDOWN_APPLICATION);
        leave(b);
        assertThat(joined("c").last.status()).isEmpty();
    }

    @Test
    void onlyAnEmptyGroupTakesAnotherTopologyAndKeepsItsOffsets() {
        TestStreamThread a = joined("a");
        harness.commit("a", a.epoch, 7, order(0));
        assertThatThrownBy(() -> joined("b", topology("orders")))
                .hasMessageContainingAll("the topology differs", "changelog topics");

        leave(a);
        joined("b", topology("orders"));
        harness.restart();

        assertThat(view().plan().topology()).isEqualTo(topology("orders"));
        assertThat(harness.committed(order(0))).isEqualTo(7);
    }

    @Test
    void theTopicConfigsOfTheLatestMemberCount() {
        List<ManagedTopic> changelogs = List.of(new ManagedTopic("counts", 0, 3, Map.of()));
        Topology corrected = new Topology(
                0, List.of(new Subtopology("0", List.of("orders"), List.of(), List.of(), changelogs, List.of())));
        joined("a");
        settings.maxSize = 2;

        joined("b", corrected);
        assertRefused(ErrorCode.GROUP_MAX_SIZE_REACHED, () -> joined("c"));
        harness.restart();

        assertThat(view().plan().topology()).isEqualTo(corrected);
    }

    @Test
    void aRefusedFirstMemberChangesNothing() {
        harness.joined("consumer").leave();
        int appends = harness.store.appends();

        assertRefused(ErrorCode.STREAMS_INVALID_TOPOLOGY, () -> joined("a", topology("orders >r", "<r:9997")));
        harness.store.fail(true);
        assertThatThrownBy(() -> joined("a")).isInstanceOf(BrokerException.class);

        assertThat(harness.described().type).isEqualTo("consumer");
        assertThat(harness.store.appends()).isEqualTo(appends);
    }

    @Test
    void anEmptyGroupTakesTheTypeOfItsNextMemberAlsoInACompactedLog() {
        TestMember consumer = harness.joined("a");
        harness.commit("a", consumer.epoch, 7, order(0));
        assertRefused(ErrorCode.GROUP_ID_NOT_FOUND, () -> joined("b"));
        consumer.leave();

        TestStreamThread thread = joined("a");
        assertRefused(ErrorCode.GROUP_ID_NOT_FOUND, () -> harness.joined("b"));
        assertStored("streams", 1);
        leave(thread);
        assertStored("streams", 0);

        harness.joined("a");
        assertStored("consumer", 1);
    }

    @Test
    void aRefusedConsumerLeavesAnEmptyGroupItsTopology() {
        leave(joined("a"));
        TestMember consumer = harness.member("b");
        consumer.assignor = Optional.of("unknown");
        assertRefused(ErrorCode.UNSUPPORTED_ASSIGNOR, consumer::join);
        consumer.assignor = Optional.empty();
        consumer.connection.open = false;
        assertRefused(ErrorCode.NETWORK_EXCEPTION, consumer::join);

        assertThat(view().plan().topology()).isEqualTo(COUNTING);
        harness.restart();
        assertThat(view().plan().topology()).isEqualTo(COUNTING);
    }

    @Test
    void aClassicClientTakesAnEmptyGroupOnlyWhenItBecomesAMember() {
        leave(joined("a"));
        int appends = harness.store.appends();
        ClassicTestMember unknown = new ClassicTestMember(harness);
        unknown.id = "of-an-earlier-generation";
        assertRefused(ErrorCode.UNKNOWN_MEMBER_ID, () -> unknown.join().joined());
        new ClassicTestMember(harness).sendJoin(); // gets a member id, and never uses it
        harness.clock.advanceMs(20_000);
        harness.store.fail(true);
        assertThatThrownBy(() -> new ClassicTestMember(harness).join().joined()).isInstanceOf(BrokerException.class);
        harness.store.fail(false);
        assertThat(harness.described().type).isEqualTo("streams");
        assertThat(harness.store.appends()).isEqualTo(appends);

        ClassicTestMember accepted = new ClassicTestMember(harness).join();
        harness.clock.advanceMs(harness.config.initialRebalanceDelayMs());
        accepted.joined();
        accepted.sync().synced();
        harness.restart();

        assertThat(harness.described().type).isEqualTo("classic");
        assertThat(harness.described().members).hasSize(1);
    }

    /** Loads the log once for each offset up to which compaction may have cleaned it. */
    private void assertStored(String type, int members) {
        List<StateRecord> all = harness.store.records();
        List<String> keys = all.stream()
                .map(record -> new String(record.key(), StandardCharsets.UTF_8))
                .toList();
        for (int cleaned = 0; cleaned <= all.size(); cleaned++) {
            GroupLoader loader =
                    new GroupLoader(harness.topics(), new GroupMemory(Long.MAX_VALUE), List.of(StreamsKind.KIND), 0);
            for (int i = 0; i < all.size(); i++) {
                if (keys.subList(0, cleaned).lastIndexOf(keys.get(i)) <= i) {
                    loader.accept(all.get(i).key(), all.get(i).value().orElse(null));
                }
            }
            LoadedGroup group = loader.groups().get(GROUP);
            assertThat(group.kind().map(kind -> kind.type().wireName()).orElse("consumer"))
                    .isEqualTo(type);
            assertThat(group.members()).hasSize(members);
            assertThat(group.offsets().get(order(0)).offset()).isEqualTo(7);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theTopologyGoesWhenTheGroupIsDeletedOrExpires(boolean isDeleted) {
        TestStreamThread a = joined("a");
        harness.clock.advanceMs(30_000);

        if (isDeleted) {
            assertThat(harness.delete(GROUP)).isEmpty();
        } else {
            harness.clock.advanceMs(Duration.ofDays(8).toMillis());
        }
        harness.restart();

        assertThat(harness.described().state).isEqualTo("dead");
        assertRefused(ErrorCode.UNKNOWN_MEMBER_ID, () -> beat(a));
    }

    @Test
    void aTaskHasTheLagOfAllItsPartitions() {
        harness.setTopic("refunds", 1);
        TestStreamThread a = joined("a", topology("orders refunds"));
        harness.commit("a", a.epoch, 7, order(0));
        leave(a);

        DescribeGroups.Streams streams =
                TaskLag.addTo(harness.described()).streams.orElseThrow();

        assertThat(streams.subtopologies.get(0).tasks).map(task -> task.lag).containsExactly(193L, 101L, 102L, 103L);
    }
}
