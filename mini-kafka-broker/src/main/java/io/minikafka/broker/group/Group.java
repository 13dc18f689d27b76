package io.minikafka.broker.group;

import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.group.classic.ClassicMembers;
import io.minikafka.broker.group.classic.ConsumerProtocol;
import io.minikafka.broker.group.classic.JoinGroup;
import io.minikafka.broker.group.classic.JoinedGroup;
import io.minikafka.broker.group.members.AssignmentPolicy;
import io.minikafka.broker.group.members.ClassicDowngrade;
import io.minikafka.broker.group.members.ClassicGroupMembers;
import io.minikafka.broker.group.members.ConsumerGroupMembers;
import io.minikafka.broker.group.members.GroupParts;
import io.minikafka.broker.group.members.IdleMembers;
import io.minikafka.broker.group.members.KindTakeover;
import io.minikafka.broker.group.members.Members;
import io.minikafka.broker.group.model.Cause;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.group.model.Member;
import io.minikafka.broker.group.model.MemberConnection;
import io.minikafka.broker.group.model.MemberHeartbeat;
import io.minikafka.broker.group.model.OffsetOrigin;
import io.minikafka.broker.group.model.RequestChecks;
import io.minikafka.broker.group.offsets.GroupOffsets;
import io.minikafka.broker.group.offsets.OffsetDeletion;
import io.minikafka.broker.group.offsets.RedriveCommits;
import io.minikafka.broker.group.store.GroupContext;
import io.minikafka.broker.group.store.GroupJournal;
import io.minikafka.broker.group.store.GroupMetadata;
import io.minikafka.broker.group.store.GroupRecords;
import io.minikafka.common.TopicPartition;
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
import java.util.function.Consumer;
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
    private final Consumer<Group> afterEvent;
    private KindTakeover takeover; // null unless a member of another type has tried to join
    private Members members;
    private Optional<GroupKind<?>> kind = Optional.empty(); // empty for classic and consumer groups

    /** @param afterEvent is called when the members may have changed outside a request */
    private Group(
            GroupContext context,
            Supplier<GroupTopics> topics,
            GroupOffsets offsets,
            GroupJournal journal,
            Consumer<Group> afterEvent) {
        this.id = journal.groupId();
        this.context = context;
        this.topics = topics;
        this.journal = journal;
        this.offsets = offsets;
        this.afterEvent = afterEvent;
        this.members = IdleMembers.of(journal.metadata());
    }

    /** A group of which nothing is stored yet. */
    static Group blank(String id, GroupContext context, Supplier<GroupTopics> topics, Consumer<Group> afterEvent) {
        GroupOffsets none = new GroupOffsets(id, context, topics, Map.of(), Map.of());
        return new Group(context, topics, none, new GroupJournal(id, context, GroupMetadata.NEW, false), afterEvent);
    }

    /** A group as it was when the broker stopped. */
    static Group loaded(
            String id,
            GroupContext context,
            Supplier<GroupTopics> topics,
            LoadedGroup from,
            Consumer<Group> afterEvent) {
        GroupJournal journal = new GroupJournal(id, context, from.metadata(), true);
        GroupOffsets offsets = new GroupOffsets(id, context, topics, from.offsets(), from.pending());
        Group group = new Group(context, topics, offsets, journal, afterEvent);
        group.kind = from.kind();
        if (group.kind.isPresent()) {
            group.members = from.replayOf(group.kind.get()).load(group.parts(List.copyOf(from.members())));
        } else if (from.classic().isPresent()) {
            group.members = group.resumed(from.classic().get());
        } else if (!from.members().isEmpty()) {
            group.members = group.consumerMembers(List.copyOf(from.members()));
        }
        return group;
    }

    /** Prepares the group for a request. */
    void activate() {
        if (members instanceof IdleMembers) {
            GroupMetadata stored = journal.metadata();
            members = stored.classicType()
                    .<Members>map(type -> classicMembers(ClassicMembers.empty(stored.epoch(), type)))
                    .orElseGet(() -> consumerMembers(List.of()));
        }
    }

    /** Frees what only members and requests need. The group must be unused. */
    void deactivate() {
        if (kind.isEmpty()) {
            closeMembers(BrokerException.ofElement(ErrorCode.REBALANCE_IN_PROGRESS, "the group has no members"));
            members = IdleMembers.of(journal.metadata());
        } else {
            members.idle(this::parts).ifPresent(idle -> {
                members.close(ClassicMembers.rebalancing());
                members = idle;
            });
        }
        offsets.compact();
        journal.idle();
    }

    /** The rebalance that follows a downgrade is not stored before it is complete, so it begins again. */
    private ClassicGroupMembers resumed(ClassicMembers all) {
        ClassicGroupMembers classic = classicMembers(all);
        if (!all.generation().epochs().isEmpty()) {
            classic.rebalance(Cause.loaded());
        }
        return classic;
    }

    private ClassicGroupMembers classicMembers(ClassicMembers of) {
        return new ClassicGroupMembers(context, journal, of, () -> afterEvent.accept(this));
    }

    private ConsumerGroupMembers consumerMembers(List<Member> of) {
        return new ConsumerGroupMembers(context, topics, journal, AssignmentPolicy.CONSUMERS, of, () -> {
            downgradeIfAllClassic();
            afterEvent.accept(this);
        });
    }

    private KindTakeover takeover() {
        takeover = takeover == null ? new KindTakeover(journal, this::classicMembers) : takeover;
        return takeover;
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
            GroupKind.WithCommits<? super M> wanted, Function<GroupParts, M> first, Function<M, R> join) {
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
                policy -> new ConsumerGroupMembers(
                        context, topics, journal, policy, stored, () -> afterEvent.accept(this)));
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

    /** Answers a heartbeat. {@code Members.notifyMembers} is to follow when the answer is on its way. */
    ConsumerGroupHeartbeat.Result heartbeat(MemberHeartbeat heartbeat, MemberConnection from) {
        RequestChecks.heartbeat(heartbeat, context.config());
        Optional<StateRecord> tombstone = tombstoneOfEmptyKind();
        if (heartbeat.memberEpoch() == MemberHeartbeat.JOIN && tombstone.isPresent()) {
            return takeover()
                    .joinConsumer(tombstone.get(), consumerMembers(List.of()), heartbeat, from, this::dropKind);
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
        continuing.forEach(member -> records.add(GroupRecords.member(GroupRecords.MEMBER, id, member)));
        journal.write(new GroupMetadata(epoch, GroupMetadata.NOT_EMPTY, Optional.empty()), records);
        replace(consumerMembers(continuing));
        journal.log().happened("becomes a consumer group; its " + continuing.size() + " members join again");
    }

    CompletableFuture<JoinedGroup> join(JoinGroup request, MemberConnection from) {
        RequestChecks.join(request, context.config());
        Optional<StateRecord> tombstone = tombstoneOfEmptyKind();
        if (tombstone.isPresent()) {
            return takeover().joinClassic(tombstone.get(), request, from, this::dropKind);
        }
        if (isEmptyOf(GroupType.CONSUMER)) {
            int generation = journal.metadata().epoch();
            replace(classicMembers(ClassicMembers.empty(generation, "")));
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
        memberIds.forEach(memberId -> records.add(GroupRecords.noMember(GroupRecords.MEMBER, id, memberId)));
        records.add(GroupRecords.classic(id, continuing));
        journal.write(
                new GroupMetadata(
                        continuing.generation().id(), GroupMetadata.NOT_EMPTY, Optional.of(ConsumerProtocol.TYPE)),
                records);
        ClassicGroupMembers classic = classicMembers(continuing);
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
        closeMembers(ClassicMembers.rebalancing());
        members = next;
    }

    private void closeMembers(BrokerException reason) {
        if (takeover != null) {
            takeover.cancel();
            takeover = null;
        }
        members.close(reason);
    }

    OffsetCommit.Result commit(OffsetCommit.Request request) {
        return commit(request, OffsetOrigin.LOCAL);
    }

    OffsetCommit.Result commit(OffsetCommit.Request request, OffsetOrigin origin) {
        OffsetCommit.Result result = offsets.commit(request, members, journal, origin);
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
    OffsetCommit.Result deleteOffsets(List<TopicPartition> partitions, boolean dryRun) {
        requireCommitsOffsets();
        if (!journal.metadata().classicType().orElse(ConsumerProtocol.TYPE).equals(ConsumerProtocol.TYPE)) {
            checkEmpty("they are no consumers, so the broker cannot tell which topics they read");
        }
        return new OffsetDeletion(id, members, offsets, topics.get()).delete(partitions, dryRun);
    }

    /** Ends all waiting and frees the memory. The records stay. */
    void close(BrokerException reason) {
        closeMembers(reason);
        offsets.close();
        journal.close();
    }

    /** Deletes all records of the group. It must not be used afterwards. */
    void delete() {
        checkEmpty("it can be deleted when all of them have left");
        offsets.requireNonePending();
        if (!members.commitsOffsets()) {
            endWithOffsets("deleted with all that it had stored");
            return;
        }
        RedriveCommits.requireNoPosition(id(), offsets(), context().config().live());
        endWithOffsets("deleted with " + offsets.size() + " offsets");
    }

    /** Deletes all records of an unused group. It must not be used afterwards. */
    void endWithOffsets(String how) {
        if (members.commitsOffsets()) {
            offsets.remove(offsets.all(), lastRecords());
        } else {
            members.delete();
        }
        end(how);
    }

    public void checkEmpty(String hint) {
        if (members.size() > 0) {
            String count = members.size() == 1 ? "1 member" : members.size() + " members";
            throw new BrokerException(ErrorCode.NON_EMPTY_GROUP, "group " + id + " has " + count + "; " + hint);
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

    boolean isEmptySinceUnknown() {
        return members.size() == 0 && journal.metadata().isEmptySinceUnknown();
    }

    /** Whether nothing but the retention of its offsets keeps the group. */
    boolean mayExpire() {
        return members.commitsOffsets()
                && members.isUnused()
                && offsets.pending().isEmpty();
    }

    /** Whether the end of the group would lose no position. */
    boolean isDispensable() {
        return members.startOffsets()
                .map(starts -> members.isUnused() && starts.isEmpty())
                .orElseGet(() -> mayExpire() && offsets.size() == 0);
    }

    private void end(String how) {
        journal.deleted();
        closeMembers(ClassicMembers.rebalancing());
        journal.log().happened(how);
    }
}
