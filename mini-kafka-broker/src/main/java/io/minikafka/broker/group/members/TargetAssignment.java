package io.minikafka.broker.group.members;

import io.minikafka.broker.group.assignor.Assignor;
import io.minikafka.broker.group.assignor.Assignor.Candidate;
import io.minikafka.broker.group.assignor.Assignor.Claim;
import io.minikafka.broker.group.assignor.Assignor.Input;
import io.minikafka.broker.group.assignor.Assignor.Strength;
import io.minikafka.broker.group.assignor.Assignors;
import io.minikafka.broker.group.model.Cause;
import io.minikafka.broker.group.model.GroupTopic;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.broker.group.model.Member;
import io.minikafka.common.TopicPartition;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The owners that partitions will have when all members have revoked what they have to.
 *
 * @param assignor the name of the assignor that computed it
 * @param standbyByMember the partitions that each member follows without owning them
 * @param topics the subscribed topics for which it was computed
 * @param cause the reason for its last change
 */
public record TargetAssignment(
        String assignor,
        Map<String, SortedSet<TopicPartition>> byMember,
        Map<String, SortedSet<TopicPartition>> standbyByMember,
        SortedMap<String, GroupTopic> topics,
        Cause cause) {
    static TargetAssignment none(Cause cause) {
        return new TargetAssignment(Assignors.DEFAULT.name(), Map.of(), Map.of(), new TreeMap<>(), cause);
    }

    public SortedSet<TopicPartition> of(String memberId) {
        return byMember.getOrDefault(memberId, Collections.emptySortedSet());
    }

    public SortedSet<TopicPartition> standbyOf(String memberId) {
        return standbyByMember.getOrDefault(memberId, Collections.emptySortedSet());
    }

    /** Gives the part of one member to its successor. */
    TargetAssignment inherited(String from, String to, Cause newCause) {
        return new TargetAssignment(
                assignor, moved(byMember, from, to), moved(standbyByMember, from, to), topics, newCause);
    }

    private static <V> Map<String, V> moved(Map<String, V> byId, String from, String to) {
        Map<String, V> changed = new HashMap<>(byId);
        Optional.ofNullable(changed.remove(from)).ifPresent(value -> changed.put(to, value));
        return changed;
    }

    /** Whether both are equal, except for the cause. */
    boolean sameAs(TargetAssignment other) {
        return assignor.equals(other.assignor)
                && byMember.equals(other.byMember)
                && standbyByMember.equals(other.standbyByMember)
                && topics.equals(other.topics);
    }

    /** Whether the partition's topic is the one with this id. */
    public boolean isOf(String topicId, TopicPartition partition) {
        GroupTopic topic = topics.get(partition.topic());
        return topic != null && topic.id().equals(topicId);
    }

    /** The next target assignment of these members. */
    static TargetAssignment next(
            TargetAssignment previous, Collection<Member> members, GroupTopics topics, Cause cause) {
        SortedMap<String, GroupTopic> wanted = topics(members, topics);
        SortedMap<String, Integer> counts = new TreeMap<>();
        wanted.forEach((name, topic) -> counts.put(name, topic.partitionCount()));
        Assignor assignor = Assignors.mostNamed(members.stream()
                .flatMap(member -> member.subscription().assignor().stream())
                .toList());
        Input input = new Input(
                members.stream()
                        .map(member -> new Candidate(
                                member.id(),
                                member.identity().instanceId(),
                                member.subscription().topics()))
                        .toList(),
                counts,
                claims(previous, members));
        return new TargetAssignment(assignor.name(), assignor.assign(input), Map.of(), wanted, cause);
    }

    static SortedMap<String, GroupTopic> topics(Collection<Member> members, GroupTopics topics) {
        SortedMap<String, GroupTopic> existing = new TreeMap<>();
        subscribedBy(members).forEach(name -> topics.topic(name).ifPresent(topic -> existing.put(name, topic)));
        return existing;
    }

    /** Reads each set of the {@code Subscriptions} once. */
    static SortedSet<String> subscribedBy(Collection<Member> members) {
        Set<SortedSet<String>> distinct = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Member member : members) {
            distinct.add(member.subscription().names());
            distinct.add(member.subscription().regex().topics());
        }
        TreeSet<String> subscribed = new TreeSet<>();
        distinct.forEach(subscribed::addAll);
        return subscribed;
    }

    /** For each partition the strongest claim: to own it, to wait for it, or to be about to revoke it. */
    private static Map<TopicPartition, Claim> claims(TargetAssignment previous, Collection<Member> members) {
        Map<TopicPartition, Claim> claims = new HashMap<>();
        for (Member member : members) {
            member.owned()
                    .forEach((partition, ownership) -> claim(
                            claims,
                            partition,
                            member.id(),
                            ownership.assigned() ? Strength.ASSIGNED : Strength.PENDING_REVOCATION));
            for (TopicPartition partition : previous.of(member.id())) {
                claim(claims, partition, member.id(), Strength.PLANNED);
            }
        }
        return claims;
    }

    private static void claim(
            Map<TopicPartition, Claim> claims, TopicPartition partition, String memberId, Strength strength) {
        Claim other = claims.get(partition);
        if (other == null || strength.compareTo(other.strength()) > 0) {
            claims.put(partition, new Claim(memberId, strength));
        }
    }
}
