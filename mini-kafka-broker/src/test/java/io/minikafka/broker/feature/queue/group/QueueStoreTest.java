package io.minikafka.broker.feature.queue.group;

import static io.minikafka.broker.group.GroupHarness.GROUP;
import static io.minikafka.broker.group.GroupHarness.order;
import static io.minikafka.broker.group.GroupHarness.outcome;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.feature.queue.core.DeadRun;
import io.minikafka.broker.feature.queue.core.Head;
import io.minikafka.broker.feature.queue.core.Page;
import io.minikafka.broker.feature.queue.core.Position;
import io.minikafka.broker.feature.queue.core.QueueWrite;
import io.minikafka.broker.feature.queue.core.Run;
import io.minikafka.broker.feature.queue.group.QueueStore.Loaded;
import io.minikafka.broker.feature.queue.group.QueueStore.Report;
import io.minikafka.broker.feature.queue.group.QueueStore.Write;
import io.minikafka.broker.feature.queue.group.QueueStore.Written;
import io.minikafka.broker.group.GroupHarness;
import io.minikafka.broker.group.GroupLag;
import io.minikafka.broker.group.GroupsOfKind;
import io.minikafka.broker.group.LeaderLag;
import io.minikafka.broker.group.OffsetReset;
import io.minikafka.broker.group.TestGroupConfig;
import io.minikafka.broker.group.model.GroupConfig;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.group.offsets.OffsetMove;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.Authorizer;
import io.minikafka.common.QueueCount;
import io.minikafka.common.QueueLimit;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.AlterOffsets;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.DeleteShareGroupOffsets;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.NamedOutcome;
import io.minikafka.common.api.QueueState;
import io.minikafka.common.api.ShareGroupHeartbeat;
import io.minikafka.common.api.TopicIdPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.testing.Seeds;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** What the coordinator stores for share groups. Each call goes through JSON, as it does from another broker. */
final class QueueStoreTest {
    private static final Position SOME = new Position(17, 90, 3, 7);
    private static final Page PAGE = new Page(
            0,
            List.of(new Run(17, 17, 2, Long.MAX_VALUE), new Run(40, 44, 0, 0)),
            List.of(new DeadRun(50, 50, 5, "no \"such\" user")));

    private GroupHarness harness = new GroupHarness();

    private final QueueStore store = new QueueStore() {
        @Override
        public CompletableFuture<Loaded> loadPart(Load load) {
            return send(QueueJson.request(load)).thenApply(QueueJson::loaded);
        }

        @Override
        public CompletableFuture<Written> write(String group, List<Write> writes) {
            return send(QueueJson.request(group, writes)).thenApply(QueueJson::written);
        }

        @Override
        public CompletableFuture<Set<String>> topics(String group) {
            return shares().topics(group);
        }

        private CompletableFuture<QueueState.Fields> send(QueueState.Request request) {
            QueueState.Request arrived = new QueueState.Request(request.method(), request.readResult(asJson(request)));
            return QueueJson.serve(arrived, shares()).thenApply(result -> request.readResult(asJson(result)));
        }

        private JsonObject asJson(ApiMessage message) {
            return Json.readObject("message", new ByteArrayInputStream(Json.bytes(message)));
        }
    };

    private ShareGroups shares() {
        return new ShareGroups(harness.coordinator);
    }

    private TopicIdPartition id(int partition) {
        return new TopicIdPartition(
                order(partition), harness.topics.get("orders").id());
    }

    private Loaded load(int partition) {
        return outcome(store.load(GROUP, id(partition), 4, "host"));
    }

    private Write change(int partition, String owner, long number, Position position, Page... pages) {
        return new Write(
                id(partition), new QueueWrite(owner, number, Optional.of(position), List.of(pages)), Optional.empty());
    }

    private List<Boolean> write(Write... writes) {
        return outcome(store.write(GROUP, List.of(writes))).stored();
    }

    /** Partition 0 has {@link #SOME} and {@link #PAGE}. Returns the owner. */
    private String storeSome() {
        String owner = load(0).head().owner();
        assertThat(write(change(0, owner, 1, SOME, PAGE))).containsExactly(true);
        return owner;
    }

    private DescribeQueues.Group described() {
        return described(Access.BROKER);
    }

    private DescribeQueues.Group described(Access access) {
        GroupLag lag = new GroupLag(
                harness.coordinator,
                (partition, offset) -> OptionalLong.of(1_000 - offset),
                () -> 1_000,
                Runnable::run,
                LeaderLag.NONE);
        return outcome(shares().describe(access, List.of(GROUP), lag)).groups.get(0);
    }

    private AlterOffsets.Moved alter(OffsetMove.How how, long value, boolean dryRun) {
        OffsetMove move = new OffsetMove(order(0), id(0).topicId, 4, 0, 100, how, value, OptionalLong.empty());
        OffsetReset reset = new OffsetReset(Access.BROKER.host(), dryRun, false, List.of(move));
        return outcome(new GroupsOfKind(harness.coordinator, GroupType.SHARE).alterOffsets(Access.BROKER, GROUP, reset))
                .get(0);
    }

    private List<NamedOutcome> deleteOffsets(String... topics) {
        return outcome(shares().deleteOffsets(
                                Access.BROKER, new DeleteShareGroupOffsets.Request(GROUP, List.of(topics))))
                .topics;
    }

    /** What compaction would leave. */
    private Map<String, String> compacted() {
        Map<String, String> last = new LinkedHashMap<>();
        for (StateRecord record : harness.store.records()) {
            String key = new String(record.key(), StandardCharsets.UTF_8);
            last.remove(key);
            record.value().ifPresent(value -> last.put(key, new String(value, StandardCharsets.UTF_8)));
        }
        return last;
    }

    private static void assertFails(ErrorCode code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    @Test
    void whatWasWrittenIsLoadedAfterARestartAndItsOwnerGoesOn() {
        assertThat(load(0).head().position()).isEqualTo(Position.NOT_BEGUN);
        String owner = storeSome();

        harness.restart();

        assertThat(write(change(0, owner, 2, SOME))).containsExactly(true);
        Loaded loaded = load(0);
        assertThat(loaded.head().position()).isEqualTo(SOME);
        assertThat(loaded.pages()).containsExactly(PAGE);
        assertThat(write(change(0, owner, 3, SOME))).containsExactly(false);
    }

    @Test
    void theRecordsHaveTheDocumentedForm() {
        storeSome();

        assertThat(compacted())
                .containsEntry(
                        "{'type':'queue','group':'billing','topicId':'id-1','partition':0}".replace('\'', '"'),
                        "{'topic':'orders','start':17,'next':90,'epoch':3,'unfinished':7,'leaderEpoch':4,'owner':'made-up-1','write':1}"
                                .replace('\'', '"'))
                .containsEntry(
                        "{'type':'queuePage','group':'billing','topicId':'id-1','partition':0,'slot':0}"
                                .replace('\'', '"'),
                        ("{'runs':[[17,17,2,9223372036854775807],[40,44,0,0]],"
                                        + "'dead':[{'first':50,'last':50,'deliveryCount':5,'reason':'no \\'such\\' user'}]}")
                                .replace('\'', '"'));
    }

    @Test
    void theWritesOfOneCallAreOneBatchAndAFencedOneDoesNotStopTheOthers() {
        String first = load(0).head().owner();
        String second = load(1).head().owner();
        int appends = harness.store.appends();
        Write[] writes = {
            change(0, first, 1, SOME, PAGE), change(2, first, 1, SOME), change(1, second, 1, Position.at(5))
        };

        assertThat(write(writes)).containsExactly(true, false, true);
        assertThat(write(writes)).containsExactly(true, false, true);

        assertThat(harness.store.appends()).isEqualTo(appends + 1);
    }

    @Test
    void aWriteThatCouldNotBeAppendedIsStoredWhenItIsRepeated() {
        Write write = change(0, load(0).head().owner(), 1, SOME, PAGE);
        harness.store.fail(true);
        assertFails(ErrorCode.KAFKA_STORAGE_ERROR, () -> write(write));
        harness.store.fail(false);

        assertThat(write(write)).containsExactly(true);

        harness.restart();
        assertThat(load(0).pages()).containsExactly(PAGE);
    }

    @Test
    void nothingIsAnsweredBeforeItIsSettled() {
        List<Write> writes = List.of(change(0, load(0).head().owner(), 1, SOME, PAGE));
        CompletableFuture<Void> settled = new CompletableFuture<>();
        harness.store.settleWith(settled);

        List<CompletableFuture<?>> calls = List.of(
                store.write(GROUP, writes),
                store.write(GROUP, writes),
                store.position(GROUP, id(0)),
                store.load(GROUP, id(1), 4, ""));

        assertThat(calls).noneMatch(CompletableFuture::isDone);
        settled.complete(null);
        assertThat(calls).allSatisfy(call -> assertThat(call).isCompleted());
    }

    @Test
    void aLargeStateComesInParts() {
        Page[] pages = IntStream.range(0, 100)
                .mapToObj(slot -> new Page(
                        slot,
                        IntStream.range(0, 128)
                                .map(i -> slot * 256 + 2 * i)
                                .mapToObj(at -> new Run(at, at, 1, at))
                                .toList(),
                        List.of()))
                .toArray(Page[]::new);
        write(change(0, load(0).head().owner(), 1, new Position(0, 25_600, 0, 12_800), pages));

        assertThat(outcome(store.loadPart(new QueueStore.Load(GROUP, id(0), "", 4, Head.NO_OWNER, 0)))
                        .more())
                .isTrue();
        assertThat(load(0).pages()).containsExactly(pages);
    }

    @Test
    void aLoadIsRefusedForAnOldLeaderAnUnknownTopicAndAConsumerGroup() {
        assertFails(
                ErrorCode.UNKNOWN_TOPIC_ID,
                () -> outcome(store.load(GROUP, new TopicIdPartition(order(0), "other"), 4, "")));
        assertFails(ErrorCode.INVALID_GROUP_ID, () -> outcome(store.load("", id(0), 4, "")));
        assertThat(harness.store.records()).isEmpty();

        load(0);
        assertFails(ErrorCode.FENCED_LEADER_EPOCH, () -> outcome(store.load(GROUP, id(0), 3, "")));

        harness.delete(GROUP);
        harness.joined("a");
        assertFails(ErrorCode.GROUP_ID_NOT_FOUND, () -> load(0));
    }

    @Test
    void askingForThePositionCreatesNothingAndLeavesTheOwner() {
        assertThat(outcome(store.position(GROUP, id(0)))).isEqualTo(Position.NOT_BEGUN);
        assertThat(harness.store.records()).isEmpty();
        String owner = storeSome();

        assertThat(outcome(store.position(GROUP, id(0)))).isEqualTo(SOME);
        assertThat(write(change(0, owner, 2, SOME))).containsExactly(true);
    }

    @Test
    void aPartitionThatIsAddedLaterBeginsAtItsFirstRecord() {
        load(1);
        harness.restart();

        harness.setTopic("orders", 6);

        assertThat(load(3).head().position()).isEqualTo(Position.NOT_BEGUN);
        assertThat(load(5).head().position()).isEqualTo(Position.at(0));
        assertThat(load(4).head().position()).isEqualTo(Position.at(0));
    }

    @Test
    void aDeletedTopicLosesItsStateAlsoIfTheCoordinatorWasDown() {
        storeSome();
        harness.recreateTopic("orders", 4);
        assertThat(compacted()).hasSize(1);

        storeSome();
        harness.setTopicWhileDown("orders", 4);
        harness.restart();

        assertThat(compacted()).hasSize(1);
        assertThat(load(0).head().position()).isEqualTo(Position.NOT_BEGUN);
    }

    @Test
    void alteringOffsetsForgetsUnfinishedRecordsAndFencesTheLeader() {
        String owner = storeSome();
        assertThat(alter(OffsetMove.How.BY, -7, true).offset).isEqualTo(10);
        assertThat(outcome(store.position(GROUP, id(0)))).isEqualTo(SOME);

        AlterOffsets.Moved moved = alter(OffsetMove.How.TO, 30, false);
        harness.restart();

        assertThat(List.of(moved.oldOffset, moved.offset)).containsExactly(17L, 30L);
        assertThat(write(change(0, owner, 2, SOME))).containsExactly(false);
        assertThat(load(0).head().position()).isEqualTo(Position.at(30, 4));
        assertThat(load(0).pages()).isEmpty();
    }

    @Test
    void alteringOffsetsCreatesTheGroupUnlessItIsADryRun() {
        alter(OffsetMove.How.TO, 30, true);
        assertThat(described().error)
                .hasValueSatisfying(error -> assertThat(error.code).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND));

        alter(OffsetMove.How.TO, 30, false);

        assertThat(described().partitions)
                .extracting(partition -> partition.progress.startOffset)
                .containsExactly(30L, -1L, -1L, -1L);
    }

    @Test
    void offsetsOfAGroupWithMembersStay() {
        storeSome();
        outcome(shares().heartbeat(
                        Access.BROKER,
                        GROUP,
                        ShareHeartbeat.ofJson(
                                new ShareGroupHeartbeat.Request(GROUP, "a", 0, "", List.of("orders")), "")));

        assertFails(ErrorCode.NON_EMPTY_GROUP, () -> alter(OffsetMove.How.TO, 30, false));
        assertFails(ErrorCode.NON_EMPTY_GROUP, () -> deleteOffsets("orders"));
    }

    @Test
    void deletingOffsetsOrTheGroupLeavesNoRecordAndFencesTheLeader() {
        assertFails(ErrorCode.GROUP_ID_NOT_FOUND, () -> deleteOffsets("orders"));
        String owner = storeSome();

        assertThat(deleteOffsets("orders", "other"))
                .extracting(topic -> topic.error.map(error -> error.code))
                .containsExactly(Optional.empty(), Optional.of(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION));
        assertThat(compacted()).hasSize(1);
        assertThat(write(change(0, owner, 2, SOME))).containsExactly(false);

        String next = storeSome();
        assertThat(harness.delete(GROUP)).isEmpty();
        assertThat(write(change(0, next, 2, SOME))).containsExactly(false);
        assertThat(compacted()).isEmpty();
    }

    @Test
    void theLagCountsUnfinishedAndNewRecordsThatTheLogStillHas() {
        storeSome();
        DescribeQueues.Partition partition = described().partitions.get(0);

        assertThat(partition.progress.lag).isEqualTo(7 + 10);
        assertThat(partition.progress.oldestMs).hasValue(17);
        assertThat(List.of(QueueCount.READY, QueueCount.WAITING_BACKOFF, QueueCount.DEAD))
                .map(partition::count)
                .containsExactly(15L, 1L, 1L);

        harness.logStart = 43;
        assertThat(described().partitions.get(0).progress.lag).isEqualTo(3 + 10);
        harness.logStart = 95;
        assertThat(described().partitions.get(0).progress.lag).isEqualTo(5);
    }

    @Test
    void aReportIsShownWithoutBeingStoredUntilTheNextLoad() {
        String owner = storeSome();
        int appends = harness.store.appends();
        Report report = new Report(
                Map.of(QueueCount.HELD, 4L, QueueCount.DROPPED, 9L),
                List.of(new QueueLimit("a.limit", OptionalLong.of(40))),
                Optional.of("too large"));

        write(new Write(id(0), new QueueWrite(owner, 1, Optional.empty(), List.of()), Optional.of(report)));

        DescribeQueues.Partition partition = described().partitions.get(0);
        assertThat(harness.store.appends()).isEqualTo(appends);
        assertThat(List.of(QueueCount.READY, QueueCount.HELD, QueueCount.DROPPED))
                .map(partition::count)
                .containsExactly(13L, 4L, 9L);
        assertThat(partition.limits).singleElement().hasToString("a.limit (offset 40)");
        assertThat(partition.deadLetterError).contains("too large");
        load(0);
        assertThat(described().partitions.get(0).count(QueueCount.HELD)).isZero();
    }

    @Test
    void aDescriptionLeavesOutTheTopicsThatTheClientMayNotSeeAndTheirMembers() {
        storeSome();
        harness.setTopic("jobs", 1);
        for (String topic : List.of("jobs", "orders")) {
            ShareGroupHeartbeat.Request join =
                    new ShareGroupHeartbeat.Request(GROUP, "reads " + topic, 0, "", List.of(topic));
            outcome(shares().heartbeat(Access.BROKER, GROUP, ShareHeartbeat.ofJson(join, "")));
        }

        DescribeQueues.Group group = described(new Access("User:ann", "", new AllBut("orders")));

        assertThat(group.partitions)
                .extracting(partition -> partition.partition.topic())
                .containsExactly("jobs");
        assertThat(group.members).extracting(member -> member.memberId).containsExactly("reads jobs");
    }

    private record AllBut(String hidden) implements Authorizer {
        @Override
        public boolean allows(String principal, String host, AclOperation operation, ResourceType type, String name) {
            return !name.equals(hidden);
        }

        @Override
        public boolean allowsAny(String principal, String host, AclOperation operation, ResourceType type) {
            return true;
        }

        @Override
        public void refused(String principal, String host, AclOperation operation, ResourceType type, String name) {}

        @Override
        public long version() {
            return 0;
        }
    }

    @Test
    void aGroupAboveItsMemoryHasItsWritesStoredAndItsLeadersTold() {
        harness = new GroupHarness(TestGroupConfig.of(
                1_000, 60_000, 45_000, 3_000, 0, new GroupConfig.Limits(10, 16, 13_600), GroupHarness.EXPIRY));
        String owner = load(0).head().owner();
        Page large = new Page(0, List.of(), List.of(new DeadRun(1, 1, 1, "x".repeat(1_000))));

        assertThat(outcome(store.write(GROUP, List.of(change(0, owner, 1, new Position(1, 2, 0, 1), large)))))
                .isEqualTo(new Written(List.of(true), true));
        assertThat(outcome(store.write(GROUP, List.of(change(0, owner, 2, Position.at(2), Page.free(0))))))
                .isEqualTo(new Written(List.of(true), false));

        harness.setTopic("orders", 10);
        assertFails(ErrorCode.GROUP_MAX_SIZE_REACHED, () -> load(9));
    }

    @Test
    void theWholeLogAndTheCompactedOneGiveWhatWasWrittenLast() {
        Random random = new Random(Seeds.one());
        SortedMap<Integer, Page> pages = new TreeMap<>();
        for (int step = 0; step < 100; step++) {
            if (random.nextInt(10) == 0) {
                harness.delete(GROUP);
                pages.clear();
            }
            Loaded loaded = load(0);
            assertThat(loaded.pages()).containsExactlyElementsOf(pages.values());
            int slot = random.nextInt(4);
            long offset = slot * 256L + random.nextInt(256);
            Page page = random.nextBoolean()
                    ? Page.free(slot)
                    : new Page(slot, List.of(new Run(offset, offset, step, step)), List.of());
            pages.compute(slot, (same, old) -> page.isFree() ? null : page);
            write(change(0, loaded.head().owner(), 1, new Position(0, 1_024, 0, pages.size()), page));

            if (random.nextInt(3) == 0) {
                Map<String, String> kept = compacted();
                harness = new GroupHarness();
                kept.forEach(harness::put);
            }
            harness.restart();
        }
    }
}
