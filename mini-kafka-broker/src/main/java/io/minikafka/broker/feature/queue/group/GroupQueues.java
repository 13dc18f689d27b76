package io.minikafka.broker.feature.queue.group;

import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.feature.queue.core.DeadRun;
import io.minikafka.broker.feature.queue.core.Head;
import io.minikafka.broker.feature.queue.core.Page;
import io.minikafka.broker.feature.queue.core.Position;
import io.minikafka.broker.feature.queue.core.StoredQueue;
import io.minikafka.broker.group.Group;
import io.minikafka.broker.group.members.GroupParts;
import io.minikafka.broker.group.model.GroupOffset;
import io.minikafka.broker.group.model.GroupTopic;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.group.model.OffsetChange;
import io.minikafka.broker.group.model.OffsetOrigin;
import io.minikafka.broker.group.model.StartOffsets;
import io.minikafka.broker.group.store.GroupContext;
import io.minikafka.broker.group.store.GroupMemory;
import io.minikafka.common.QueueCount;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ListPositions;
import io.minikafka.common.api.TopicIdPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The stored state of one share group. Each change is written first, and only then applied. On the coordinator's owner only.
 *
 * <p>All partitions of a topic get their heads together. So a partition without a head, of a topic with heads, was added later,
 * and begins at its first record.
 */
final class GroupQueues implements StartOffsets {
    /** What a share group without members and state takes more than an idle consumer group. */
    static final int GROUP_BYTES = 330;

    private final String groupId;
    private final GroupContext context;
    private final Supplier<GroupTopics> topics;
    private final Map<GroupQueue.Key, GroupQueue> queues;
    private final GroupMemory.Account memory;
    private long lastStoredMs;

    private GroupQueues(GroupParts group, Map<GroupQueue.Key, GroupQueue> queues) {
        this.groupId = group.id();
        this.context = group.context();
        this.topics = group.topics();
        this.queues = queues;
        this.memory = context.memory().account(groupId);
    }

    /** Stores a new share group, whose memory counts for {@code host}. */
    static GroupQueues create(GroupParts group, String host) {
        GroupContext context = group.context();

        GroupQueues created = new GroupQueues(group, new HashMap<>());
        created.memory.usedBy(host);
        created.memory.checkWithoutMembers(GROUP_BYTES, ErrorCode.GROUP_MAX_SIZE_REACHED);
        context.write(List.of(QueueRecords.group(group.id(), context.clock().epochMillis())));
        created.memory.set(GROUP_BYTES);
        return created;
    }

    static GroupQueues loaded(GroupParts group, QueueRecords.Replay from) {
        GroupQueues loaded = new GroupQueues(group, from.queues);
        loaded.memory.set(GROUP_BYTES + bytesOf(from.queues.values()));
        return loaded;
    }

    /** Empty unless the group is a share group. */
    static Optional<GroupQueues> of(Group group) {
        return group.as(ShareKind.KIND).map(ShareMembers::queues);
    }

    /** Throws a {@link BrokerException} with GROUP_ID_NOT_FOUND unless the group is a share group. */
    static GroupQueues require(Group group) {
        return of(group).orElseThrow(() -> GroupType.SHARE.notFound(group.id()));
    }

    /** As {@link #position(TopicIdPartition)}, for a group of any type. */
    static Position positionOf(Group group, TopicIdPartition id) {
        return of(group).map(queues -> queues.position(id)).orElse(Position.NOT_BEGUN);
    }

    private static long bytesOf(Collection<GroupQueue> some) {
        return some.stream().mapToLong(queue -> queue.state.bytes()).sum();
    }

    /** @throws BrokerException UNKNOWN_TOPIC_ID if the topic is deleted, or if this broker does not know it yet */
    static GroupTopic requireTopic(GroupTopics topics, TopicIdPartition id) {
        return topics.topicOf(id.partition)
                .filter(topic -> topic.id().equals(id.topicId))
                .orElseThrow(() -> BrokerException.ofElement(
                        ErrorCode.UNKNOWN_TOPIC_ID,
                        "the group coordinator knows no partition " + id.partition + " of topic id " + id.topicId));
    }

    Optional<GroupQueue> find(TopicIdPartition id) {
        return Optional.ofNullable(queues.get(GroupQueue.Key.of(id)));
    }

    /** Where the group is in a partition, also in one that was added and has no head yet. */
    Position position(TopicIdPartition id) {
        return find(id).map(queue -> queue.state.head().position())
                .orElseGet(() ->
                        queues.containsKey(new GroupQueue.Key(id.topicId, 0)) ? Position.at(0) : Position.NOT_BEGUN);
    }

    @Override
    public ListPositions.Position positionIn(ListPositions.Replica replica) {
        Position position = position(replica.id);
        long dead = find(replica.id).stream()
                .flatMap(queue -> queue.state.pages().stream())
                .flatMap(page -> page.dead().stream())
                .filter(run -> run.last() >= replica.logStartOffset)
                .mapToLong(DeadRun::first)
                .min()
                .orElse(-1);
        return new ListPositions.Position(
                replica.id.partition, groupId, true, position.start(), position.epoch(), dead);
    }

    @Override
    public SortedSet<String> topics() {
        SortedSet<String> names = new TreeSet<>();
        queues.values().stream().filter(queue -> queue.existsIn(topics.get())).forEach(queue -> names.add(queue.topic));
        return names;
    }

    private GroupQueue findOrAdd(TopicIdPartition id, String host) {
        GroupTopic topic = requireTopic(topics.get(), id);
        memory.usedBy(host);
        if (find(id).isEmpty()) {
            Position position = position(id);
            Map<GroupQueue, StoredQueue.Change> added = new LinkedHashMap<>();
            for (int partition = 0; partition < topic.partitionCount(); partition++) {
                GroupQueue queue = new GroupQueue(new GroupQueue.Key(topic.id(), partition));
                queue.topic = id.partition.topic();
                if (!queues.containsKey(queue.key)) {
                    added.put(queue, queue.state.reset(position));
                }
            }
            memory.checkWithoutMembers(memory.bytes() + bytesOf(added.keySet()), ErrorCode.GROUP_MAX_SIZE_REACHED);
            store(added);
        }
        return find(id).orElseThrow();
    }

    QueueStore.Loaded load(QueueStore.Load load) {
        GroupQueue queue = findOrAdd(load.partition(), load.host());
        String owner = load.owner();
        if (owner.equals(Head.NO_OWNER)) {
            owner = context.memberIds().get();
            store(Map.of(queue, queue.state.load(load.leaderEpoch(), owner)));
            queue.report = Optional.empty();
            queue.processedByOwner = 0;
        }
        List<Page> pages = queue.state.pagesFrom(owner, load.fromSlot());
        boolean more = !pages.isEmpty()
                && queue.state.hasPagesAfter(pages.get(pages.size() - 1).slot());
        return new QueueStore.Loaded(queue.state.head(), pages, more);
    }

    /** Stores the writes of a leader. The memory limit never refuses them, because workers have processed the records already. */
    QueueStore.Written write(List<QueueStore.Write> writes) {
        Map<GroupQueue, StoredQueue.Change> changes = new LinkedHashMap<>();
        List<Boolean> stored = new ArrayList<>();
        for (QueueStore.Write write : writes) {
            stored.add(find(write.partition())
                    .filter(queue -> accepts(queue, write, changes))
                    .isPresent());
        }
        boolean begins = changes.keySet().stream()
                .anyMatch(queue -> !queue.state.head().position().hasBegun());
        store(changes);
        if (begins) {
            context.log().sync(); // if this start were lost, the next one would skip the records that have come since
        }
        return new QueueStore.Written(stored, memory.isFull());
    }

    private static boolean accepts(
            GroupQueue queue, QueueStore.Write write, Map<GroupQueue, StoredQueue.Change> changes) {
        if (changes.containsKey(queue)) {
            return false; // it would be checked against the state before the first one
        }
        try {
            queue.state.write(write.write()).ifPresent(change -> changes.put(queue, change));
        } catch (BrokerException fenced) {
            return false;
        }
        if (write.report().isPresent()) {
            queue.report = write.report();
            long processed = write.report().get().counts().getOrDefault(QueueCount.PROCESSED, queue.processedByOwner);
            queue.processed += Math.max(0, processed - queue.processedByOwner);
            queue.processedByOwner = processed;
        }
        return true;
    }

    /**
     * Moves these partitions. Their leaders are refused when they write next.
     *
     * @param how {@link StoredQueue#reset} or {@link StoredQueue#purge}
     */
    void move(
            Map<TopicIdPartition, Position> positions,
            String host,
            BiFunction<StoredQueue, Position, StoredQueue.Change> how) {
        Map<GroupQueue, StoredQueue.Change> changes = new LinkedHashMap<>();
        positions.forEach((id, position) -> {
            GroupQueue queue = findOrAdd(id, host);
            changes.put(queue, how.apply(queue.state, position));
        });
        store(changes);
        context.log().sync();
        changes.keySet().forEach(queue -> queue.report = Optional.empty());
    }

    @Override
    public void copy(List<OffsetChange> copied, String host) {
        Map<GroupQueue, StoredQueue.Change> changes = new LinkedHashMap<>();
        for (OffsetChange change : copied) {
            GroupQueue queue = findOrAdd(change.partition(), host);
            changes.put(queue, queue.state.copy(Position.at(change.offset(), change.leaderEpoch())));
        }
        store(changes);
    }

    @Override
    public Map<TopicPartition, GroupOffset> begun() {
        return queues.values().stream()
                .filter(queue -> queue.existsIn(topics.get())
                        && queue.state.head().position().hasBegun())
                .collect(Collectors.toMap(GroupQueue::partition, queue -> offset(queue.state.head())));
    }

    /** Every release marks a start offset that a mirror has copied, so an offset without the mark is not a copy. */
    private static GroupOffset offset(Head head) {
        return new GroupOffset(
                head.position().start(),
                "",
                head.owner().equals(Head.MIRROR) ? OffsetOrigin.SOURCE : OffsetOrigin.LOCAL);
    }

    private void store(Map<GroupQueue, StoredQueue.Change> changes) {
        List<StateRecord> records = new ArrayList<>();
        changes.forEach((queue, change) -> QueueRecords.addChange(groupId, queue, change, records));
        context.write(records);
        lastStoredMs = changes.isEmpty() ? lastStoredMs : context.clock().epochMillis();
        changes.forEach((queue, change) -> {
            long before = queues.put(queue.key, queue) == null ? 0 : queue.state.bytes();
            queue.state.apply(change);
            memory.set(memory.bytes() + queue.state.bytes() - before);
        });
    }

    @Override
    public void removeTopics(Set<String> names) {
        remove(queue -> names.contains(queue.topic), List.of());
    }

    @Override
    public boolean isEmpty() {
        return queues.isEmpty();
    }

    @Override
    public long lastStoredMs() {
        return lastStoredMs;
    }

    void removeDeletedTopics() {
        remove(queue -> !queue.existsIn(topics.get()), List.of());
    }

    void delete() {
        remove(queue -> true, List.of(QueueRecords.noGroup(groupId)));
    }

    private void remove(Predicate<GroupQueue> which, List<StateRecord> last) {
        List<GroupQueue> removed = queues.values().stream().filter(which).toList();
        List<StateRecord> records = new ArrayList<>();
        removed.forEach(queue -> QueueRecords.addRemoval(groupId, queue, records));
        records.addAll(last);
        context.write(records);
        removed.forEach(queue -> queues.remove(queue.key));
        memory.set(memory.bytes() - bytesOf(removed));
    }

    void close() {
        memory.set(0);
    }
}
