package io.minikafka.broker.group;

import io.minikafka.broker.group.members.Members;
import io.minikafka.broker.group.model.CommittedOffset;
import io.minikafka.broker.group.model.GroupDescription;
import io.minikafka.broker.group.model.GroupListing;
import io.minikafka.broker.group.model.GroupState;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.group.model.LogEnds;
import io.minikafka.broker.group.offsets.GroupOffsets;
import io.minikafka.broker.group.store.Rebalance;
import io.minikafka.broker.group.verdict.Departure;
import io.minikafka.broker.group.verdict.GroupActivity;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.api.ListGroups;
import io.minikafka.common.api.PartitionLag;
import io.minikafka.common.rpc.RpcError;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** A group as requests of both protocols, metrics and the console show it. */
public final class GroupView {
    private final Group group;
    private final GroupTopics topics;
    private final LogEnds logEnds;

    GroupView(Group group, GroupTopics topics, LogEnds logEnds) {
        this.group = group;
        this.topics = topics;
        this.logEnds = logEnds;
    }

    /** A group that does not exist, or that is not described because of this error. */
    static DescribeGroups.Group dead(String groupId, Optional<RpcError> error) {
        return new DescribeGroups.Group(
                groupId,
                GroupState.DEAD.wireName(),
                GroupType.CONSUMER.wireName(),
                Optional.empty(),
                0,
                List.of(),
                List.of(),
                List.of(),
                error);
    }

    static GroupDescription deadForKafka(String groupId, Optional<RpcError> refusal) {
        GroupListing none = new GroupListing(groupId, GroupType.CLASSIC, GroupState.DEAD, "");
        return new GroupDescription(none, 0, "", List.of(), refusal);
    }

    /** For Kafka's clients. A group without members until now is a classic one for them. */
    static GroupListing listed(Group group) {
        Members members = group.members();
        if (hasOnlyOffsets(group)) {
            return new GroupListing(group.id(), GroupType.CLASSIC, members.state(), "");
        }
        return new GroupListing(
                group.id(),
                members.type(),
                members.state(),
                group.journal().metadata().classicType().orElse(group.protocolType()));
    }

    /** Whether the group has never had a member: its consumers choose their partitions themselves. */
    private static boolean hasOnlyOffsets(Group group) {
        return group.kind().isEmpty()
                && group.members().size() == 0
                && group.journal().metadata().epoch() == 0;
    }

    static ListGroups.Group listedInJson(Group group) {
        return new ListGroups.Group(
                group.id(),
                group.members().state().wireName(),
                group.members().type().wireName());
    }

    static GroupDescription describedForKafka(Group group) {
        return new GroupDescription(
                listed(group),
                group.epoch(),
                group.members().protocol().orElse(""),
                group.members().described(),
                Optional.empty());
    }

    DescribeGroups.Group described() {
        Members members = group.members();
        Optional<DescribeGroups.Streams> streams = members.streams();
        return new DescribeGroups.Group(
                group.id(),
                members.state().wireName(),
                members.type().wireName(),
                members.protocol(),
                group.epoch(),
                members.described().stream().map(GroupView::member).toList(),
                group.members().commitsOffsets()
                        ? partitions(streams.map(TaskLag::inputs).orElseGet(members::subscribedTopics))
                        : List.of(),
                group.journal().history().latest().stream()
                        .map(GroupView::rebalance)
                        .toList(),
                Optional.empty(),
                streams);
    }

    /** For metrics, without times. */
    Observed observed() {
        Map<String, Long> rebalances = new TreeMap<>();
        group.journal().history().counts().forEach((cause, count) -> rebalances.put(cause.wireName(), count));
        return new Observed(
                activity(),
                group.members().size(),
                rebalances,
                group.journal().resets,
                !hasOnlyOffsets(group),
                partitions(group.members().subscribedTopics()));
    }

    GroupActivity activity() {
        Members members = group.members();
        long emptySinceMs = group.journal().metadata().emptySinceMs();
        Map<TopicPartition, Long> commitTimesMs = new HashMap<>();
        Predicate<String> isLeftNow = members.leftTopics();
        Map<String, Boolean> isLeft = new HashMap<>();
        Map<String, Boolean> isAbandoned = new HashMap<>();
        long idleUpToMs = group.context().idleUpToMs();
        for (TopicPartition partition : group.offsets().partitions()) {
            CommittedOffset commit = group.offsets().of(partition).orElseThrow();
            long timeMs = commit.commitTimeMs();
            if (timeMs > emptySinceMs) {
                long lastMs =
                        GroupOffsets.lastRepetitionMs(timeMs, group.context().loadedMs());
                commitTimesMs.put(partition, timeMs > group.journal().movedMs ? lastMs : 0);
            }
            String topic = partition.topic();
            boolean isEmpty = members.size() == 0;
            isLeft.merge(topic, isEmpty ? commit.isLeft() : isLeftNow.test(topic), Boolean::logicalAnd);
            isAbandoned.merge(topic, isEmpty && Math.max(timeMs, emptySinceMs) <= idleUpToMs, Boolean::logicalAnd);
        }
        isLeft.values().removeIf(is -> !is);
        isAbandoned.values().removeIf(is -> !is);
        Set<String> inUse = new HashSet<>(members.subscribedTopics());
        inUse.addAll(members.describedTopics());
        return new GroupActivity(
                group.id(),
                group.context().clock().epochMillis(),
                members.size() > 0,
                members.type() == GroupType.CONSUMER,
                inUse,
                isLeft.keySet(),
                isAbandoned.keySet(),
                commitTimesMs,
                departures());
    }

    private Map<TopicPartition, List<Departure>> departures() {
        return Departures.in(
                group.journal().history().latest(), group.context().clock().epochMillis());
    }

    /** The source of a {@link GroupObservation}. */
    record Observed(
            GroupActivity activity,
            int members,
            Map<String, Long> rebalances,
            int resets,
            boolean hasHadMembers,
            List<PartitionLag> partitions) {}

    private static DescribeGroups.Rebalance rebalance(Rebalance rebalance) {
        return new DescribeGroups.Rebalance(
                rebalance.timeMs(),
                rebalance.epoch(),
                rebalance.cause().kind().wireName(),
                rebalance.cause().memberId(),
                rebalance.cause().detail(),
                rebalance.moves().stream()
                        .map(move -> new DescribeGroups.Move(
                                move.partition(),
                                move.from(),
                                move.to(),
                                rebalance.name(move.from()),
                                rebalance.name(move.to())))
                        .toList());
    }

    public static DescribeGroups.Member member(GroupDescription.Member member) {
        return new DescribeGroups.Member(
                member.identity().memberId(),
                member.identity().instanceId(),
                member.identity().clientId(),
                member.identity().host(),
                member.epoch(),
                List.copyOf(member.subscription().topics()),
                List.copyOf(member.assigned()));
    }

    /** Those that are owned or have a commit, and all others of their topics and of the subscribed topics. */
    private List<PartitionLag> partitions(Set<String> subscribed) {
        Map<TopicPartition, String> owners = group.members().owners();
        Set<TopicPartition> partitions = group.offsets().partitions();
        partitions.addAll(owners.keySet());
        Set<String> wholeTopics = new TreeSet<>(subscribed);
        if (partitions.isEmpty()) { // its consumers may get stuck before their first commit
            departures().forEach((partition, all) -> {
                if (Departure.areSuspicious(all)) {
                    wholeTopics.add(partition.topic());
                }
            });
        }
        if (!hasOnlyOffsets(group)) {
            partitions.forEach(partition -> wholeTopics.add(partition.topic()));
        }
        wholeTopics.stream().flatMap(topics::partitionsOf).forEach(partitions::add);
        return partitions.stream()
                .map(partition -> partition(partition, Optional.ofNullable(owners.get(partition))))
                .toList();
    }

    private PartitionLag partition(TopicPartition partition, Optional<String> owner) {
        return partition(partition, owner, group.offsets().offsetOf(partition), logEnds.offsets(partition));
    }

    static PartitionLag partition(TopicPartition partition, Optional<String> owner, long committed, Fetch.Offsets log) {
        long end = log.highWatermark;
        if (end == LogEnds.UNKNOWN.highWatermark) {
            return new PartitionLag(partition, owner, committed, 0, 0, 0, Optional.empty());
        }
        long lag = Math.max(0, end - Math.max(committed, log.logStartOffset)); // deleted records are no lag
        return new PartitionLag(
                partition,
                owner,
                committed,
                end,
                log.lastStableOffset,
                lag,
                lag == 0 ? Optional.of(0L) : Optional.empty());
    }
}
