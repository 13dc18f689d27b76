package io.minikafka.broker.group.members;

import io.minikafka.broker.group.classic.MemberIdentity;
import io.minikafka.broker.group.model.Cause;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.broker.group.model.Member;
import io.minikafka.broker.group.model.MemberConnection;
import io.minikafka.broker.group.model.MemberHeartbeat;
import io.minikafka.broker.group.model.MemberHeartbeat.LeaveReason;
import io.minikafka.broker.group.model.MemberSubscription;
import io.minikafka.broker.group.model.RequestChecks;
import io.minikafka.broker.group.model.TopicRegex;
import io.minikafka.broker.group.store.GroupContext;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a heartbeat does to a consumer group (KIP-848). Computes the next state, and leaves the group as it is.
 *
 * <p>A heartbeat has the epoch of the member's last answer, or the one before if that answer was lost. Only the first kind
 * changes an assignment, so a member is never more than one answer behind.
 *
 * <p>Members of Kafka's protocol get Apache Kafka's numbers where that rule allows it: a new group has epoch 1 before the first
 * one joins, a removal increases the epoch, and a takeover does not. They also keep their epoch while they revoke partitions, if
 * something else tells a confirmation from an older heartbeat: see {@code Member.witnessedBy}. Classic members need nothing for
 * that, because they own exactly what they name.
 */
record HeartbeatRules(String groupId, GroupContext context, Sessions sessions, AssignmentBatching batching) {
    private static final int DEFAULT_REBALANCE_TIMEOUT_MS = 300_000;

    /**
     * The result of a heartbeat.
     *
     * @param memberId who gets the answer
     * @param next the state after it was written; the same as before if nothing changes
     * @param news for the log; empty for an ordinary heartbeat
     */
    record Outcome(String memberId, Membership next, Cause cause, String news) {}

    /** @throws BrokerException if the heartbeat is refused */
    Outcome outcome(MemberHeartbeat heartbeat, MemberConnection from, Membership now, GroupTopics topics) {
        Optional<Member> known = now.member(heartbeat.member().memberId());
        if (heartbeat.memberEpoch() == MemberHeartbeat.JOIN) {
            return known.map(member -> joinAgain(member, heartbeat, from, now, topics))
                    .orElseGet(() -> join(heartbeat, from, now, topics));
        }
        if (heartbeat.client() == MemberHeartbeat.Client.KAFKA) { // ours learn it when they join again
            now.checkInstance(heartbeat.member().memberId(), heartbeat.member().instanceId());
        }
        Member member = known.orElseThrow(() -> new BrokerException(
                ErrorCode.UNKNOWN_MEMBER_ID,
                "group " + groupId + " has no member \"" + heartbeat.member().memberId() + "\" (heartbeat under epoch "
                        + heartbeat.memberEpoch() + ")"));
        if (heartbeat.memberEpoch() == MemberHeartbeat.LEAVE) {
            return leave(member, heartbeat.leaveReason(), now, topics);
        }
        boolean isStatic = member.identity().instanceId().isPresent();
        if (heartbeat.memberEpoch() == MemberHeartbeat.LEAVE_FOR_RESTART && isStatic) {
            return new Outcome(member.id(), now, Cause.revoked(member), described(member) + " left for a restart");
        }
        if (heartbeat.memberEpoch() == member.epoch()) {
            return stay(member, heartbeat, from, now, topics);
        }
        if (heartbeat.memberEpoch() == member.previousEpoch()) {
            return new Outcome(member.id(), now, Cause.revoked(member), "");
        }
        throw new BrokerException(
                ErrorCode.FENCED_MEMBER_EPOCH,
                "member " + member.id() + " of group " + groupId + " is at epoch " + member.epoch()
                        + ", before that at " + member.previousEpoch() + "; the heartbeat says "
                        + heartbeat.memberEpoch());
    }

    private Outcome join(MemberHeartbeat heartbeat, MemberConnection from, Membership now, GroupTopics topics) {
        RequestChecks.connected(from, groupId);
        MemberIdentity asked = heartbeat.member();
        MemberIdentity identity = asked.memberId().isEmpty()
                ? new MemberIdentity(context.memberIds().get(), asked.instanceId(), asked.clientId(), asked.host())
                : asked;
        Member joining = Member.joining(
                identity,
                subscription(heartbeat, from, Optional.empty(), Collections.emptySortedSet(), topics),
                heartbeat.details());
        Optional<Member> predecessor = identity.instanceId().flatMap(now::memberOfInstance);
        if (predecessor.isPresent()) {
            return takeOver(predecessor.get(), joining, heartbeat.client(), now, topics);
        }
        boolean beginsAsInKafka = heartbeat.client() == MemberHeartbeat.Client.KAFKA && now.epoch() == 0;
        return joinNew(joining, beginsAsInKafka ? now.inNextEpoch() : now, topics);
    }

    private Outcome joinNew(Member joining, Membership now, GroupTopics topics) {
        int maxSize = now.policy().maxSize(context.config());
        if (now.members().size() >= maxSize) {
            throw new BrokerException(
                    ErrorCode.GROUP_MAX_SIZE_REACHED,
                    "group " + groupId + " has " + now.members().size() + " members; allowed: " + maxSize);
        }
        Cause cause = Cause.of(Cause.Kind.JOINED, joining.id(), joining.name() + " joined");
        Membership next = batching.retargeted(now.with(joining), topics, cause).answered(joining, nowNanos());
        return new Outcome(joining.id(), next, cause, described(joining) + " joined");
    }

    /** The next process of a static member gets its partitions; nothing else moves. */
    private Outcome takeOver(
            Member predecessor, Member joining, MemberHeartbeat.Client client, Membership now, GroupTopics topics) {
        requireGone(predecessor);
        Cause cause =
                Cause.of(Cause.Kind.TOOK_OVER, joining.id(), joining.name() + " took over from " + predecessor.name());
        Membership next = now.succeeded(predecessor, joining, cause);
        boolean assignsAsBefore = predecessor.subscription().assignsAs(joining.subscription());
        if (!assignsAsBefore) {
            next = next.retargeted(topics, subscriptionChanged(joining, predecessor.subscription()));
        } else if (!predecessor.details().assignsAs(joining.details())) {
            next = next.retargeted(topics, cause);
        }
        return new Outcome(
                joining.id(),
                assignsAsBefore && client == MemberHeartbeat.Client.KAFKA
                        ? next.answeredInThisEpoch(joining, nowNanos())
                        : next.answered(joining, nowNanos()),
                cause,
                described(joining) + " took over from " + predecessor.id());
    }

    private void requireGone(Member predecessor) {
        int sessionTimeoutMs = predecessor.subscription().sessionTimeoutMs();
        if (sessions.holdsInstanceForSession(predecessor)) {
            throw unreleased(
                    predecessor,
                    "which has not left and whose session has not ended; it ends after " + sessionTimeoutMs
                            + " ms without a heartbeat");
        }
        int graceMs = 2 * context.config().heartbeatIntervalMs(groupId, sessionTimeoutMs);
        if (!sessions.isGone(predecessor, graceMs)) {
            throw unreleased(
                    predecessor,
                    "whose connection is open or, after a restart of the broker, has " + graceMs + " ms to come back");
        }
    }

    private BrokerException unreleased(Member holder, String reason) {
        return new BrokerException(
                ErrorCode.UNRELEASED_INSTANCE_ID,
                "instance " + holder.identity().instanceId().orElse("") + " of group " + groupId + " is member "
                        + holder.id() + ", " + reason);
    }

    /**
     * A join of a known member repeats one whose answer was lost, and gets the same answer. But if the member has used its
     * epoch since, it has restarted. Then the answer has a new epoch, so that late heartbeats revoke nothing.
     */
    private Outcome joinAgain(
            Member member, MemberHeartbeat heartbeat, MemberConnection from, Membership now, GroupTopics topics) {
        if (!member.identity().instanceId().equals(heartbeat.member().instanceId())) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMS,
                    "instanceId is " + heartbeat.member().instanceId().orElse(null) + "; member " + member.id()
                            + " of group " + groupId + " joined with "
                            + member.identity().instanceId().orElse(null));
        }
        Member updated = updated(member, heartbeat, from, Optional.empty(), topics);
        Membership next = with(updated, member, now, topics);
        Cause cause = Cause.of(Cause.Kind.JOINED, member.id(), member.name() + " joined again");
        if (!sessions.wasSeenUnder(member)) {
            return new Outcome(member.id(), next, cause, "");
        }
        return new Outcome(
                member.id(), next.answered(updated, nowNanos()), cause, described(updated) + " joined again");
    }

    private Outcome stay(
            Member member, MemberHeartbeat heartbeat, MemberConnection from, Membership now, GroupTopics topics) {
        Member updated = updated(member, heartbeat, from, Optional.of(member.subscription()), topics);
        if (heartbeat.owned().isPresent()) {
            updated = updated.keeping(kept(member, heartbeat));
        }
        Membership next = with(updated, member, now, topics);
        if (next == now && !now.hasNewAssignment(member)) {
            return new Outcome(member.id(), now, Cause.revoked(member), "");
        }
        SortedMap<TopicPartition, String> assignment = next.assignable(updated);
        Set<TopicPartition> assignable = assignment.keySet();
        Set<TopicPartition> nowOwned = updated.owned().keySet();
        if (heartbeat.client() == MemberHeartbeat.Client.KAFKA && !assignable.containsAll(nowOwned)) {
            assignable.retainAll(
                    nowOwned); // librdkafka keeps what comes with a revocation, even after it has unsubscribed
        }
        if (next.hasNewDetails(updated, assignable)) {
            return new Outcome(member.id(), next.caughtUp(updated, assignment, nowNanos()), Cause.revoked(member), "");
        }
        boolean releasedUnasked = assignable.stream()
                .anyMatch(partition -> member.owned().containsKey(partition) && !nowOwned.contains(partition));
        boolean gets = releasedUnasked || !member.assigned().containsAll(assignable);
        Member inSameEpoch = updated.answered(member.epoch(), assignment, nowNanos());
        Membership answered = switch (heartbeat.client()) {
            case MINI_KAFKA ->
                gets || !member.isAssigned(assignable) ? next.answered(updated, assignment, nowNanos()) : next;
            case CLASSIC ->
                gets || nowOwned.size() < member.owned().size()
                        ? next.caughtUp(updated, assignment, nowNanos())
                        : next.with(inSameEpoch);
            case KAFKA -> {
                if (!nowOwned.containsAll(member.witnessedBy(member.assigned()))) {
                    yield next.answered(updated, assignment, nowNanos()); // the next owners catch up with this epoch
                }
                boolean needsEpoch = gets || !(member.isAssigned(assignable) || canConfirmInItsEpoch(inSameEpoch));
                yield needsEpoch ? next.caughtUp(updated, assignment, nowNanos()) : next.with(inSameEpoch);
            }
        };
        return new Outcome(member.id(), answered, Cause.revoked(member), "");
    }

    /**
     * Whether each partition that the member has to revoke has a witness, and came with its current epoch. An older one may have
     * been revoked and assigned again: then a late heartbeat that omits it confirms only the first revocation.
     */
    private boolean canConfirmInItsEpoch(Member member) {

        Set<TopicPartition> witnessed = member.witnessedBy(member.assigned());
        return member.owned().entrySet().stream()
                .filter(one -> !one.getValue().assigned())
                .allMatch(one ->
                        witnessed.contains(one.getKey()) && one.getValue().sinceEpoch() == member.epoch());
    }

    /** Kafka's clients do not name a new partition before they have prepared it: it is theirs all the same. */
    private static Set<TopicPartition> kept(Member member, MemberHeartbeat heartbeat) {
        Set<TopicPartition> owned = heartbeat.owned().orElse(Set.of());
        if (heartbeat.client() != MemberHeartbeat.Client.KAFKA) {
            return owned;
        }
        Set<TopicPartition> assigned = member.assigned();
        Set<TopicPartition> kept = new HashSet<>(member.witnessedBy(assigned));
        kept.removeAll(member.witnessedBy(owned));
        kept.addAll(owned);
        kept.addAll(assigned);
        return kept;
    }

    private Membership with(Member updated, Member before, Membership now, GroupTopics topics) {
        if (updated.equals(before)) {
            return now;
        }
        Membership next = now.with(updated);
        return updated.subscription().assignsAs(before.subscription())
                ? next
                : batching.retargeted(next, topics, subscriptionChanged(updated, before.subscription()));
    }

    private static Cause subscriptionChanged(Member member, MemberSubscription before) {
        MemberSubscription now = member.subscription();
        return now.topics().equals(before.topics())
                ? Cause.of(
                        Cause.Kind.ASSIGNOR_CHANGED,
                        member.id(),
                        member.name() + " asks for assignor " + now.assignor().orElse("none") + ", before for "
                                + before.assignor().orElse("none"))
                : Cause.of(
                        Cause.Kind.SUBSCRIPTION_CHANGED,
                        member.id(),
                        member.name() + " subscribes to " + difference(now.topics(), before.topics()));
    }

    /** For example {@code +orders, -bills}. */
    private static String difference(SortedSet<String> now, SortedSet<String> before) {
        Stream<String> added =
                now.stream().filter(topic -> !before.contains(topic)).map(topic -> "+" + topic);
        Stream<String> removed =
                before.stream().filter(topic -> !now.contains(topic)).map(topic -> "-" + topic);
        return Stream.concat(added, removed).collect(Collectors.joining(", "));
    }

    private Outcome leave(Member member, LeaveReason reason, Membership now, GroupTopics topics) {
        String text = RequestChecks.oneLine(reason.text());
        Cause cause = Cause.of(
                reason.pollIntervalExceeded() ? Cause.Kind.POLL_INTERVAL_EXCEEDED : Cause.Kind.LEFT,
                member.id(),
                member.name()
                        + (reason.pollIntervalExceeded() ? " exceeded its max poll interval and left" : " left")
                        + (text.isEmpty() ? "" : ": " + text));
        if (text.isEmpty()) {
            cause = cause.unexplained(member.subscription().rebalanceTimeoutMs());
        }
        Membership next = batching.retargeted(without(List.of(member.id()), now), topics, cause);
        return new Outcome(member.id(), next, cause, "member " + cause);
    }

    /** The group without members that have left or were removed. */
    Membership without(List<String> memberIds, Membership now) {
        Membership next = now.without(memberIds);
        return memberIds.stream().anyMatch(sessions::usesKafkaProtocol) ? next.inNextEpoch() : next;
    }

    private Member updated(
            Member member,
            MemberHeartbeat heartbeat,
            MemberConnection from,
            Optional<MemberSubscription> before,
            GroupTopics topics) {
        MemberIdentity old = member.identity();
        MemberIdentity sender = heartbeat.member();
        MemberIdentity identity = new MemberIdentity(
                old.memberId(),
                old.instanceId(),
                sender.clientId().isEmpty() ? old.clientId() : sender.clientId(),
                sender.host().isEmpty() ? old.host() : sender.host());
        SortedSet<String> names = member.subscription().names();
        return member.with(identity, subscription(heartbeat, from, before, names, topics))
                .with(heartbeat.details());
    }

    /** @param known the names of topics that the member has asked for last. Most heartbeats repeat them */
    private MemberSubscription subscription(
            MemberHeartbeat heartbeat,
            MemberConnection from,
            Optional<MemberSubscription> before,
            SortedSet<String> known,
            GroupTopics topics) {
        MemberHeartbeat.Subscription asked = heartbeat.subscription();
        TopicRegex oldRegex = before.map(MemberSubscription::regex).orElse(TopicRegex.NONE);
        boolean sameRegex = asked.regex().orElse(oldRegex.text()).equals(oldRegex.text());
        return new MemberSubscription(
                asked.topics()
                        .<SortedSet<String>>map(names -> areSame(names, known) ? known : new TreeSet<>(names))
                        .or(() -> before.map(MemberSubscription::names))
                        .orElseGet(Collections::emptySortedSet),
                sameRegex
                        ? oldRegex.visibleTo(from.access())
                        : TopicRegex.of(asked.regex().orElse(""), topics, from.access()),
                asked.assignor()
                        .or(() -> before.flatMap(MemberSubscription::assignor))
                        .filter(assignor -> !assignor.isEmpty()),
                asked.rebalanceTimeoutMs()
                        .or(() -> before.map(MemberSubscription::rebalanceTimeoutMs))
                        .orElse(DEFAULT_REBALANCE_TIMEOUT_MS),
                asked.sessionTimeoutMs()
                        .or(() -> before.map(MemberSubscription::sessionTimeoutMs))
                        .orElse(context.config().consumerSessionTimeoutMs(groupId)),
                asked.protocols());
    }

    private static boolean areSame(List<String> sorted, SortedSet<String> names) {
        Iterator<String> next = names.iterator();
        return sorted.size() == names.size() && sorted.stream().allMatch(name -> name.equals(next.next()));
    }

    private static String described(Member member) {
        return "member " + member.id()
                + member.identity()
                        .instanceId()
                        .map(id -> " (instance " + id + ")")
                        .orElse("") + " of client \""
                + member.identity().clientId() + "\" at " + member.identity().host() + ", subscribed to "
                + RequestChecks.oneLine(member.subscription().topics().toString());
    }

    private long nowNanos() {
        return context.clock().nanos();
    }
}
