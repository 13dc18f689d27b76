package io.minikafka.broker.group.members;

import io.minikafka.broker.group.model.Member;
import io.minikafka.broker.group.model.Subscriptions;
import io.minikafka.broker.group.store.GroupMemory;
import io.minikafka.common.TopicPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The members of a consumer group, with the owners of partitions and with sums. Immutable; a change visits no other member. */
record MemberTable(
        SortedArrayMap<String, Member> members,
        SortedArrayMap<TopicPartition, String> owners,
        Subscriptions subscriptions,
        long memberBytes,
        int classicMembers) {
    static final MemberTable EMPTY =
            new MemberTable(new SortedArrayMap<>(), new SortedArrayMap<>(), Subscriptions.NONE, 0, 0);

    /**
     * The members that differ between two tables.
     *
     * @param before the old states of those that have changed or left
     * @param after the new states of those that have changed or joined
     * @param left the ids of those that have left
     */
    record Changes(List<Member> before, List<Member> after, List<String> left) {
        boolean isEmpty() {
            return before.isEmpty() && after.isEmpty();
        }
    }

    static Map<TopicPartition, String> ownersAmong(Collection<Member> members) {
        Map<TopicPartition, String> owners = new HashMap<>();
        members.forEach(member -> member.owned().keySet().forEach(partition -> owners.put(partition, member.id())));
        return owners;
    }

    /** In the order of their ids. */
    List<Member> all() {
        return members.values();
    }

    Optional<Member> get(String memberId) {
        return members.get(memberId);
    }

    Optional<String> ownerOf(TopicPartition partition) {
        return owners.get(partition);
    }

    boolean hasOwners() {
        return !owners.values().isEmpty();
    }

    boolean hasClassicMembers() {
        return classicMembers > 0;
    }

    long bytes() {
        return memberBytes + subscriptions.bytes();
    }

    /** Adds or replaces a member, or removes it if {@code after} is empty. Fails if a partition would get a second owner. */
    MemberTable with(String groupId, String memberId, Optional<Member> after) {
        Optional<Member> before = get(memberId);
        SortedMap<TopicPartition, Optional<String>> moves = new TreeMap<>();
        owned(before).forEach(partition -> moves.put(partition, Optional.empty()));
        for (TopicPartition partition : owned(after)) {
            if (!moves.keySet().remove(partition)) {
                ownerOf(partition).ifPresent(other -> {
                    throw new IllegalStateException(
                            "group " + groupId + ": " + partition + " would belong to " + other + " and " + memberId);
                });
                moves.put(partition, Optional.of(memberId));
            }
        }
        Subscriptions next = subscriptions.replacing(before, after);
        return new MemberTable(
                members.with(new TreeMap<>(Map.of(memberId, after.map(next::shared)))),
                owners.with(moves),
                next,
                memberBytes - bytesOf(before) + bytesOf(after),
                classicMembers - countIfClassic(before) + countIfClassic(after));
    }

    Changes changesSince(MemberTable earlier) {
        Changes changes = new Changes(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        members.forEachChangeSince(earlier.members, (before, after) -> {
            before.ifPresent(changes.before()::add);
            after.ifPresentOrElse(
                    changes.after()::add,
                    () -> changes.left().add(before.orElseThrow().id()));
        });
        return changes;
    }

    private static Set<TopicPartition> owned(Optional<Member> member) {
        return member.isPresent() ? member.get().owned().keySet() : Set.of();
    }

    private static long bytesOf(Optional<Member> member) {
        return member.isPresent() ? GroupMemory.bytesOf(member.get()) : 0;
    }

    private static int countIfClassic(Optional<Member> member) {
        return member.isPresent() && !member.get().subscription().protocols().isEmpty() ? 1 : 0;
    }
}
