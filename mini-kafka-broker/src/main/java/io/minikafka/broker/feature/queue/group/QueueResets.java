package io.minikafka.broker.feature.queue.group;

import io.minikafka.broker.feature.queue.core.Position;
import io.minikafka.broker.feature.queue.core.StoredQueue;
import io.minikafka.broker.group.Group;
import io.minikafka.broker.group.OffsetReset;
import io.minikafka.broker.group.offsets.OffsetMove;
import io.minikafka.common.api.AlterOffsets;
import io.minikafka.common.api.TopicIdPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;

/** Moves the start offsets of a share group. The leaders of its partitions then lose their locks. On the coordinator's owner only. */
final class QueueResets {

    private QueueResets() {}

    /** The group must have no members. A new group becomes a share group. */
    static List<AlterOffsets.Moved> move(Group group, OffsetReset request) {
        group.requireKindOrNew(ShareKind.KIND);
        group.checkEmpty("its offsets can be moved when all of them have left");
        return reset(
                group,
                request,
                (old, move) -> Position.at(move.from(old.start()), move.leaderEpoch()),
                StoredQueue::reset);
    }

    /** Drops the unfinished records, except for the dead ones. The group may have members. */
    static List<AlterOffsets.Moved> purge(Group group, OffsetReset request) {
        GroupQueues queues = GroupQueues.require(group);
        Set<String> topics = new TreeSet<>(queues.topics());
        topics.addAll(group.members().subscribedTopics());
        return reset(group, request, (old, end) -> purgeTarget(queues, topics, old, end), StoredQueue::purge);
    }

    /** A position in another topic than {@code topics} would make the workers read that topic too. */
    private static Position purgeTarget(GroupQueues queues, Set<String> topics, Position old, OffsetMove end) {
        if (!topics.contains(end.partition().topic())) {
            throw BrokerException.ofElement(
                    ErrorCode.INVALID_PARAMS,
                    "the queue does not read topic " + end.partition().topic() + ", so it has nothing to purge there");
        }
        Optional<GroupQueue> queue = queues.find(new TopicIdPartition(end.partition(), end.topicId()));
        if (queue.isPresent() && !queue.get().state.canPurge(end.logEnd(), end.leaderEpoch())) {
            throw BrokerException.ofElement(
                    ErrorCode.INVALID_RECORD_STATE, end.partition() + whyNoPurge(queue.get().state, end));
        }
        return purged(old, end);
    }

    private static String whyNoPurge(StoredQueue queue, OffsetMove end) {
        if (end.leaderEpoch() < queue.head().leaderEpoch()) {
            return " has just got a new leader. Purge again";
        }
        String reason = queue.isDamaged()
                ? " has a damaged queue state, so the broker cannot tell which records are dead. All records from offset "
                        + queue.head().position().start()
                        + " become ordinary jobs again when a worker asks, and get dead letters only if they fail again."
                : " has a new leader or coordinator, which has not yet compared the queue with its log. Purge again"
                        + " after a worker has asked for jobs of this topic.";
        return reason + " If no job may run, stop the workers and drop all records, including dead ones, with"
                + " mini-kafka queues reset GROUP --topic " + end.partition().topic() + " --to latest";
    }

    /** The start is the first offset that stays. Workers may have finished later records, which must not be delivered again. */
    static Position purged(Position old, OffsetMove end) {
        long before = Math.max(old.start(), end.from(old.start()));
        return old.next() > before
                ? new Position(before, old.next(), old.epoch(), 0)
                : Position.at(before, end.leaderEpoch());
    }

    private static List<AlterOffsets.Moved> reset(
            Group group,
            OffsetReset request,
            BiFunction<Position, OffsetMove, Position> target,
            BiFunction<StoredQueue, Position, StoredQueue.Change> how) {
        Map<TopicIdPartition, Position> offsets = new LinkedHashMap<>();
        List<AlterOffsets.Moved> moved = new ArrayList<>();
        for (OffsetMove move : request.moves()) {
            TopicIdPartition id = new TopicIdPartition(move.partition(), move.topicId());
            Position old = GroupQueues.positionOf(group, id);
            try {
                GroupQueues.requireTopic(group.parts().topics().get(), id);
                Position position = target.apply(old, move);
                if (!request.purge() || position.start() > old.start()) { // or later jobs would lose their locks
                    offsets.put(id, position);
                }
                moved.add(new AlterOffsets.Moved(id.partition, old.start(), position.start(), Optional.empty()));
            } catch (BrokerException e) {
                moved.add(new AlterOffsets.Moved(id.partition, old.start(), -1, Optional.of(RpcError.of(e))));
            }
        }
        if (!request.dryRun() && !offsets.isEmpty()) {
            group.become(ShareKind.KIND, request.host()).queues().move(offsets, request.host(), how);
            group.parts().log().happened(offsets.size() + " offsets were moved by hand");
        }
        return moved;
    }
}
