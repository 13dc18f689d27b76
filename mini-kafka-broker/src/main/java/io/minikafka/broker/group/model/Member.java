package io.minikafka.broker.group.model;

import io.minikafka.broker.group.classic.MemberIdentity;
import io.minikafka.common.TopicPartition;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A member of a consumer group (KIP-848) as it is stored: all that a restarted broker needs to continue with it. Immutable.
 *
 * @param epoch of its last answer
 * @param previousEpoch its epoch before that, for a member whose last answer was lost; 0 for none
 * @param owned all partitions that it may believe to own: those of its last answer, and those that it has not revoked yet
 */
public record Member(
        MemberIdentity identity,
        MemberSubscription subscription,
        int epoch,
        int previousEpoch,
        SortedMap<TopicPartition, Ownership> owned,
        MemberDetails details) {
    public Member {
        owned = Collections.unmodifiableSortedMap(owned);
    }

    public static Member joining(MemberIdentity identity, MemberSubscription subscription, MemberDetails details) {
        return new Member(identity, subscription, 0, 0, new TreeMap<>(), details);
    }

    public String id() {
        return identity.memberId();
    }

    /** For people. */
    public String name() {
        return identity.name();
    }

    /** The partitions of its last answer. */
    public SortedSet<TopicPartition> assigned() {
        SortedSet<TopicPartition> assigned = new TreeSet<>();
        owned.forEach((partition, ownership) -> {
            if (ownership.assigned()) {
                assigned.add(partition);
            }
        });
        return assigned;
    }

    /** Whether these are the partitions of its last answer. */
    public boolean isAssigned(Set<TopicPartition> partitions) {
        int count = 0;
        for (Map.Entry<TopicPartition, Ownership> one : owned.entrySet()) {
            if (one.getValue().assigned()) {
                count++;
                if (!partitions.contains(one.getKey())) {
                    return false;
                }
            }
        }
        return count == partitions.size();
    }

    public boolean hasToRevoke() {
        return !owned.values().stream().allMatch(Ownership::assigned);
    }

    /**
     * The partitions that it has to revoke and for which {@code named} has a witness: a partition of the same topic that it keeps,
     * and that it got at the same time or later. A Kafka client that names the witness has prepared both. So if it omits the
     * other one, it has revoked it.
     */
    public Set<TopicPartition> witnessedBy(Set<TopicPartition> named) {
        Map<String, Integer> latest = new HashMap<>(); // by topic
        owned.forEach((partition, ownership) -> {
            if (ownership.assigned() && named.contains(partition)) {
                latest.merge(partition.topic(), ownership.sinceEpoch(), Math::max);
            }
        });
        Set<TopicPartition> witnessed = new HashSet<>();
        owned.forEach((partition, ownership) -> {
            if (!ownership.assigned() && ownership.sinceEpoch() <= latest.getOrDefault(partition.topic(), -1)) {
                witnessed.add(partition);
            }
        });
        return witnessed;
    }

    /** Empty unless the member has owned the partition without a break since its answer of {@code sinceEpoch}, or longer. */
    public Optional<Ownership> ownedSince(int sinceEpoch, TopicPartition partition) {
        return Optional.ofNullable(owned.get(partition)).filter(ownership -> ownership.sinceEpoch() <= sinceEpoch);
    }

    public Member with(MemberIdentity newIdentity, MemberSubscription newSubscription) {
        boolean same = newIdentity.equals(identity) && newSubscription.equals(subscription);
        return same ? this : new Member(newIdentity, newSubscription, epoch, previousEpoch, owned, details);
    }

    public Member with(MemberDetails newDetails) {
        return newDetails.equals(details)
                ? this
                : new Member(identity, subscription, epoch, previousEpoch, owned, newDetails);
    }

    /** Releases each partition that is not in {@code kept}. */
    public Member keeping(Set<TopicPartition> kept) {
        if (kept.containsAll(owned.keySet())) {
            return this;
        }
        SortedMap<TopicPartition, Ownership> rest = new TreeMap<>(owned);
        rest.keySet().retainAll(kept);
        return new Member(identity, subscription, epoch, previousEpoch, rest, details);
    }

    /**
     * The member after an answer.
     *
     * @param assigned what the answer lists, with the ids of the topics; everything else is to be revoked
     */
    public Member answered(int newEpoch, Map<TopicPartition, String> assigned, long nowNanos) {
        SortedMap<TopicPartition, Ownership> now = new TreeMap<>();
        owned.forEach((partition, ownership) -> now.put(partition, ownership.toBeRevoked(nowNanos)));
        assigned.forEach((partition, topicId) -> {
            Ownership before = owned.get(partition);
            now.put(partition, before == null ? Ownership.assigned(topicId, newEpoch) : before.assignedAgain());
        });
        return new Member(identity, subscription, newEpoch, newEpoch == epoch ? previousEpoch : epoch, now, details);
    }
}
