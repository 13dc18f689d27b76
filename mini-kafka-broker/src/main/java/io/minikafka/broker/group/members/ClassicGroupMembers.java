package io.minikafka.broker.group.members;

import io.minikafka.broker.group.classic.Bytes;
import io.minikafka.broker.group.classic.ClassicMember;
import io.minikafka.broker.group.classic.ClassicMembers;
import io.minikafka.broker.group.classic.ClassicMembers.State;
import io.minikafka.broker.group.classic.ClassicRules;
import io.minikafka.broker.group.classic.ClassicWaits;
import io.minikafka.broker.group.classic.ConsumerProtocol;
import io.minikafka.broker.group.classic.JoinGroup;
import io.minikafka.broker.group.classic.JoinedGroup;
import io.minikafka.broker.group.classic.LeavingMember;
import io.minikafka.broker.group.classic.MemberGeneration;
import io.minikafka.broker.group.classic.SyncGroup;
import io.minikafka.broker.group.classic.SyncedGroup;
import io.minikafka.broker.group.model.Cause;
import io.minikafka.broker.group.model.GroupDescription;
import io.minikafka.broker.group.model.GroupState;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.group.model.Member;
import io.minikafka.broker.group.model.MemberConnection;
import io.minikafka.broker.group.model.MemberHeartbeat;
import io.minikafka.broker.group.store.GroupContext;
import io.minikafka.broker.group.store.GroupJournal;
import io.minikafka.broker.group.store.GroupMemory;
import io.minikafka.broker.group.store.GroupMetadata;
import io.minikafka.broker.group.store.GroupRecords;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The members of a classic group: one of them, the leader, assigns the partitions. When a rebalance is complete, the new
 * generation is stored before any member learns of it. The broker tells them nothing by itself: the leader sees a change of
 * topics in its metadata and joins again, and the others learn of a rebalance from their heartbeats. On the coordinator's owner only.
 */
public final class ClassicGroupMembers implements Members {
    /** The size of this object with its parts, without members. */
    private static final int OWN_BYTES = 1_000;

    private final GroupContext context;
    private final GroupJournal journal;
    private final String groupId;
    private final ClassicRules rules;
    private final ClassicWaits waits = new ClassicWaits();
    private final ClassicSessions sessions;
    private final GroupMemory.Account memory;
    private final Runnable afterTimer;
    private ClassicMembers members;
    private ClassicMembers stored;
    private Cause rebalanceCause = Cause.loaded();
    private Map<String, Cause> departures = Map.of(); // of stored members, since the group was stored

    /**
     * All members continue with what they are assigned, and their sessions begin now.
     *
     * @param afterTimer may replace this object if no member is left
     */
    public ClassicGroupMembers(
            GroupContext context, GroupJournal journal, ClassicMembers members, Runnable afterTimer) {
        this.groupId = journal.groupId();
        this.afterTimer = afterTimer;
        this.context = context;
        this.journal = journal;
        this.members = members;
        this.stored = members;
        rules = new ClassicRules(
                context.config().limits().maxSize(), context.config().initialRebalanceDelayMs(), context.memberIds());
        sessions = new ClassicSessions(context.clock(), journal.log(), this::onTimer);
        memory = context.memory().accountOfMembers(groupId);
        memory.set(OWN_BYTES + GroupMemory.bytesOf(members));
        members.members().keySet().forEach(sessions::heard);
        setTimer();
    }

    @Override
    public GroupType type() {
        return GroupType.CLASSIC;
    }

    @Override
    public GroupState state() {
        return switch (members.state()) {
            case EMPTY -> GroupState.EMPTY;
            case PREPARING -> GroupState.PREPARING;
            case COMPLETING -> GroupState.COMPLETING;
            case STABLE -> GroupState.STABLE;
        };
    }

    @Override
    public int size() {
        return members.members().size();
    }

    @Override
    public boolean isUnused() {
        return members.members().isEmpty() && members.pending().isEmpty();
    }

    @Override
    public Optional<String> protocol() {
        return Optional.of(members.generation().protocol()).filter(protocol -> !protocol.isEmpty());
    }

    @Override
    public List<GroupDescription.Member> described() {
        return members.members().values().stream().map(this::described).toList();
    }

    private GroupDescription.Member described(ClassicMember member) {
        Bytes metadata = member.metadata(members.generation().protocol());
        return new GroupDescription.Member(
                member.identity(),
                GroupType.CLASSIC,
                members.generation().id(),
                new GroupDescription.Subscription(topics(member).orElseGet(TreeSet::new), Optional.empty()),
                partitions(members, member),
                partitions(members, member),
                Optional.of(new GroupDescription.ClassicBytes(metadata, member.assignment())));
    }

    @Override
    public Map<TopicPartition, String> owners() {
        return owners(stored);
    }

    private static Map<TopicPartition, String> owners(ClassicMembers of) {
        Map<TopicPartition, String> owners = new HashMap<>();
        of.members()
                .values()
                .forEach(member -> partitions(of, member).forEach(partition -> owners.put(partition, member.id())));
        return owners;
    }

    private static SortedSet<TopicPartition> partitions(ClassicMembers of, ClassicMember member) {
        return of.generation().protocolType().equals(ConsumerProtocol.TYPE)
                ? ConsumerProtocol.partitions(member.assignment()).orElseGet(TreeSet::new)
                : new TreeSet<>();
    }

    @Override
    public SortedSet<String> subscribedTopics() {
        SortedSet<String> subscribed = new TreeSet<>();
        members.members()
                .values()
                .forEach(member -> subscribed.addAll(topics(member).orElseGet(TreeSet::new)));
        return subscribed;
    }

    @Override
    public boolean hasUnknownSubscription() {
        return members.members().values().stream()
                .anyMatch(member -> topics(member).isEmpty());
    }

    /**
     * Returns the topics that the member names in its preferred protocol. The group may not have chosen a protocol yet, and
     * consumers send the same topics for each.
     */
    private Optional<SortedSet<String>> topics(ClassicMember member) {
        return members.generation().protocolType().equals(ConsumerProtocol.TYPE)
                ? ConsumerProtocol.topics(member.protocols().get(0).metadata())
                : Optional.empty();
    }

    @Override
    public CompletableFuture<JoinedGroup> join(JoinGroup request, MemberConnection from) {
        memory.usedBy(from.host());
        ClassicRules.Joining joining = rules.join(members, request, nowNanos());
        Cause cause = ClassicCauses.joined(members, request, joining.memberId());
        update(joining.next(), cause);
        sessions.heard(joining.memberId(), from);
        CompletableFuture<JoinedGroup> answer = waits.join(joining.memberId(), request, from::isOpen);
        answerWaiting();
        return answer;
    }

    @Override
    public CompletableFuture<SyncedGroup> sync(SyncGroup request) {
        update(rules.sync(members, request), rebalanceCause);
        sessions.heard(request.sender().memberId());
        CompletableFuture<SyncedGroup> answer = waits.sync(request.sender());
        answerWaiting();
        return answer;
    }

    @Override
    public CompletableFuture<Void> classicHeartbeat(MemberGeneration sender, int maxWaitMs) {
        ClassicMember member = members.member(sender.memberId(), sender.instanceId(), sender.generation());
        sessions.heard(sender.memberId());
        if (members.state() == State.PREPARING) {
            throw ClassicMembers.rebalancing();
        }
        CompletableFuture<Void> answer = waits.heartbeat(sender);
        if (maxWaitMs > 0) { // a client drops a coordinator that is silent for a session timeout
            int waitMs = Math.min(maxWaitMs, member.sessionTimeoutMs() / 3);
            context.clock().schedule(() -> answer.complete(null), TimeUnit.MILLISECONDS.toNanos(waitMs));
        } else {
            answer.complete(null);
        }
        return answer;
    }

    @Override
    public void endClassicHeartbeat(String memberId) {
        waits.endHeartbeat(memberId);
    }

    /** A commit keeps the session of its member alive. Classic assignments have no topic ids, so the name identifies the topic. */
    @Override
    public Optional<String> checkCommit(OffsetCommit.Request request, OffsetCommit.Partition element) {
        members.checkCommit(request.memberId, request.instanceId, request.memberEpoch);
        if (members.members().containsKey(request.memberId)) {
            sessions.heard(request.memberId);
        }
        return Optional.empty();
    }

    @Override
    public List<LeavingMember.Result> leave(List<LeavingMember> leaving) {
        List<LeavingMember.Result> results = new ArrayList<>();
        Set<String> left = new LinkedHashSet<>();
        for (LeavingMember each : leaving) {
            try {
                left.add(idOf(each));
                results.add(each.result(Optional.empty()));
            } catch (BrokerException e) {
                results.add(each.result(Optional.of(e.code())));
            }
        }
        if (!left.isEmpty()) {
            update(rules.without(members, left, nowNanos()), ClassicCauses.left(left, leaving, members));
            answerWaiting();
        }
        return results;
    }

    private String idOf(LeavingMember leaving) {
        if (members.pending().containsKey(leaving.memberId())) {
            return leaving.memberId();
        }
        Optional<ClassicMember> ofInstance = members.memberOfInstance(leaving.instanceId());
        return leaving.memberId().isEmpty() && ofInstance.isPresent()
                ? ofInstance.get().id()
                : members.member(leaving.memberId(), leaving.instanceId()).id();
    }

    @Override
    public void rebalance() {
        rebalance(Cause.requested());
    }

    public void rebalance(Cause cause) {
        update(rules.rebalance(members, nowNanos()), cause);
        answerWaiting();
    }

    @Override
    public Optional<List<Member>> asConsumers(GroupTopics topics) {
        return Optional.of(ClassicUpgrade.members(groupId, context.config().migration(), members, stored, topics));
    }

    /** The sender may have been removed just before the group became classic. It joins again. */
    @Override
    public ConsumerGroupHeartbeat.Result heartbeat(MemberHeartbeat heartbeat, MemberConnection from) {
        throw new BrokerException(
                ErrorCode.UNKNOWN_MEMBER_ID,
                "group " + groupId + " is a classic group, and has no member \""
                        + heartbeat.member().memberId() + "\" with the consumer group protocol");
    }

    @Override
    public void close(BrokerException reason) {
        sessions.close();
        members = rules.without(members, members.pending().keySet(), nowNanos()); // they would keep a deleted group
        memory.set(0);
        waits.fail(reason);
    }

    private void answerWaiting() {
        waits.answer(members).forEach(sessions::heard);
        sessions.retain(members);
        setTimer();
    }

    private void update(ClassicMembers event, Cause cause) {
        context.assertOwner();
        ClassicMembers next = advanced(event);
        boolean begins = members.state() != State.PREPARING
                && (next.state() == State.PREPARING
                        || next.generation().id() != members.generation().id());
        Cause reason = begins ? cause : rebalanceCause;
        long bytes = OWN_BYTES + GroupMemory.bytesOf(next);
        memory.checkMembers(bytes, journal.isStored());
        Map<String, Cause> gone = departuresUntil(next, cause);
        departures = store(next, reason, gone) ? Map.of() : gone;
        memory.set(bytes);
        members = next;
        rebalanceCause = reason;
    }

    private Map<String, Cause> departuresUntil(ClassicMembers next, Cause cause) {
        boolean isReplaced = cause.kind() == Cause.Kind.TOOK_OVER;
        if (next.members().size() >= members.members().size() && !isReplaced) {
            return departures; // spares the joins of a large group the search
        }
        Map<String, Cause> gone = new HashMap<>(departures);
        stored.members().keySet().stream()
                .filter(id -> !next.members().containsKey(id))
                .forEach(id -> gone.putIfAbsent(id, cause));
        return Collections.unmodifiableMap(gone);
    }

    /**
     * A generation begins without a new member whose connection was closed while it joined: its process has probably ended.
     * Members of the last complete generation stay, because they may still read their partitions, and so do static members.
     */
    private ClassicMembers advanced(ClassicMembers event) {
        ClassicMembers next = rules.advance(event, nowNanos());
        if (event.state() != State.PREPARING || next.state() != State.COMPLETING) {
            return next;
        }
        List<ClassicMember> gone = waits.disconnected().stream()
                .filter(id -> !stored.members().containsKey(id))
                .flatMap(id -> Optional.ofNullable(event.members().get(id)).stream())
                .filter(member -> member.identity().instanceId().isEmpty())
                .toList();
        return gone.isEmpty() ? next : rules.advance(rules.pendingAgain(event, gone, nowNanos()), nowNanos());
    }

    /**
     * Stores the group when a rebalance completes or the last member leaves. A restart during a rebalance loads the previous
     * generation. Returns whether it has stored the group.
     */
    private boolean store(ClassicMembers next, Cause cause, Map<String, Cause> gone) {
        boolean ended = next.state() == State.EMPTY
                && next.generation().id() != stored.generation().id();
        boolean completed = next.state() == State.STABLE
                && !(next.generation().equals(stored.generation())
                        && next.members().equals(stored.members()));
        if (!ended && !completed) {
            return false;
        }
        long emptySinceMs = ended ? context.clock().epochMillis() : GroupMetadata.NOT_EMPTY;
        journal.write(
                new GroupMetadata(
                        next.generation().id(),
                        emptySinceMs,
                        Optional.of(next.generation().protocolType())),
                List.of(ended ? GroupRecords.noClassic(groupId) : GroupRecords.classic(groupId, next)));
        journal.log().happened(ClassicCauses.described(next) + " (" + cause + ")");
        ClassicMembers before = stored;
        journal.rebalanced(
                owners(before),
                owners(next),
                next.generation().id(),
                cause,
                gone,
                id -> ClassicCauses.name(next.members().containsKey(id) ? next : before, id));
        stored = next;
        return true;
    }

    private void setTimer() {
        sessions.setTimer(members, waits, rules.nextAdvanceNanos(members));
    }

    private void onTimer() {
        Set<String> expired = sessions.expired(members, waits);
        ClassicMembers awaiting = members.notAwaiting(sessions.disconnected());
        update(rules.without(awaiting, expired, nowNanos()), ClassicCauses.expired(expired, members));
        answerWaiting();
        afterTimer.run();
    }

    private long nowNanos() {
        return context.clock().nanos();
    }
}
