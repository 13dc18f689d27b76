package io.minikafka.broker.group;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.coordinator.CoordinatorClock;
import io.minikafka.broker.coordinator.MemoryTopic;
import io.minikafka.broker.feature.queue.group.ShareKind;
import io.minikafka.broker.feature.streams.StreamsKind;
import io.minikafka.broker.group.model.GroupConfig;
import io.minikafka.broker.group.model.GroupTopic;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.broker.group.model.LiveSettings;
import io.minikafka.broker.group.model.LogEnds;
import io.minikafka.broker.group.model.MemberConnection;
import io.minikafka.broker.log.SteadyClock;
import io.minikafka.broker.security.Access;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.api.DeleteGroups;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.api.OffsetFetch;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;

/** A coordinator in line: no thread, a clock moved by hand, a store in memory; and members to play with. */
public final class GroupHarness {
    public static final String GROUP = "billing";
    public static final GroupConfig.Expiry EXPIRY = new GroupConfig.Expiry(Duration.ofDays(7), Duration.ofMinutes(10));

    public final TestClock clock = TestClock.standing();
    public final MemoryTopic store = new MemoryTopic();
    public final Map<String, GroupTopic> topics = new TreeMap<>();
    final Map<TopicPartition, Long> endsAfterLoss = new TreeMap<>();
    final GroupConfig config;
    public GroupCoordinator coordinator;
    long openTransactionFrom = Long.MAX_VALUE; // an offset in all partitions
    public long logStart; // of all partitions
    private int madeUpIds;
    private int topicIds;

    static {
        // a line for each event is what an operator wants, not a simulation of a hundred thousand
        ((Logger) LoggerFactory.getLogger(GroupHarness.class.getPackageName())).setLevel(Level.WARN);
    }

    public GroupHarness() {
        this(LiveSettings.DEFAULTS);
    }

    GroupHarness(LiveSettings live) {
        this(TestGroupConfig.of(
                        1_000, 1_800_000, 45_000, 3_000, 100, new GroupConfig.Limits(1_000, 16, 64 << 20), EXPIRY)
                .with(live));
    }

    public GroupHarness(GroupConfig config) {
        this.config = config;
        topics.put("orders", newTopic(4));
        start();
    }

    private void start() {
        coordinator = new GroupCoordinator(
                config,
                store,
                new LogEnds() {
                    @Override
                    public Fetch.Offsets offsets(TopicPartition partition) {
                        return logOf(partition);
                    }

                    @Override
                    public Map<TopicPartition, Long> afterLoss() {
                        return endsAfterLoss;
                    }
                },
                new CoordinatorClock(clock, new SteadyClock(clock), ImmediateEventExecutor.INSTANCE),
                ImmediateEventExecutor.INSTANCE,
                () -> "made-up-" + ++madeUpIds);
        coordinator
                .withKinds(List.of(ShareKind.KIND, StreamsKind.KIND))
                .load(topics())
                .join();
    }

    private Fetch.Offsets logOf(TopicPartition partition) {
        long end = 100L + partition.partition();
        return new Fetch.Offsets(end, Math.min(end, openTransactionFrom), logStart);
    }

    /** As after {@code kill -9}: what is not in the store is gone. */
    public void restart() {
        clock.forgetTimers();
        start();
    }

    /** As a broker that was stopped for so long. */
    void restartAfterMs(long ms) {
        clock.forgetTimers();
        clock.advanceMs(ms);
        start();
    }

    GroupTopics topics() {
        return new TestTopics(topics);
    }

    private GroupTopic newTopic(int partitions) {
        return new GroupTopic("id-" + ++topicIds, partitions, clock.millis(), 0);
    }

    /** Creates it, or gives it more partitions. */
    public void setTopic(String topic, int partitions) {
        topics.merge(
                topic,
                newTopic(partitions),
                (now, other) -> new GroupTopic(
                        now.id(),
                        partitions,
                        now.createdMs(),
                        now.hasGrown() || partitions == now.partitionCount()
                                ? now.initialPartitions()
                                : now.partitionCount()));
        coordinator.topicsChanged(topics()).join();
    }

    /** The next start finds it. */
    public void setTopicWhileDown(String topic, int partitions) {
        topics.put(topic, newTopic(partitions));
    }

    /** Deletes and creates it before the coordinator hears of either. */
    public void recreateTopic(String topic, int partitions) {
        setTopicWhileDown(topic, partitions);
        coordinator.topicsChanged(topics()).join();
    }

    public void deleteTopic(String topic) {
        topics.remove(topic);
        coordinator.topicsChanged(topics()).join();
    }

    /** Puts a record of the group there that no coordinator of this version writes. */
    public void put(String key, String value) {
        store.put(GROUP, key, value);
    }

    public TestMember member(String id) {
        return new TestMember(this, id);
    }

    /** A member that has joined. */
    public TestMember joined(String id) {
        TestMember member = member(id);
        member.join();
        return member;
    }

    public DescribeGroups.Group described() {
        return coordinator
                .describe(Access.BROKER, new DescribeGroups.Request(List.of(GROUP)))
                .join()
                .groups
                .get(0);
    }

    /** Owner of each partition of orders that has one, as the broker tells. */
    Map<TopicPartition, String> owners() {
        Map<TopicPartition, String> owners = new TreeMap<>();
        described().partitions.forEach(p -> p.owner.ifPresent(owner -> owners.put(p.partition, owner)));
        return owners;
    }

    public List<Optional<ErrorCode>> commit(String memberId, int epoch, long offset, TopicPartition... partitions) {
        List<OffsetCommit.Partition> elements = Arrays.stream(partitions)
                .map(partition -> new OffsetCommit.Partition(partition, Optional.empty(), offset, ""))
                .toList();
        return commit(new OffsetCommit.Request(GROUP, memberId, epoch, elements));
    }

    public List<Optional<ErrorCode>> commit(OffsetCommit.Request request) {
        return outcome(coordinator.commit(Access.BROKER, request, Optional.empty(), () -> {})).partitions.stream()
                .map(element -> element.error.map(error -> error.code))
                .toList();
    }

    public long committed(TopicPartition partition) {
        return coordinator
                .fetch(Access.BROKER, new OffsetFetch.Request(GROUP, Optional.of(List.of(partition))))
                .join()
                .partitions
                .get(0)
                .offset;
    }

    public Optional<ErrorCode> delete(String groupId) {
        return coordinator
                .delete(Access.BROKER, new DeleteGroups.Request(List.of(groupId)))
                .join()
                .groups
                .get(0)
                .error
                .map(error -> error.code);
    }

    public ConsumerGroupHeartbeat.Result send(ConsumerGroupHeartbeat.Request request, MemberConnection from) {
        return outcome(coordinator.heartbeat(request, from));
    }

    public static <T> T outcome(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof BrokerException) {
                throw (BrokerException) e.getCause();
            }
            throw e;
        }
    }

    public static TopicPartition order(int partition) {
        return new TopicPartition("orders", partition);
    }

    public static List<TopicPartition> orders(int... partitions) {
        return IntStream.of(partitions).mapToObj(GroupHarness::order).toList();
    }
}
