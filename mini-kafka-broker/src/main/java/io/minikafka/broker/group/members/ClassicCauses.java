package io.minikafka.broker.group.members;

import io.minikafka.broker.group.classic.ClassicMember;
import io.minikafka.broker.group.classic.ClassicMembers;
import io.minikafka.broker.group.classic.JoinGroup;
import io.minikafka.broker.group.classic.LeavingMember;
import io.minikafka.broker.group.classic.MemberIdentity;
import io.minikafka.broker.group.model.Cause;
import io.minikafka.common.api.MemberName;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Why a classic group rebalances, in words. */
final class ClassicCauses {
    /** The reason that Kafka's clients give when they join for the first time, with the id that they got for it. */
    private static final String FIRST_TIME = "need to re-join with the given member-id";

    private ClassicCauses() {}

    static Cause joined(ClassicMembers before, JoinGroup request, String memberId) {
        MemberIdentity asked = request.member().identity();
        String name = MemberName.of(memberId, asked.instanceId(), asked.clientId());
        boolean tellsNothing = request.reason().isEmpty() || request.reason().startsWith(FIRST_TIME);
        String reason = tellsNothing ? "" : ": " + request.reason();
        Optional<ClassicMember> known = Optional.ofNullable(before.members().get(memberId));
        Optional<ClassicMember> predecessor = before.memberOfInstance(asked.instanceId());
        if (known.isPresent()) {
            boolean unchanged = known.get().protocols().equals(request.member().protocols());
            return unchanged
                    ? Cause.of(Cause.Kind.JOINED, memberId, name + " joined again" + reason)
                    : Cause.of(Cause.Kind.SUBSCRIPTION_CHANGED, memberId, name + " changed its subscription" + reason);
        }
        return predecessor.isPresent()
                ? Cause.of(
                        Cause.Kind.TOOK_OVER,
                        memberId,
                        name + " took over from " + predecessor.get().identity().name())
                : Cause.of(Cause.Kind.JOINED, memberId, name + " joined" + reason);
    }

    static Cause left(Collection<String> memberIds, List<LeavingMember> leaving, ClassicMembers members) {
        String reasons = leaving.stream()
                .map(LeavingMember::reason)
                .filter(reason -> !reason.isEmpty())
                .distinct()
                .collect(Collectors.joining("; "));
        Cause cause = of(Cause.Kind.LEFT, memberIds, members, " left" + (reasons.isEmpty() ? "" : ": " + reasons));
        return cause.memberId()
                .filter(id -> reasons.isEmpty())
                .map(members.members()::get)
                .map(member -> cause.unexplained(member.rebalanceTimeoutMs()))
                .orElse(cause);
    }

    /** Without ids, members did not join or fetch their assignment in time. */
    static Cause expired(Collection<String> memberIds, ClassicMembers members) {
        return memberIds.isEmpty()
                ? of(
                        Cause.Kind.REBALANCE_TIMEOUT,
                        members.phase().awaited(),
                        members,
                        " did not take part in the rebalance within the rebalance timeout")
                : of(Cause.Kind.SESSION_EXPIRED, memberIds, members, " sent no heartbeat within the session timeout");
    }

    private static Cause of(Cause.Kind kind, Collection<String> memberIds, ClassicMembers members, String what) {
        Optional<String> one =
                memberIds.size() == 1 ? Optional.of(memberIds.iterator().next()) : Optional.empty();
        String names = memberIds.stream().map(id -> name(members, id)).collect(Collectors.joining(", "));
        return new Cause(kind, one, names + what);
    }

    /** A client that was given an id and has not joined with it has no name yet. */
    static String name(ClassicMembers members, String memberId) {
        ClassicMember member = members.members().get(memberId);
        return member == null ? memberId : member.identity().name();
    }

    /** For the log. */
    static String described(ClassicMembers members) {
        int count = members.members().size();
        String generation = "generation " + members.generation().id();
        return count == 0
                ? "has no members any more, " + generation
                : generation + " has " + (count == 1 ? "1 member" : count + " members") + ", protocol "
                        + members.generation().protocol() + ", leader "
                        + name(members, members.generation().leader());
    }
}
