package io.minikafka.broker.group;

import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.group.classic.ClassicMembers;
import io.minikafka.broker.group.model.CommittedOffset;
import io.minikafka.broker.group.model.Member;
import io.minikafka.broker.group.model.MemberDetails;
import io.minikafka.broker.group.model.Subscriptions;
import io.minikafka.broker.group.offsets.PendingOffsets;
import io.minikafka.broker.group.store.GroupMemory;
import io.minikafka.broker.group.store.GroupMetadata;
import io.minikafka.broker.group.store.GroupRecords;
import io.minikafka.common.TopicPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the records of one group say, as far as they have been read. Keeps the {@link GroupMemory} up to date. */
final class LoadedGroup {
    private static final Logger LOG = LoggerFactory.getLogger(LoadedGroup.class);

    private final String id;
    private final GroupMemory.Account offsetMemory;
    private final GroupMemory.Account memberMemory;
    private final SortedMap<String, Member> members = new TreeMap<>();
    private final Map<TopicPartition, CommittedOffset> offsets = new HashMap<>();
    private final Map<Long, PendingOffsets> pending = new HashMap<>(); // by producer id
    private final Set<String> dropped = new TreeSet<>();
    private final Map<GroupKind<?>, GroupKind.Replay<?>> replays = new LinkedHashMap<>();
    private Optional<ClassicMembers> classic = Optional.empty();
    private Optional<GroupMetadata> metadata = Optional.empty();
    private Subscriptions subscriptions = Subscriptions.NONE;
    private String memberRecordType = GroupRecords.MEMBER;
    private boolean tooLarge;

    LoadedGroup(String id, GroupMemory memory) {
        this.id = id;
        this.offsetMemory = memory.account(id);
        this.memberMemory = memory.accountOfMembers(id);
    }

    void put(TopicPartition partition, Optional<CommittedOffset> offset) {
        CommittedOffset before = offset.isPresent() ? offsets.put(partition, offset.get()) : offsets.remove(partition);
        offsetMemory.set(offsetMemory.bytes()
                + offset.map(GroupMemory::bytesOf).orElse(0L)
                - (before == null ? 0 : GroupMemory.bytesOf(before)));
    }

    /** The offsets of an earlier epoch belong to a transaction whose end was lost. */
    void putPending(long producerId, short producerEpoch, TopicPartition partition, Optional<CommittedOffset> offset) {
        PendingOffsets known = pending.get(producerId);
        long bytesBefore = known == null ? 0 : known.bytes();
        if (offset.isPresent()) {
            if (known == null || known.producerEpoch() != producerEpoch) {
                known = PendingOffsets.none(producerEpoch);
                pending.put(producerId, known);
            }
            known.offsets().put(partition, offset.get());
        } else if (known != null) {
            known.offsets().remove(partition);
            if (known.offsets().isEmpty()) {
                pending.remove(producerId);
            }
        }
        offsetMemory.set(offsetMemory.bytes() - bytesBefore + (known == null ? 0 : known.bytes()));
    }

    /** A group changes its type only while it is empty, so all members that are left at the end have one type of record. */
    void put(String recordType, String memberId, Optional<Member> member) {
        if (member.isPresent()) {
            memberRecordType = recordType;
        }
        if (tooLarge && member.isPresent()) {
            dropped.add(memberId);
            return;
        }
        Optional<Member> before = Optional.ofNullable(members.remove(memberId));
        long bytesBefore =
                subscriptions.bytes() + before.map(GroupMemory::bytesOf).orElse(0L);
        subscriptions = subscriptions.replacing(before, member);
        member.ifPresent(now -> members.put(memberId, subscriptions.shared(now)));
        dropped.remove(memberId);
        memberMemory.set(memberMemory.bytes()
                - bytesBefore
                + subscriptions.bytes()
                + member.map(GroupMemory::bytesOf).orElse(0L));
    }

    void putClassic(Optional<ClassicMembers> newMembers) {
        long before = classic.map(GroupMemory::bytesOf).orElse(0L);
        classic = newMembers.filter(members -> !tooLarge);
        memberMemory.set(
                memberMemory.bytes() + classic.map(GroupMemory::bytesOf).orElse(0L) - before);
    }

    void putMetadata(Optional<GroupMetadata> newMetadata) {
        metadata = newMetadata;
    }

    GroupKind.Replay<?> replayOf(GroupKind<?> kind) {
        return replays.computeIfAbsent(kind, GroupKind::newReplay);
    }

    /** An older release skips the records of a share group, and may have given its id to a consumer group. That group wins. */
    Optional<GroupKind<?>> kind() {
        return replays.keySet().stream()
                .filter(kind -> kind instanceof GroupKind.WithCommits || !isConsumerGroup())
                .filter(kind -> replays.get(kind).exists())
                .findFirst();
    }

    long memberBytes() {
        return memberMemory.bytes();
    }

    /** They join again. Their records are removed when the group is loaded. */
    void dropMembers() {
        LOG.error(
                "group {}: its {} members take {} bytes of memory, which is more than there is for groups; they have to"
                        + " join again, committed offsets are kept",
                id,
                members.size() + classic.map(all -> all.members().size()).orElse(0),
                memberMemory.bytes());
        tooLarge = true;
        dropped.addAll(members.keySet());
        members.clear();
        subscriptions = Subscriptions.NONE;
        classic = Optional.empty();
        memberMemory.set(0);
    }

    /** What has been loaded counts no longer, because the {@link Group} does, or because the shard is closed. */
    void release() {
        offsetMemory.set(0);
        memberMemory.set(0);
    }

    /** Tombstones for the members that were dropped. */
    List<StateRecord> removals() {
        List<StateRecord> removals = new ArrayList<>();
        if (tooLarge) {
            removals.add(GroupRecords.noClassic(id));
            dropped.forEach(memberId -> removals.add(GroupRecords.noMember(memberRecordType, id, memberId)));
        }
        return removals;
    }

    boolean exists() {
        return isConsumerGroup() || kind().isPresent();
    }

    private boolean isConsumerGroup() {
        return metadata.isPresent()
                || classic.isPresent()
                || !members.isEmpty()
                || !offsets.isEmpty()
                || !pending.isEmpty();
    }

    /** Without the time since when it is empty if it has members, whatever an older record says. */
    GroupMetadata metadata() {
        GroupMetadata stored = metadata.orElse(GroupMetadata.NEW);
        int epoch = members.values().stream().mapToInt(Member::epoch).reduce(stored.epoch(), Math::max);
        int generation = classic.map(all -> all.generation().id()).orElse(0);
        boolean isEmpty = members.isEmpty() && classic.isEmpty();
        return new GroupMetadata(
                Math.max(epoch, generation),
                isEmpty ? stored.emptySinceMs() : GroupMetadata.NOT_EMPTY,
                stored.classicType());
    }

    Map<TopicPartition, CommittedOffset> offsets() {
        return offsets;
    }

    Map<Long, PendingOffsets> pending() {
        return pending;
    }

    /** Leaves out members of another type, which remain if a record was unreadable or a tombstone could not be written. They join again. */
    Collection<Member> members() {
        boolean hasKind = kind().isPresent();
        return members.values().stream()
                .filter(member -> member.details().equals(MemberDetails.NONE) != hasKind)
                .toList();
    }

    Optional<ClassicMembers> classic() {
        return classic;
    }

    /** No log of this broker has two owners of a partition. In a damaged one, the later owner counts. */
    void settleConflicts() {
        Map<TopicPartition, String> owners = new HashMap<>();
        for (String memberId : List.copyOf(members.keySet())) {
            for (TopicPartition partition :
                    List.copyOf(members.get(memberId).owned().keySet())) {
                String other = owners.putIfAbsent(partition, memberId);
                if (other != null) {
                    boolean later = sinceEpoch(memberId, partition) > sinceEpoch(other, partition);
                    owners.put(partition, later ? memberId : other);
                    takeFrom(later ? other : memberId, partition);
                    LOG.error(
                            "group {}: the log names {} and {} as owners of {}; {} keeps it",
                            id,
                            other,
                            memberId,
                            partition,
                            owners.get(partition));
                }
            }
        }
    }

    private int sinceEpoch(String memberId, TopicPartition partition) {
        return members.get(memberId).owned().get(partition).sinceEpoch();
    }

    private void takeFrom(String memberId, TopicPartition partition) {
        Set<TopicPartition> rest = new TreeSet<>(members.get(memberId).owned().keySet());
        rest.remove(partition);
        members.computeIfPresent(memberId, (id, member) -> member.keeping(rest));
    }
}
