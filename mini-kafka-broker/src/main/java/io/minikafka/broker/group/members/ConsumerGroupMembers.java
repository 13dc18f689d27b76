package io.minikafka.broker.group.members;

import io.minikafka.broker.coordinator.DeadlineTimer;
import io.minikafka.broker.group.classic.JoinGroup;
import io.minikafka.broker.group.classic.JoinedGroup;
import io.minikafka.broker.group.classic.LeavingMember;
import io.minikafka.broker.group.classic.MemberGeneration;
import io.minikafka.broker.group.classic.SyncGroup;
import io.minikafka.broker.group.classic.SyncedGroup;
import io.minikafka.broker.group.model.Cause;
import io.minikafka.broker.group.model.GroupDescription;
import io.minikafka.broker.group.model.GroupState;
import io.minikafka.broker.group.model.GroupTopic;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.group.model.Member;
import io.minikafka.broker.group.model.MemberConnection;
import io.minikafka.broker.group.model.MemberHeartbeat;
import io.minikafka.broker.group.model.MemberSubscription;
import io.minikafka.broker.group.model.TopicChange;
import io.minikafka.broker.group.model.TopicRegex;
import io.minikafka.broker.group.store.GroupContext;
import io.minikafka.broker.group.store.GroupJournal;
import io.minikafka.broker.group.store.GroupMemory;
import io.minikafka.broker.group.store.GroupMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The members of a consumer group (KIP-848): the broker assigns the partitions, also to {@link ClassicClients}. Each change is
 * computed first and then written. It takes effect only after the write. With another {@link AssignmentPolicy}, it also
 * reconciles the groups of a feature. On the coordinator's owner only.
 */
public final class ConsumerGroupMembers implements Members {
    /** If the timer is later than this, the broker itself was paused. Then all sessions start again, so that no member expires. */
    private static final long STANDSTILL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The delay before a failed write is retried. */
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** The size of this object with its parts, without members. */
    private static final int OWN_BYTES = 1_500;

    private final String groupId;
    private final GroupContext context;
    private final Supplier<GroupTopics> topics;
    private final GroupJournal journal;
    private final Sessions sessions;
    private final AssignmentBatching batching;
    private final Reconciliation reconciliation;
    private final HeartbeatRules rules;
    private final DeadlineTimer timer;
    private final ClassicClients classic;
    private final GroupMemory.Account memory;
    private final Runnable afterEvent;
    private Membership membership;
    private boolean someMayHaveNewAssignment;

    /**
     * All members continue with what they own, and their sessions begin now.
     *
     * @param afterEvent may replace this object, for example by a classic group: see {@link #asClassic}
     */
    public ConsumerGroupMembers(
            GroupContext context,
            Supplier<GroupTopics> topics,
            GroupJournal journal,
            AssignmentPolicy policy,
            Collection<Member> members,
            Runnable afterEvent) {
        this.afterEvent = afterEvent;
        this.groupId = journal.groupId();
        this.context = context;
        this.topics = topics;
        this.journal = journal;
        this.sessions = new Sessions(context.clock());
        this.batching = new AssignmentBatching(context.clock());
        this.rules = new HeartbeatRules(groupId, context, sessions, batching);
        this.timer = new DeadlineTimer(context.clock());
        this.classic = new ClassicClients(context, () -> membership, sessions, this::heartbeat);
        this.membership = Membership.of(groupId, policy, journal.metadata().epoch(), members, topics.get());
        this.reconciliation = new Reconciliation(context.clock(), membership);
        this.memory = context.memory().accountOfMembers(groupId);
        memory.set(bytesOf(membership));
        members.forEach(member -> sessions.resume(member.id()));
        setTimer(membership.members());
    }

    public Membership membership() {
        return membership;
    }

    /** Computes the target assignment with another policy. */
    public void use(AssignmentPolicy policy, Cause cause) {
        become(membership.under(policy).retargeted(topics.get(), cause), cause, cause.detail());
    }

    @Override
    public GroupType type() {
        return GroupType.CONSUMER;
    }

    @Override
    public GroupState state() {
        return reconciliation.state();
    }

    @Override
    public int size() {
        return membership.members().size();
    }

    @Override
    public Optional<String> protocol() {
        return size() == 0 ? Optional.empty() : Optional.of(membership.target().assignor());
    }

    @Override
    public List<GroupDescription.Member> described() {
        return membership.members().stream()
                .map(member -> new GroupDescription.Member(
                        member.identity(),
                        classic.contains(member) ? GroupType.CLASSIC : GroupType.CONSUMER,
                        member.epoch(),
                        new GroupDescription.Subscription(
                                member.subscription().topics(),
                                Optional.of(member.subscription().regex().text())
                                        .filter(text -> !text.isEmpty())),
                        new TreeSet<>(member.owned().keySet()),
                        membership.target().of(member.id()),
                        Optional.empty()))
                .toList();
    }

    @Override
    public Map<TopicPartition, String> owners() {
        return MemberTable.ownersAmong(membership.members());
    }

    @Override
    public SortedSet<String> subscribedTopics() {
        return TargetAssignment.subscribedBy(membership.members());
    }

    @Override
    public ConsumerGroupHeartbeat.Result heartbeat(MemberHeartbeat heartbeat, MemberConnection from) {
        return applyHeartbeat(membership, heartbeat, from);
    }

    /** Stores the policy in the same batch as the heartbeat's change, so a refusal of either changes nothing. */
    public ConsumerGroupHeartbeat.Result heartbeatUnder(
            AssignmentPolicy policy, MemberHeartbeat heartbeat, MemberConnection from) {
        return applyHeartbeat(
                policy.equals(membership.policy())
                        ? membership
                        : membership
                                .under(policy)
                                .retargeted(topics.get(), Cause.reconfigured("a member has other configs")),
                heartbeat,
                from);
    }

    private ConsumerGroupHeartbeat.Result applyHeartbeat(
            Membership now, MemberHeartbeat heartbeat, MemberConnection from) {
        memory.usedBy(from.host());
        HeartbeatRules.Outcome outcome = rules.outcome(heartbeat, from, now, topics.get());
        Optional<Member> before = membership.member(outcome.memberId());
        try {
            become(outcome.next(), outcome.cause(), outcome.news());
            if (membership.isPaused()) {
                become(membership.retargeted(topics.get(), Cause.requested()), Cause.requested(), "");
            }
        } finally { // the sender is alive, even if its change could not be written
            if (membership.member(outcome.memberId()).isPresent()) {
                heard(outcome.memberId(), heartbeat, from, before);
            }
            if (someMayHaveNewAssignment || before.isEmpty()) {
                setTimer(membership.member(outcome.memberId()).stream().toList());
            }
        }
        return answer(heartbeat, outcome.memberId(), before);
    }

    private void heard(String memberId, MemberHeartbeat heartbeat, MemberConnection from, Optional<Member> before) {
        sessions.heard(memberId, heartbeat.client(), from);
        if (heartbeat.memberEpoch() == MemberHeartbeat.LEAVE_FOR_RESTART) {
            sessions.released(memberId);
            return;
        }
        before.filter(member -> member.epoch() == heartbeat.memberEpoch()).ifPresent(sessions::seenUnder);
        if (before.isPresent() && before.get().epoch() != heartbeat.memberEpoch()) {
            someMayHaveNewAssignment = true;
            reconciliation.notifyAgain(memberId);
        }
    }

    private ConsumerGroupHeartbeat.Result answer(MemberHeartbeat heartbeat, String memberId, Optional<Member> before) {
        Optional<Member> member = membership.member(memberId);
        int sessionTimeoutMs = member.map(Member::subscription)
                .map(MemberSubscription::sessionTimeoutMs)
                .or(heartbeat.subscription()::sessionTimeoutMs)
                .orElse(context.config().consumerSessionTimeoutMs(groupId));
        int usualMs = context.config().heartbeatIntervalMs(groupId, sessionTimeoutMs);
        int epoch = heartbeat.memberEpoch() < 0
                ? heartbeat.memberEpoch()
                : member.map(Member::epoch).orElseThrow();
        return new ConsumerGroupHeartbeat.Result(
                memberId,
                epoch,
                heartbeat.client() == MemberHeartbeat.Client.KAFKA ? intervalMs(memberId, usualMs) : usualMs,
                heartbeat.knowsAssignmentOf(before, member, epoch)
                        ? Optional.empty()
                        : Optional.of(
                                member.map(Member::assigned).map(List::copyOf).orElseGet(List::of)));
    }

    /**
     * Kafka's clients learn of new assignments by heartbeats only, so they send more of them while partitions move.
     * Classic members move at the pace of their own heartbeats, so their groups keep the usual interval.
     */
    public int intervalMs(String memberId, int usualMs) {
        return membership.table().hasClassicMembers() ? usualMs : reconciliation.intervalMs(memberId, usualMs);
    }

    @Override
    public Optional<String> checkCommit(OffsetCommit.Request request, OffsetCommit.Partition element) {
        try {
            return membership.checkCommit(request, element);
        } catch (BrokerException e) {
            throw forClient(request.memberId, e);
        }
    }

    /** Clients of the classic protocol know no epochs, only generations. */
    private BrokerException forClient(String memberId, BrokerException refusal) {
        return refusal.code() == ErrorCode.STALE_MEMBER_EPOCH
                        && membership.member(memberId).filter(classic::contains).isPresent()
                ? new BrokerException(ErrorCode.ILLEGAL_GENERATION, refusal.getMessage(), refusal)
                : refusal;
    }

    @Override
    public void checkFetch(Optional<String> memberId, int memberEpoch) {
        if (memberId.isPresent() || memberEpoch >= 0) {
            try {
                membership.checkFetch(memberId.orElse(""), memberEpoch);
            } catch (BrokerException e) {
                throw forClient(memberId.orElse(""), e);
            }
        }
    }

    @Override
    public CompletableFuture<JoinedGroup> join(JoinGroup request, MemberConnection from) {
        memory.usedBy(from.host());
        return CompletableFuture.completedFuture(classic.join(request, from));
    }

    @Override
    public void checkJoin(JoinGroup request) {
        ClassicUpgrade.checkJoin(request, membership, context.config().migration());
    }

    @Override
    public Optional<ClassicDowngrade> asClassic(Optional<JoinGroup> joining) {
        if (!context.config().migration().allowsDowngrade()) {
            return Optional.empty();
        }
        if (joining.isPresent()) {
            return ClassicDowngrade.before(joining.get(), membership);
        }
        return membership.table().hasClassicMembers() ? ClassicDowngrade.of(membership) : Optional.empty();
    }

    @Override
    public CompletableFuture<SyncedGroup> sync(SyncGroup request) {
        return CompletableFuture.completedFuture(classic.sync(request));
    }

    @Override
    public CompletableFuture<Void> classicHeartbeat(MemberGeneration sender, int maxWaitMs) {
        return classic.heartbeat(sender, maxWaitMs);
    }

    @Override
    public void endClassicHeartbeat(String memberId) {
        classic.endHeartbeat(memberId);
    }

    /** Removes members for a LeaveGroup request, which comes from an administrator or from a client of the classic protocol. */
    @Override
    public List<LeavingMember.Result> leave(List<LeavingMember> leaving) {
        List<LeavingMember.Result> results = new ArrayList<>();
        List<String> left = new ArrayList<>();
        for (LeavingMember each : leaving) {
            Optional<Member> member = each.memberId().isEmpty()
                    ? each.instanceId().flatMap(membership::memberOfInstance)
                    : membership.member(each.memberId());
            member.ifPresent(found -> left.add(found.id()));
            results.add(each.result(member.isPresent() ? Optional.empty() : Optional.of(ErrorCode.UNKNOWN_MEMBER_ID)));
        }
        remove(left, Cause.Kind.LEFT, String.join(", ", left) + " left");
        notifyMembers();
        return results;
    }

    @Override
    public List<String> regexes() {
        return membership.members().stream()
                .map(member -> member.subscription().regex().text())
                .filter(regex -> !regex.isEmpty())
                .distinct()
                .toList();
    }

    @Override
    public void topicsChanged() {
        Membership now = membership;
        for (Member member : membership.members()) {
            MemberSubscription subscription = member.subscription();
            if (!subscription.regex().text().isEmpty()) {
                TopicRegex regex =
                        TopicRegex.of(subscription.regex().text(), topics.get(), sessions.access(member.id()));
                now = now.with(member.with(member.identity(), subscription.with(subscription.names(), regex)));
            }
        }
        SortedMap<String, GroupTopic> before = membership.target().topics();
        SortedMap<String, GroupTopic> after = TargetAssignment.topics(now.members(), topics.get());
        if (!after.equals(before)) {
            Cause cause = TopicChange.cause(before, after);
            become(now.retargeted(topics.get(), cause), cause, cause.detail());
        }
    }

    @Override
    public void rebalance() {
        Cause cause = Cause.requested();
        become(membership.paused(cause), cause, cause.detail());
    }

    @Override
    public void notifyMembers() {
        if (someMayHaveNewAssignment) {
            someMayHaveNewAssignment = false;
            for (String memberId : reconciliation.takeToNotify()) {
                if (membership
                        .member(memberId)
                        .filter(member -> !sessions.usesKafkaProtocol(memberId) && membership.hasNewAssignment(member))
                        .isPresent()) {
                    sessions.notify(groupId, memberId);
                }
            }
            classic.notifyMembers();
        }
        afterEvent.run();
    }

    @Override
    public void close(BrokerException reason) {
        timer.cancel();
        memory.set(0);
        classic.close(reason);
    }

    private void become(Membership next, Cause cause, String news) {
        if (next.isSameAs(membership)) {
            return;
        }
        Membership before = membership;
        long bytes = bytesOf(next);
        memory.checkMembers(bytes, journal.isStored());
        journal.write(metadata(next), next.policy().records(groupId, before, next));
        memory.set(bytes);
        MemberTable.Changes changes = next.table().changesSince(before.table());
        membership = next;
        reconciliation.advance(next, changes);
        someMayHaveNewAssignment = true;
        changes.left().forEach(sessions::end);
        setTimer(List.of());
        if (!news.isEmpty()) {
            journal.log().happened(news);
        }
        // A member that revokes or takes a partition does so because of what changed the target.
        Cause reason = cause.kind() == Cause.Kind.REVOKED ? next.target().cause() : cause;
        journal.rebalanced(
                MemberTable.ownersAmong(changes.before()),
                MemberTable.ownersAmong(changes.after()),
                next.epoch(),
                reason,
                Map.of(),
                id -> next.member(id)
                        .or(() -> before.member(id))
                        .map(Member::name)
                        .orElse(id));
    }

    private static long bytesOf(Membership membership) {
        return OWN_BYTES + membership.policy().bytes() + membership.table().bytes();
    }

    private GroupMetadata metadata(Membership next) {
        long emptySinceMs = GroupMetadata.NOT_EMPTY;
        if (next.members().isEmpty()) {
            emptySinceMs = size() == 0
                    ? journal.metadata().emptySinceMs()
                    : context.clock().epochMillis();
        }
        return new GroupMetadata(next.epoch(), emptySinceMs, Optional.empty());
    }

    /** Brings the timer forward to the deadlines of these members, and to a postponed target assignment. */
    private void setTimer(Collection<Member> members) {
        sessions.nextDeadlineNanos(members).ifPresent(this::setTimer);
        if (membership.postponedCause().isPresent()) {
            setTimer(batching.dueNanos());
        } else if (size() == 0) {
            timer.cancel();
        }
    }

    private void setTimer(long atNanos) {
        timer.setNoLaterThan(atNanos, () -> onTimer(atNanos));
    }

    private void onTimer(long setForNanos) {
        long lateNanos = context.clock().lateNanos(setForNanos);
        if (lateNanos > STANDSTILL_NANOS) {
            journal.log().brokerStoodStill(lateNanos);
            sessions.beginAnew();
        }
        try {
            List<Member> silent = sessions.missing(membership.members());
            remove(ids(silent), Cause.Kind.SESSION_EXPIRED, details(silent, this::missedSession));
            List<Member> slow = sessions.notRevokedInTime(membership.members());
            remove(ids(slow), Cause.Kind.REBALANCE_TIMEOUT, details(slow, ConsumerGroupMembers::missedRebalance));
            membership
                    .postponedCause()
                    .ifPresent(cause -> become(batching.retargeted(membership, topics.get(), cause), cause, ""));
            setTimer(membership.members());
        } catch (BrokerException e) {
            journal.log().couldNotWrite("the end of a membership", e);
            setTimer(context.clock().nanos() + RETRY_NANOS);
        }
        notifyMembers();
    }

    private static List<String> ids(List<Member> members) {
        return members.stream().map(Member::id).toList();
    }

    private static String details(List<Member> members, Function<Member, String> detail) {
        return members.stream().map(detail).collect(Collectors.joining("; "));
    }

    private void remove(List<String> ids, Cause.Kind kind, String detail) {
        if (!ids.isEmpty()) {
            Cause cause = new Cause(kind, ids.size() == 1 ? Optional.of(ids.get(0)) : Optional.empty(), detail);
            become(batching.retargeted(rules.without(ids, membership), topics.get(), cause), cause, "member " + detail);
        }
    }

    private String missedSession(Member member) {
        int timeoutMs = member.subscription().sessionTimeoutMs();
        long lateMs = TimeUnit.NANOSECONDS.toMillis(sessions.silentNanos(member)) - timeoutMs;
        return member.name() + " missed its session of " + timeoutMs + " ms by " + lateMs + " ms";
    }

    private static String missedRebalance(Member member) {
        return member.name() + " did not revoke its partitions within its rebalance timeout of "
                + member.subscription().rebalanceTimeoutMs() + " ms";
    }
}
