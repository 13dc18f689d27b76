package io.minikafka.broker.group;

import io.minikafka.broker.clock.Lifetime;
import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.group.classic.ClassicMembers;
import io.minikafka.broker.group.classic.ConsumerProtocol;
import io.minikafka.broker.group.classic.JoinGroup;
import io.minikafka.broker.group.classic.JoinedGroup;
import io.minikafka.common.CopyGroup;
import io.minikafka.common.Redrive;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.AlterOffsets;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One group: its members and its committed offsets. If it has no members, the next member that joins decides its type.
 * Only a group of a {@link GroupKind.WithStartOffsets} keeps its type. On the coordinator's owner only.
 */
public final class Group {
    private final String id;
    private final GroupContext context;
    private final Supplier<GroupTopics> topics;
    private final GroupOffsets offsets;
    private final GroupJournal journal;
    private final KindTakeover takeover;
    private Members members;
    private Optional<GroupKind<?>> kind = Optional.empty(); // empty for classic and consumer groups

    private Group(
            String id, GroupContext context, Supplier<GroupTopics> topics, GroupOffsets offsets, GroupJournal journal) {
        this.id = id;
        this.context = context;
        this.topics = topics;
        this.journal = journal;
        this.offsets = offsets;
        this.takeover = new KindTakeover(context, journal);
    }

    /** A group of which nothing is stored yet. */
    static Group blank(String id, GroupContext context, Supplier<GroupTopics> topics) {
        GroupOffsets none = new GroupOffsets(id, context, topics, Map.of(), Map.of());
        Group group = new Group(id, context, topics, none, new GroupJournal(id, context, GroupMetadata.NEW, false));
        group.members = group.consumerMembers(List.of());
        return group;
    }

    /** A group as it was when the broker stopped. */
    static Group loaded(String id, GroupContext context, Supplier<GroupTopics> topics, LoadedGroup from) {
        GroupJournal journal = new GroupJournal(id, context, from.metadata(), true);
        GroupOffsets offsets = new GroupOffsets(id, context, topics, from.offsets(), from.pending());
        Group group = new Group(id, context, topics, offsets, journal);
        group.kind = from.kind();
        if (group.kind.isPresent()) {
            group.members = from.replayOf(group.kind.get()).load(group.parts(List.copyOf(from.members())));
            return group;
        }
        Optional<ClassicMembers> classic = from.classic()
                .or(() -> from.metadata()
                        .classicType()
                        .filter(type -> from.members().isEmpty())
                        .map(type -> ClassicMembers.empty(from.metadata().epoch(), type)));
        group.members = classic.<Members>map(group::resumed)
                .orElseGet(() -> group.consumerMembers(List.copyOf(from.members())));
        return group;
    }

    /** The rebalance that follows a downgrade is not stored before it is complete, so it begins again. */
    private ClassicGroupMembers resumed(ClassicMembers all) {
        ClassicGroupMembers classic = new ClassicGroupMembers(id, context, journal, all);
        if (!all.generation().epochs().isEmpty()) {
            classic.rebalance(Cause.loaded());
        }
        return classic;
    }

    private ConsumerGroupMembers consumerMembers(List<Member> of) {
        return new ConsumerGroupMembers(
                context, topics, journal, AssignmentPolicy.CONSUMERS, of, this::downgradeIfAllClassic);
    }

    public String id() {
        return id;
    }

    GroupContext context() {
        return context;
    }

    public Members members() {
        return members;
    }

    GroupJournal journal() {
        return journal;
    }

    GroupOffsets offsets() {
        return offsets;
    }

    int epoch() {
        return members.groupEpoch(journal.metadata().epoch());
    }

    /** Empty for a classic or consumer group. */
    Optional<GroupKind<?>> kind() {
        return kind;
    }

    /** Returns the members if the group has this kind. */
    @SuppressWarnings("unchecked") // each type has one kind, which has created the members
    public <M extends Members> Optional<M> as(GroupKind<M> wanted) {
        context.assertOwner();
        return members.type() == wanted.type() ? Optional.of((M) members) : Optional.empty();
    }

    /** Throws a {@link BrokerException} with GROUP_ID_NOT_FOUND if the group exists with another type. */
    public void requireKindOrNew(GroupKind<?> wanted) {
        if (exists() && as(wanted).isEmpty()) {
            throw new BrokerException(
                    ErrorCode.GROUP_ID_NOT_FOUND,
                    "group " + id + " is a " + protocolType() + " group; a "
                            + wanted.type().wireName() + " group needs another name, or this one deleted");
        }
    }

    /** Returns the members of this kind. A new group is created with it, for the client at {@code host}. */
    public <M extends Members> M become(GroupKind.WithStartOffsets<M> wanted, String host) {
        requireKindOrNew(wanted);
        if (as(wanted).isEmpty()) {
            RequestChecks.named(id);
            M created = wanted.create(parts(), host);
            journal.committed();
            replace(created);
            kind = Optional.of(wanted);
            journal.log().happened("begins as a " + protocolType() + " group");
        }
        return as(wanted).orElseThrow();
    }

    /**
     * Gives a new or empty group to the members that {@code first} creates, and keeps its offsets. Nothing changes if {@code join} fails.
     *
     * @param join adds the first member, which stores the kind
     */
    public <M extends Members, R> R beginAs(
            GroupKind.WithCommits<M> wanted, Function<GroupParts, M> first, Function<M, R> join) {
        if (!members.commitsOffsets()) {
            requireKindOrNew(wanted);
        }
        if (members.size() > 0) {
            throw new BrokerException(
                    ErrorCode.GROUP_ID_NOT_FOUND,
                    "group " + id + " is a " + members.type().wireName() + " group with members; it can become a "
                            + wanted.type().wireName()
                            + " group when all of them have left or their sessions have expired");
        }
        M created = first.apply(parts());
        try {
            return join.apply(created);
        } finally {
            if (created.size() == 0) {
                created.close(ClassicMembers.rebalancing());
            } else {
                replace(created);
                kind = Optional.of(wanted);
            }
        }
    }

    /** Present if a member of another type may take the group from its kind. */
    private Optional<StateRecord> tombstoneOfEmptyKind() {
        return members.size() == 0 && kind.orElse(null) instanceof GroupKind.WithCommits<?> empty
                ? Optional.of(empty.tombstone(id))
                : Optional.empty();
    }

    private void dropKind(Members next) {
        journal.log().happened("is no longer a " + protocolType() + " group");
        replace(next);
        kind = Optional.empty();
    }

    /** The tombstones that end a group which commits offsets. */
    private List<StateRecord> lastRecords() {
        return kind.orElse(null) instanceof GroupKind.WithCommits<?> ended
                ? List.of(ended.tombstone(id), GroupRecords.noGroup(id))
                : List.of(GroupRecords.noGroup(id));
    }

    /** Kafka's protocol type, unless classic members have named another one. */
    String protocolType() {
        return kind.isPresent() ? members.type().wireName() : ConsumerProtocol.TYPE;
    }

    public GroupParts parts() {
        return parts(List.of());
    }

    private GroupParts parts(List<Member> stored) {
        return new GroupParts(
                id,
                context,
                topics,
                journal.log(),
                policy -> new ConsumerGroupMembers(context, topics, journal, policy, stored, () -> {}));
    }

    private void requireCommitsOffsets() {
        if (!members.commitsOffsets()) {
            throw members.type().noConsumerGroup(id, ErrorCode.GROUP_ID_NOT_FOUND);
        }
    }

    /** Whether there is anything to remember of it: if not, the coordinator forgets it. */
    public boolean exists() {
        return journal.isStored() || !members.isUnused();
    }

    void requireExists(ErrorCode otherwise) {
        if (!exists()) {
            throw new BrokerException(otherwise, "there is no group \"" + id + "\"");
        }
    }

    /** @param otherwise for a commit that names an epoch; if empty, its sender counts as an unknown member */
    void requireExistsForMember(OffsetCommit.Request commit, Optional<ErrorCode> otherwise) {
        otherwise.filter(error -> commit.memberEpoch >= 0).ifPresent(this::requireExists);
    }

    /** Answers a heartbeat. {@link Members#notifyMembers} is to follow when the answer is on its way. */
    ConsumerGroupHeartbeat.Result heartbeat(MemberHeartbeat heartbeat, MemberConnection from) {
        RequestChecks.heartbeat(heartbeat, context.config());
        Optional<StateRecord> tombstone = tombstoneOfEmptyKind();
        if (heartbeat.memberEpoch() == MemberHeartbeat.JOIN && tombstone.isPresent()) {
            return takeover.joinConsumer(tombstone.get(), consumerMembers(List.of()), heartbeat, from, this::dropKind);
        }
        if (heartbeat.memberEpoch() == MemberHeartbeat.JOIN && isEmptyOf(GroupType.CLASSIC)) {
            replace(consumerMembers(List.of()));
        } else if (heartbeat.memberEpoch() == MemberHeartbeat.JOIN) {
            members.asConsumers(topics.get()).ifPresent(this::becomeConsumerGroup);
        }
        ConsumerGroupHeartbeat.Result answer = members.heartbeat(heartbeat, from);
        downgradeIfAllClassic();
        return answer;
    }

    /** The first member with the new protocol joins a classic group: from now on the broker assigns the partitions. */
    private void becomeConsumerGroup(List<Member> continuing) {
        int epoch = continuing.stream().mapToInt(Member::epoch).reduce(epoch(), Math::max);
        List<StateRecord> records = new ArrayList<>(List.of(GroupRecords.noClassic(id)));
        continuing.forEach(member -> records.add(GroupRecords.member(id, member)));
        journal.write(new GroupMetadata(epoch, GroupMetadata.NOT_EMPTY, Optional.empty()), records);
        replace(consumerMembers(continuing));
        journal.log().happened("becomes a consumer group; its " + continuing.size() + " members join again");
    }

    CompletableFuture<JoinedGroup> join(JoinGroup request, MemberConnection from) {
        RequestChecks.join(request, context.config());
        Optional<StateRecord> tombstone = tombstoneOfEmptyKind();
        if (tombstone.isPresent()) {
            return takeover.joinClassic(tombstone.get(), request, from, this::dropKind);
        }
        if (isEmptyOf(GroupType.CONSUMER)) {
            int generation = journal.metadata().epoch();
            replace(new ClassicGroupMembers(id, context, journal, ClassicMembers.empty(generation, "")));
        }
        members.checkJoin(request);
        members.asClassic(Optional.of(request)).ifPresent(this::becomeClassicGroup);
        return members.join(request, from);
    }

    /** If this cannot be written, the broker goes on assigning the partitions, and tries again after the next event. */
    private void downgradeIfAllClassic() {
        try {
            members.asClassic(Optional.empty()).ifPresent(this::becomeClassicGroup);
        } catch (BrokerException e) {
            journal.log().couldNotWrite("the change to a classic group", e);
        }
    }

    /** The last member with the new protocol has gone: from now on a leader assigns the partitions. */
    private void becomeClassicGroup(ClassicDowngrade downgrade) {
        ClassicMembers continuing = downgrade.members();
        Set<String> memberIds = continuing.members().keySet();
        List<StateRecord> records = new ArrayList<>();
        memberIds.forEach(memberId -> records.add(GroupRecords.noMember(id, memberId)));
        records.add(GroupRecords.classic(id, continuing));
        journal.write(
                new GroupMetadata(
                        continuing.generation().id(), GroupMetadata.NOT_EMPTY, Optional.of(ConsumerProtocol.TYPE)),
                records);
        ClassicGroupMembers classic = new ClassicGroupMembers(id, context, journal, continuing);
        if (downgrade.rebalances()) {
            classic.rebalance(new Cause(
                    Cause.Kind.LEFT, Optional.empty(), "the last member with the consumer group protocol left"));
        } else {
            memberIds.forEach(members::endClassicHeartbeat);
        }
        replace(classic);
        journal.log().happened("becomes a classic group with " + memberIds.size() + " members");
    }

    private boolean isEmptyOf(GroupType type) {
        return members.size() == 0 && members.type() == type;
    }

    private void replace(Members next) {
        takeover.cancel();
        members.close(ClassicMembers.rebalancing());
        members = next;
    }

    OffsetCommit.Result commit(OffsetCommit.Request request) {
        return commit(request, OffsetOrigin.LOCAL);
    }

    OffsetCommit.Result commit(OffsetCommit.Request request, OffsetOrigin origin) {
        OffsetCommit.Result result = offsets.commit(request, members, journal.first(), origin);
        if (offsets.size() > 0) {
            journal.committed();
        }
        return result;
    }

    /** The offsets count when the producer's transaction is committed. */
    OffsetCommit.Result commitInTransaction(OffsetCommit.Request request, long producerId, short producerEpoch) {
        requireCommitsOffsets();
        OffsetCommit.Result result =
                offsets.commitInTransaction(request, members, journal.first(), producerId, producerEpoch);
        if (!offsets.pending().isEmpty()) {
            journal.committed();
        }
        return result;
    }

    /** Removes commits of topics that the group does not subscribe to. */
    OffsetCommit.Result deleteOffsets(List<TopicPartition> partitions) {
        requireCommitsOffsets();
        if (!journal.metadata().classicType().orElse(ConsumerProtocol.TYPE).equals(ConsumerProtocol.TYPE)) {
            checkEmpty("they are no consumers, so the broker cannot tell which topics they read");
        }
        return new OffsetDeletion(id, members, offsets, topics.get()).delete(partitions);
    }

    /** Moves committed offsets. The group must not have members, since they would not notice. */
    List<AlterOffsets.Moved> alterOffsets(List<OffsetMove> moves, boolean dryRun) {
        checkEmpty("its offsets can be moved when all of them have left");
        offsets.requireNonePending();
        List<AlterOffsets.Moved> moved = moves.stream().map(offsets::moved).toList();
        if (dryRun) {
            return moved;
        }
        List<OffsetCommit.Partition> commits = new ArrayList<>();
        for (int i = 0; i < moves.size(); i++) {
            if (moved.get(i).error.isEmpty()) {
                OffsetMove move = moves.get(i);
                commits.add(new OffsetCommit.Partition(
                        move.partition(), Optional.of(move.topicId()), moved.get(i).offset, ""));
            }
        }
        commit(new OffsetCommit.Request(id, "", -1, commits));
        if (!commits.isEmpty()) {
            context.log().sync();
            journal.log().happened(commits.size() + " offsets were moved by hand");
        }
        return moved;
    }

    /** Ends all waiting and frees the memory. The records stay. */
    void close(BrokerException reason) {
        takeover.cancel();
        members.close(reason);
        offsets.close();
    }

    /** Deletes all records of the group. It must not be used afterwards. */
    void delete() {
        checkEmpty("it can be deleted when all of them have left");
        offsets.requireNonePending();
        if (!members.commitsOffsets()) {
            members.delete();
            end("deleted with all that it had stored");
            return;
        }
        requireNoRedrivePosition();
        int count = offsets.size();
        offsets.remove(offsets.all(), lastRecords());
        end("deleted with " + count + " offsets");
    }

    /** The group of a redrive is always empty, so it looks like one that nobody needs. */
    private void requireNoRedrivePosition() {
        if (!id.endsWith(Redrive.SUFFIX)) {
            return;
        }
        String queue = id.substring(0, id.length() - Redrive.SUFFIX.length());
        Optional<String> topic = context.config().live().deadLetterTopic(queue);
        if (offsets.partitions().stream().anyMatch(one -> topic.equals(Optional.of(one.topic())))) {
            throw new BrokerException(
                    ErrorCode.NON_EMPTY_GROUP,
                    "group " + id + " has the position of the redrives of queue " + queue
                            + ", without which the next one would repeat all dead letters in " + topic.orElseThrow()
                            + "; it can be deleted after that queue, and its offsets can be reset");
        }
    }

    public void checkEmpty(String hint) {
        if (members.size() > 0) {
            throw new BrokerException(
                    ErrorCode.NON_EMPTY_GROUP, "group " + id + " has " + members.size() + " members; " + hint);
        }
    }

    /**
     * Removes the commits of deleted topics. An empty group that an older version stored without the time since when it is
     * empty gets the current time.
     */
    void removeObsolete() {
        members.removeDeletedTopics();
        offsets.remove(offsets.ofDeletedTopics(), List.of());
        if (isEmptySinceUnknown()) {
            journal.write(journal.metadata().emptySince(context.clock().epochMillis()), List.of());
        }
    }

    private boolean isEmptySinceUnknown() {
        return members.size() == 0 && journal.metadata().isEmptySinceUnknown();
    }

    /**
     * Removes expired commits of a group without members, at most {@code most} of them. With its last commit the group
     * ends, and must not be used afterwards.
     *
     * @return whether there may be more to remove
     */
    boolean expire(int most) {
        if (!members.commitsOffsets()
                || !members.isUnused()
                || !offsets.pending().isEmpty()
                || isEmptySinceUnknown()) {
            return false;
        }
        if ((id.endsWith(Redrive.SUFFIX) || CopyGroup.isId(id)) && offsets.size() > 0) {
            return false;
        }
        if (offsets.renewCopies(most) == most) {
            return true;
        }
        if (context.config().live().isDeletionPaused()) {
            return false;
        }
        long lastMs = context.clock().expiredUpToMs(Lifetime.COMMITTED_OFFSETS, context.offsetsRetentionMs());
        if (journal.metadata().emptySinceMs() > lastMs) {
            return false;
        }
        List<TopicPartition> expired = offsets.committedBy(lastMs, most);
        boolean ends = expired.size() == offsets.size();
        offsets.remove(expired, ends ? lastRecords() : List.of());
        if (ends) {
            end("has ended: it is empty, and its last " + expired.size() + " offsets have expired");
        } else if (!expired.isEmpty()) {
            journal.log().happened(expired.size() + " offsets have expired");
        }
        return !ends && expired.size() == most;
    }

    private void end(String how) {
        journal.deleted();
        takeover.cancel();
        members.close(ClassicMembers.rebalancing());
        journal.log().happened(how);
    }
}
