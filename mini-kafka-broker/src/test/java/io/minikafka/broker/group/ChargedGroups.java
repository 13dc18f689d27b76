package io.minikafka.broker.group;

import static io.minikafka.broker.group.GroupHarness.outcome;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.feature.queue.group.ShareGroups;
import io.minikafka.broker.feature.queue.group.ShareHeartbeat;
import io.minikafka.broker.feature.streams.StreamsGroups;
import io.minikafka.broker.group.model.GroupConfig;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.group.model.MemberHeartbeat;
import io.minikafka.broker.group.offsets.OffsetMove;
import io.minikafka.broker.overload.Charged;
import io.minikafka.broker.security.Access;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.api.ShareGroupHeartbeat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;

/** Groups of every type, in the states that they stay in. */
public final class ChargedGroups {
    private static final int PARTITIONS = 12;

    private final GroupHarness harness;

    ChargedGroups(long memoryBytes) {
        harness = new GroupHarness(TestGroupConfig.of(
                        1_000,
                        1_800_000,
                        45_000,
                        3_000,
                        0,
                        new GroupConfig.Limits(1_000, 4_096, memoryBytes),
                        GroupHarness.EXPIRY)
                .with(new TestLiveSettings()));
        harness.setTopic("orders", PARTITIONS);
        harness.setTopic("counts", PARTITIONS);
    }

    public static Stream<Named<Supplier<Charged>>> kinds() {
        return Stream.of(
                kind("a group with one offset", 5_000, (all, id) -> all.commit(id, 1, "")),
                loaded("a loaded group with one offset", 5_000, (all, id) -> all.commit(id, 1, "")),
                kind("a group with many offsets", 1_000, (all, id) -> all.commit(id, PARTITIONS, "")),
                kind("offsets with metadata", 500, (all, id) -> all.commit(id, PARTITIONS, "✓" + id + id)),
                kind("a consumer group with a member", 1_000, ChargedGroups::consumer),
                kind(
                        "an abandoned consumer group",
                        1_000,
                        (all, id) -> all.consumer(id).leave()),
                loaded(
                        "a loaded empty consumer group",
                        3_000,
                        (all, id) -> all.consumer(id).leave()),
                kind(
                        "a long history",
                        100,
                        (all, id) -> IntStream.range(0, 20)
                                .forEach(i -> all.consumer(id).leave())),
                kind("a classic group with a member", 1_000, ChargedGroups::classic),
                kind(
                        "an abandoned classic group",
                        1_000,
                        (all, id) -> all.classic(id).leave()),
                kind("a share group with a member", 1_000, (all, id) -> all.share(id, 0)),
                kind("an abandoned share group", 2_000, ChargedGroups::abandonedShare),
                kind("a share group with start offsets", 500, ChargedGroups::startOffsets),
                kind("a streams group with a member", 500, ChargedGroups::streams),
                kind("an abandoned streams group", 500, ChargedGroups::abandonedStreams),
                loaded("a loaded empty streams group", 500, ChargedGroups::abandonedStreams));
    }

    private static Named<Supplier<Charged>> kind(String name, int count, BiConsumer<ChargedGroups, String> create) {
        return Named.of(name, () -> filled(count, create).charged(count));
    }

    private static Named<Supplier<Charged>> loaded(String name, int count, BiConsumer<ChargedGroups, String> create) {
        return Named.of(name, () -> {
            ChargedGroups groups = filled(count, create);
            groups.harness.restart();
            return groups.charged(count);
        });
    }

    private static ChargedGroups filled(int count, BiConsumer<ChargedGroups, String> create) {
        ChargedGroups groups = new ChargedGroups(1L << 30);
        IntStream.range(0, count).forEach(i -> create.accept(groups, newId()));
        return groups;
    }

    private Charged charged(int count) {
        return new Charged(
                count,
                harness.coordinator.memory()::chargedBytes,
                () -> harness.coordinator.close().join());
    }

    static String newId() {
        return UUID.randomUUID().toString();
    }

    GroupHarness harness() {
        return harness;
    }

    /** Each request that comes from a socket has its own copies of texts. */
    private static String copy(String text) {
        return String.valueOf(text.toCharArray());
    }

    void commit(String groupId, int partitions, String metadata) {
        assertThat(tryCommit(groupId, partitions, metadata))
                .as("the commit is accepted")
                .isTrue();
    }

    boolean tryCommit(String groupId, int partitions, String metadata) {
        List<OffsetCommit.Partition> offsets = IntStream.range(0, partitions)
                .mapToObj(p -> new OffsetCommit.Partition(
                        new TopicPartition(copy("orders"), p), Optional.empty(), 1, copy(metadata)))
                .toList();
        return harness.commit(new OffsetCommit.Request(groupId, "", -1, offsets)).stream()
                .allMatch(Optional::isEmpty);
    }

    TestMember consumer(String groupId) {
        TestMember member = harness.member(newId());
        member.groupId = groupId;
        member.topics = List.of(copy("orders"));
        return member.join().beat();
    }

    ClassicTestMember classic(String groupId) {
        ClassicTestMember member = new ClassicTestMember(harness);
        member.groupId = groupId;
        member.join().joined();
        member.sync(Map.of(
                        member.id,
                        GroupHarness.orders(IntStream.range(0, PARTITIONS).toArray())))
                .synced();
        return member;
    }

    void share(String groupId, int epoch) {
        ShareHeartbeat heartbeat = ShareHeartbeat.ofJson(
                new ShareGroupHeartbeat.Request(groupId, copy(groupId), epoch, copy("app"), List.of(copy("orders"))),
                copy("10.0.0.1"));
        outcome(new ShareGroups(harness.coordinator).heartbeat(Access.BROKER, groupId, heartbeat));
    }

    void abandonedShare(String groupId) {
        share(groupId, 0);
        share(groupId, MemberHeartbeat.LEAVE);
    }

    void startOffsets(String groupId) {
        String topicId = harness.topics.get("orders").id();
        List<OffsetMove> moves = IntStream.range(0, PARTITIONS)
                .mapToObj(p -> new OffsetMove(
                        GroupHarness.order(p), topicId, 0, 0, 100, OffsetMove.How.TO, 1, OptionalLong.empty()))
                .toList();
        outcome(new GroupsOfKind(harness.coordinator, GroupType.SHARE)
                .alterOffsets(Access.BROKER, groupId, new OffsetReset("10.0.0.1", false, false, moves)));
    }

    private TestStreamThread streams(String groupId) {
        TestStreamThread thread = new TestStreamThread(newId());
        for (int i = 0; i < 3; i++) {
            beat(groupId, thread);
            thread.reconcile();
            thread.reconcile();
        }
        return thread;
    }

    void abandonedStreams(String groupId) {
        TestStreamThread thread = streams(groupId);
        thread.epoch = MemberHeartbeat.LEAVE;
        beat(groupId, thread);
    }

    private void beat(String groupId, TestStreamThread thread) {
        thread.take(outcome(new StreamsGroups(harness.coordinator)
                .heartbeat(groupId, thread.request(), new TestConnection(), topics -> new CompletableFuture<>())));
    }
}
