package io.minikafka.broker.feature.queue.group;

import io.minikafka.broker.coordinator.DeadlineTimer;
import io.minikafka.broker.group.classic.LeavingMember;
import io.minikafka.broker.group.classic.MemberIdentity;
import io.minikafka.broker.group.members.GroupParts;
import io.minikafka.broker.group.members.Members;
import io.minikafka.broker.group.members.MembersOfKind;
import io.minikafka.broker.group.members.ShortInterval;
import io.minikafka.broker.group.model.GroupConfig;
import io.minikafka.broker.group.model.GroupDescription;
import io.minikafka.broker.group.model.GroupState;
import io.minikafka.broker.group.model.GroupTopic;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.group.model.MemberHeartbeat;
import io.minikafka.broker.group.model.StartOffsets;
import io.minikafka.broker.group.model.Subscriptions;
import io.minikafka.broker.group.store.GroupContext;
import io.minikafka.broker.group.store.GroupLog;
import io.minikafka.broker.group.store.GroupMemory;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The members of a share group. Each has all partitions of its topics, so nothing is rebalanced and nothing is stored: a new
 * coordinator adopts a member whose heartbeat names its topics. On the coordinator's owner only.
 */
final class ShareMembers implements MembersOfKind {
    /** A member learns of a new topic by a heartbeat, so it sends more of them while one of its topics is missing. */
    private static final int MISSING_TOPIC_INTERVAL_MS = 500;

    /** The epoch of the first member, as in Apache Kafka. */
    private static final int FIRST_EPOCH = 2;

    /** The size of an element in the list of a member's topics. */
    private static final int ASSIGNED_TOPIC_BYTES = 36;

    private final String groupId;
    private final GroupContext context;
    private final Supplier<GroupTopics> topics;
    private final GroupLog log;
    private final GroupQueues queues;
    private final GroupMemory.Account memory;
    private final DeadlineTimer timer;
    private final SortedMap<String, ShareMember> members = new TreeMap<>();
    private Subscriptions subscriptions = Subscriptions.NONE;
    private int epoch;
    private boolean topicsChangedInThisEpoch;

    /**
     * @param assigned those of its topics that existed at its last heartbeat
     * @param assignedEpoch the first epoch with this assignment
     * @param awaitsEpoch whether it has lost topics at its last heartbeat. As in Kafka, it learns that before the next epoch begins
     */
    private record ShareMember(
            MemberIdentity identity,
            SortedSet<String> topics,
            List<GroupTopic> assigned,
            int assignedEpoch,
            boolean awaitsEpoch,
            long heardNanos) {
        long bytes() {
            return GroupMemory.bytesOf(identity) + (long) ASSIGNED_TOPIC_BYTES * topics.size();
        }
    }

    ShareMembers(GroupParts group, GroupQueues queues) {
        this.groupId = group.id();
        this.context = group.context();
        this.topics = group.topics();
        this.log = group.log();
        this.queues = queues;
        this.memory = context.memory().accountOfMembers(groupId);
        this.timer = new DeadlineTimer(context.clock());
    }

    /** Grows with each change of a member or of its partitions. */
    @Override
    public int groupEpoch(int storedEpoch) {
        return epoch;
    }

    @Override
    public long bytes() {
        return GroupQueues.GROUP_BYTES;
    }

    GroupQueues queues() {
        return queues;
    }

    @Override
    public Optional<StartOffsets> startOffsets() {
        return Optional.of(queues);
    }

    ConsumerGroupHeartbeat.Result shareHeartbeat(ShareHeartbeat heartbeat) {
        context.assertOwner();
        String id = heartbeat.member().memberId();
        ShareMember before = members.get(id);
        if (before == null && heartbeat.topics().isEmpty()) {
            throw Members.unknownMember(groupId, id);
        }
        if (heartbeat.memberEpoch() == MemberHeartbeat.LEAVE) {
            remove(id, "left");
            return left(id);
        }
        if (before != null && heartbeat.memberEpoch() > epoch) {
            throw new BrokerException(
                    ErrorCode.FENCED_MEMBER_EPOCH,
                    "member " + id + " of group " + groupId + " has epoch " + heartbeat.memberEpoch()
                            + "; allowed: at most " + epoch);
        }
        ShareMember member = update(heartbeat, before);
        int intervalMs = context.config().live().share(groupId).heartbeatIntervalMs();
        boolean knowsAssignment = heartbeat.topics().isEmpty()
                && !member.awaitsEpoch()
                && heartbeat.memberEpoch() >= member.assignedEpoch();
        return new ConsumerGroupHeartbeat.Result(
                id,
                epoch,
                member.assigned().size() < member.topics().size()
                        ? ShortInterval.of(MISSING_TOPIC_INTERVAL_MS, members.size(), intervalMs)
                        : intervalMs,
                knowsAssignment ? Optional.empty() : Optional.of(partitions(member)));
    }

    static ConsumerGroupHeartbeat.Result left(String memberId) {
        return new ConsumerGroupHeartbeat.Result(memberId, MemberHeartbeat.LEAVE, 1, Optional.empty());
    }

    /** @param before null for a new member */
    private ShareMember update(ShareHeartbeat heartbeat, ShareMember before) {
        int maxSize = context.config().live().share(groupId).maxSize();
        if (before == null && members.size() >= maxSize) {
            throw new BrokerException(
                    ErrorCode.GROUP_MAX_SIZE_REACHED,
                    "group " + groupId + " has " + members.size() + " members; allowed: " + maxSize
                            + " (group.share.max.size)");
        }
        SortedSet<String> names = heartbeat.topics().isPresent()
                ? subscriptions.shared(new TreeSet<>(heartbeat.topics().get()))
                : before.topics();
        List<GroupTopic> assigned = names.stream()
                .flatMap(name -> topics.get().topic(name).stream())
                .toList();
        int assignedEpoch;
        boolean awaitsEpoch = false;
        if (before == null || !before.topics().equals(names)) {
            assignedEpoch = Math.max(epoch + 1, FIRST_EPOCH);
        } else if (!before.awaitsEpoch() && isPartOf(assigned, before.assigned())) {
            assignedEpoch = before.assignedEpoch();
            awaitsEpoch = assigned.size() < before.assigned().size();
        } else { // a change of topics begins one epoch for all members
            assignedEpoch = Math.max(topicsChangedInThisEpoch ? epoch + 1 : epoch, heartbeat.memberEpoch() + 1);
        }
        ShareMember member = new ShareMember(
                heartbeat.member(),
                names,
                assigned,
                assignedEpoch,
                awaitsEpoch,
                context.clock().nanos());
        Subscriptions next =
                subscriptions.replacing(before == null ? Collections.emptySortedSet() : before.topics(), names);
        long bytes = memory.bytes()
                + next.bytes()
                - subscriptions.bytes()
                + member.bytes()
                - (before == null ? 0 : before.bytes());
        memory.usedBy(heartbeat.member().host());
        memory.checkMembers(bytes, true);

        memory.set(bytes);
        subscriptions = next;
        members.put(heartbeat.member().memberId(), member);
        if (assignedEpoch > epoch) {
            epoch = assignedEpoch;
            topicsChangedInThisEpoch = false;
        }
        timer.setNoLaterThan(member.heardNanos() + sessionNanos(), this::endSessions);
        if (before == null) {
            log.happened(heartbeat.member().memberId() + " joined");
        }
        return member;
    }

    private static boolean isPartOf(List<GroupTopic> some, List<GroupTopic> all) {
        return some.equals(all) || new HashSet<>(all).containsAll(some);
    }

    private List<TopicPartition> partitions(ShareMember member) {
        return member.topics().stream().flatMap(topics.get()::partitionsOf).toList();
    }

    private long sessionNanos() {
        GroupConfig config = context.config();
        return TimeUnit.MILLISECONDS.toNanos(
                Math.max(config.live().share(groupId).sessionTimeoutMs(), config.minSessionTimeoutMs()));
    }

    private void endSessions() {
        context.assertOwner();
        long sessionNanos = sessionNanos();
        long leastNanos = sessionNanos;
        for (ShareMember member : List.copyOf(members.values())) {
            long leftNanos =
                    sessionNanos - (context.clock().nanosOf(member.identity().clientId()) - member.heardNanos());
            if (leftNanos <= 0) {
                remove(
                        member.identity().memberId(),
                        "sent no heartbeat for " + TimeUnit.NANOSECONDS.toMillis(sessionNanos) + " ms");
            } else {
                leastNanos = Math.min(leastNanos, leftNanos);
            }
        }
        if (!members.isEmpty()) {
            timer.setNoLaterThan(context.clock().nanos() + leastNanos, this::endSessions);
        }
    }

    private boolean remove(String memberId, String why) {
        ShareMember gone = members.remove(memberId);
        if (gone != null) {
            Subscriptions next = subscriptions.replacing(gone.topics(), Collections.emptySortedSet());
            memory.set(memory.bytes() + next.bytes() - subscriptions.bytes() - gone.bytes());
            subscriptions = next;
            epoch++;
            log.happened(memberId + " " + why);
        }
        if (members.isEmpty()) {
            timer.cancel();
            subscriptions = Subscriptions.NONE;
        }
        return gone != null;
    }

    @Override
    public List<LeavingMember.Result> leave(List<LeavingMember> leaving) {
        return leaving.stream()
                .map(each -> each.result(
                        remove(each.memberId(), "was removed")
                                ? Optional.empty()
                                : Optional.of(ErrorCode.UNKNOWN_MEMBER_ID)))
                .toList();
    }

    @Override
    public void topicsChanged() {
        topicsChangedInThisEpoch = true;
    }

    @Override
    public void removeDeletedTopics() {
        queues.removeDeletedTopics();
    }

    @Override
    public void delete() {
        queues.delete();
    }

    @Override
    public GroupType type() {
        return GroupType.SHARE;
    }

    @Override
    public GroupState state() {
        return members.isEmpty() ? GroupState.EMPTY : GroupState.STABLE;
    }

    @Override
    public int size() {
        return members.size();
    }

    /** The name of Kafka's only assignor for share groups. */
    @Override
    public Optional<String> protocol() {
        return Optional.of("simple");
    }

    /** Leaves out the assignments, because each member would repeat all partitions of its topics. */
    @Override
    public List<GroupDescription.Member> described() {
        return members.values().stream()
                .map(member -> new GroupDescription.Member(
                        member.identity(),
                        GroupType.SHARE,
                        epoch,
                        new GroupDescription.Subscription(member.topics(), Optional.empty()),
                        Collections.emptySortedSet(),
                        Collections.emptySortedSet(),
                        Optional.empty()))
                .toList();
    }

    @Override
    public Map<TopicPartition, String> owners() {
        return Map.of();
    }

    @Override
    public SortedSet<String> subscribedTopics() {
        SortedSet<String> subscribed = new TreeSet<>();
        members.values().forEach(member -> subscribed.addAll(member.topics()));
        return subscribed;
    }

    @Override
    public void close(BrokerException reason) {
        timer.cancel();
        memory.set(0);
        queues.close();
    }

    /** The requests of consumer groups get Kafka's errors. */
    @Override
    public BrokerException refusal(ErrorCode code) {
        return type().noConsumerGroup(groupId, code);
    }
}
