package io.minikafka.broker.group.classic;

import io.minikafka.broker.group.classic.ClassicMembers.Generation;
import io.minikafka.broker.group.classic.ClassicMembers.PendingId;
import io.minikafka.broker.group.classic.ClassicMembers.Phase;
import io.minikafka.broker.group.classic.ClassicMembers.State;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * What requests and time do to a classic group. Changes nothing: computes the next state, or throws a {@link
 * BrokerException} that refuses the request.
 *
 * <p>After each event, {@link #advance} goes on to the next phase of the rebalance if nothing is missing.
 *
 * @param maxSize the largest number of members
 * @param initialDelayMs how long an empty group waits for further members after the first one
 * @param uniqueIds make member ids unique
 */
public record ClassicRules(int maxSize, int initialDelayMs, Supplier<String> uniqueIds) {
    /** Each request to join is compared with those of all members. */
    private static final int MAX_PROTOCOLS = 20;

    /** The state after a JoinGroup request, and the id of the member that sent it. */
    public record Joining(ClassicMembers next, String memberId) {}

    public Joining join(ClassicMembers now, JoinGroup request, long nowNanos) {
        ClassicMember member = request.member();
        Optional<String> instanceId = member.identity().instanceId();
        Optional<ClassicMember> sameInstance = now.memberOfInstance(instanceId);
        checkProtocols(now, request, sameInstance.map(ClassicMember::id).orElse(member.id()));
        if (now.pending().containsKey(member.id())) {
            return added(now, member, request, nowNanos);
        }
        if (!member.id().isEmpty()) {
            return new Joining(joinedAgain(now, member, nowNanos), member.id());
        }
        String newId = instanceId.orElse(member.identity().clientId()) + "-" + uniqueIds.get();
        if (sameInstance.isPresent()) {
            return new Joining(replaced(now, sameInstance.get(), member.withId(newId), nowNanos), newId);
        }
        ClassicMembers withRoom = withRoom(now);
        if (instanceId.isEmpty() && request.support() != JoinGroup.ClientSupport.BASIC) {
            Map<String, PendingId> pending = new HashMap<>(withRoom.pending());
            pending.put(newId, new PendingId(member.sessionTimeoutMs(), true));
            return new Joining(withRoom.withPending(pending), newId);
        }
        return added(withRoom, member.withId(newId), request, nowNanos);
    }

    /** Throws INCONSISTENT_GROUP_PROTOCOL if a member has too many protocols. */
    public static void checkCount(List<Protocol> protocols) {
        int count = protocols.size();
        if (count > MAX_PROTOCOLS) {
            throw new BrokerException(
                    ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
                    "the member supports " + count + " protocols (assignors); allowed: " + MAX_PROTOCOLS);
        }
    }

    private static void checkProtocols(ClassicMembers now, JoinGroup request, String memberId) {
        checkCount(request.member().protocols());
        List<ClassicMember> others = now.members().values().stream()
                .filter(member -> !member.id().equals(memberId))
                .toList();
        boolean sameType = others.isEmpty() || now.generation().protocolType().equals(request.protocolType());
        Set<String> shared = new HashSet<>(names(request.member()));
        retainSupported(shared, others);
        if (request.protocolType().isEmpty() || !sameType || shared.isEmpty()) {
            throw new BrokerException(
                    ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
                    "the member supports " + names(request.member()) + " of type \"" + request.protocolType()
                            + "\"; the group needs one that all members support"
                            + (others.isEmpty()
                                    ? ""
                                    : ", of type \"" + now.generation().protocolType() + "\"; another member supports "
                                            + names(others.get(0))));
        }
    }

    private static void retainSupported(Set<String> protocols, Collection<ClassicMember> byAll) {
        byAll.forEach(member -> protocols.retainAll(Set.copyOf(names(member))));
    }

    private static List<String> names(ClassicMember member) {
        return member.protocols().stream().map(Protocol::name).toList();
    }

    /** A full group drops the pending ids of closed connections, so that clients which have died keep nobody out. */
    private ClassicMembers withRoom(ClassicMembers now) {
        if (now.members().size() + now.pending().size() < maxSize) {
            return now;
        }
        Map<String, PendingId> awaited = new HashMap<>(now.pending());
        awaited.values().removeIf(id -> !id.isAwaited());
        int size = now.members().size() + awaited.size();
        if (size >= maxSize) {
            throw new BrokerException(
                    ErrorCode.GROUP_MAX_SIZE_REACHED, "the group has " + size + " members; allowed: " + maxSize);
        }
        return now.withPending(awaited);
    }

    private Joining added(ClassicMembers now, ClassicMember member, JoinGroup request, long nowNanos) {
        Map<String, PendingId> pending = new HashMap<>(now.pending());
        pending.remove(member.id());
        Generation last = now.generation();
        ClassicMembers next = put(now.withPending(pending), member)
                .in(
                        now.state(),
                        new Generation(
                                last.id(), request.protocolType(), last.protocol(), last.leader(), last.epochs()),
                        now.phase());
        boolean initial = now.state() == State.PREPARING && now.phase().startNanos() - nowNanos > 0;
        if (initial) { // wait for the next one that starts at the same time
            long later = earlier(nowNanos + initialDelayNanos(), now.phase().endNanos());
            next = next.in(
                    State.PREPARING,
                    next.generation(),
                    new Phase(now.phase().awaited(), later, now.phase().endNanos()));
        }
        return new Joining(rebalancing(next, member.id(), nowNanos), member.id());
    }

    /** A known member joins: its part in a rebalance, or the reason for one, or only a repeated request. */
    private ClassicMembers joinedAgain(ClassicMembers now, ClassicMember member, long nowNanos) {
        ClassicMember before = now.member(member.id(), member.identity().instanceId());
        boolean unchanged = before.protocols().equals(member.protocols());
        boolean repeated =
                now.state() == State.COMPLETING || (now.state() == State.STABLE && !now.isLeader(member.id()));
        if (unchanged && repeated) {
            return now;
        }
        return rebalancing(put(now, member.withAssignment(before.assignment())), member.id(), nowNanos);
    }

    /**
     * The next process of a static member takes its place, under a new member id. A stable group goes on if the
     * subscription is the same. In a rebalance whose leader knows the old id already, all have to join again: otherwise
     * the new id would get no assignment (KAFKA-9801).
     */
    private ClassicMembers replaced(ClassicMembers now, ClassicMember old, ClassicMember next, long nowNanos) {
        Map<String, ClassicMember> members = new LinkedHashMap<>();
        ClassicMember successor = next.withAssignment(old.assignment());
        now.members()
                .forEach((id, member) -> members.put(
                        id.equals(old.id()) ? successor.id() : id, id.equals(old.id()) ? successor : member));
        Generation generation = now.generation();
        String leader = now.isLeader(old.id()) ? successor.id() : generation.leader();
        ClassicMembers renamed = now.with(members)
                .in(
                        now.state(),
                        new Generation(
                                generation.id(),
                                generation.protocolType(),
                                generation.protocol(),
                                leader,
                                generation.epochs()),
                        now.arrived(old.id()).phase());
        boolean goesOn = now.state() == State.STABLE
                && ConsumerProtocol.isSameSubscription(
                        old.metadata(generation.protocol()), successor.metadata(generation.protocol()))
                && chosenProtocol(members.values()).equals(generation.protocol());
        return goesOn ? renamed : rebalancing(renamed, successor.id(), nowNanos);
    }

    private static ClassicMembers put(ClassicMembers now, ClassicMember member) {
        Map<String, ClassicMember> members = new LinkedHashMap<>(now.members());
        members.put(member.id(), member);
        return now.with(members);
    }

    /** In the join phase, where this member has joined; a phase that begins now waits for all others. */
    private ClassicMembers rebalancing(ClassicMembers now, String joinedId, long nowNanos) {
        if (now.state() == State.PREPARING) {
            return now.arrived(joinedId);
        }
        Set<String> awaited = new LinkedHashSet<>(now.members().keySet());
        awaited.remove(joinedId);
        long start = now.state() == State.EMPTY ? nowNanos + initialDelayNanos() : nowNanos;
        return now.in(State.PREPARING, now.generation(), new Phase(awaited, start, nowNanos + timeoutNanos(now)));
    }

    /** The rebalance takes as long as its slowest member may need. */
    private static long timeoutNanos(ClassicMembers now) {
        return TimeUnit.MILLISECONDS.toNanos(now.members().values().stream()
                .mapToInt(ClassicMember::rebalanceTimeoutMs)
                .max()
                .orElse(0));
    }

    private long initialDelayNanos() {
        return TimeUnit.MILLISECONDS.toNanos(initialDelayMs);
    }

    private static long earlier(long oneNanos, long otherNanos) {
        return oneNanos - otherNanos < 0 ? oneNanos : otherNanos;
    }

    /** The SyncGroup request of the leader assigns the partitions. */
    public ClassicMembers sync(ClassicMembers now, SyncGroup request) {
        MemberGeneration sender = request.sender();
        ClassicMember member = now.member(sender.memberId(), sender.instanceId(), sender.generation());
        Generation generation = now.generation();
        if (now.state() == State.PREPARING && !generation.epochs().isEmpty()) {
            throw ClassicMembers.rebalancing(); // in the consumer group, each member had the protocol that it prefers
        }
        if (!request.protocolType().orElse(generation.protocolType()).equals(generation.protocolType())
                || !request.protocol().orElse(generation.protocol()).equals(generation.protocol())) {
            throw new BrokerException(
                    ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
                    "member " + member.id() + " uses " + request.protocol().orElse("") + " of type "
                            + request.protocolType().orElse("") + "; its group uses " + generation.protocol()
                            + " of type "
                            + generation.protocolType());
        }
        if (now.state() == State.PREPARING) {
            throw ClassicMembers.rebalancing();
        }
        ClassicMembers next = now.arrived(member.id());
        if (now.state() == State.STABLE || !now.isLeader(member.id())) {
            return next;
        }
        Map<String, ClassicMember> assigned = new LinkedHashMap<>();
        next.members()
                .forEach((id, each) -> assigned.put(
                        id, each.withAssignment(request.assignments().getOrDefault(id, Bytes.EMPTY))));
        return next.with(assigned).in(State.STABLE, generation, next.phase());
    }

    /** The group without these members and pending ids; the others have to join again. */
    public ClassicMembers without(ClassicMembers now, Collection<String> memberIds, long nowNanos) {
        Map<String, PendingId> pending = new HashMap<>(now.pending());
        pending.keySet().removeAll(memberIds);
        Map<String, ClassicMember> rest = new LinkedHashMap<>(now.members());
        rest.keySet().removeAll(memberIds);
        ClassicMembers next = now.withPending(pending);
        if (rest.size() == now.members().size()) {
            return next;
        }
        for (String memberId : memberIds) {
            next = next.arrived(memberId);
        }
        return rebalancing(next.with(rest), "", nowNanos);
    }

    /** The group without these members, whose ids stay valid for their next JoinGroup request. */
    public ClassicMembers pendingAgain(ClassicMembers now, List<ClassicMember> members, long nowNanos) {
        Map<String, PendingId> pending = new HashMap<>(now.pending());
        members.forEach(member -> pending.put(member.id(), new PendingId(member.sessionTimeoutMs(), false)));
        return without(now, members.stream().map(ClassicMember::id).toList(), nowNanos)
                .withPending(pending);
    }

    /** All members have to join again. */
    public ClassicMembers rebalance(ClassicMembers now, long nowNanos) {
        return now.state() == State.EMPTY ? now : rebalancing(now, "", nowNanos);
    }

    /** The next phase of a rebalance, if nothing is missing for it or the time for the current one is over. */
    public ClassicMembers advance(ClassicMembers now, long nowNanos) {
        boolean isOver = nowNanos - now.phase().endNanos() >= 0;
        boolean isComplete = now.phase().awaited().isEmpty();
        return switch (now.state()) {
            case EMPTY -> now;
            case PREPARING -> {
                boolean allJoined = isComplete
                        && !now.awaitsPendingId()
                        && nowNanos - now.phase().startNanos() >= 0;
                yield allJoined || isOver || now.members().isEmpty() ? nextGeneration(now, nowNanos) : now;
            }
            case COMPLETING, STABLE ->
                isComplete || !isOver ? now : advance(without(now, now.phase().awaited(), nowNanos), nowNanos);
        };
    }

    /** When {@link #advance} may do something though nothing happens; empty if it needs a request. */
    public Optional<Long> nextAdvanceNanos(ClassicMembers now) {
        boolean isComplete = now.phase().awaited().isEmpty();
        return switch (now.state()) {
            case EMPTY -> Optional.empty();
            case PREPARING ->
                Optional.of(
                        isComplete && !now.awaitsPendingId()
                                ? now.phase().startNanos()
                                : now.phase().endNanos());
            case COMPLETING, STABLE ->
                isComplete ? Optional.empty() : Optional.of(now.phase().endNanos());
        };
    }

    /** Static members that have not joined stay until their session ends: they may be about to come back. */
    private static ClassicMembers nextGeneration(ClassicMembers now, long nowNanos) {
        Map<String, ClassicMember> members = new LinkedHashMap<>();
        List<String> joined = new ArrayList<>();
        now.members().forEach((id, member) -> {
            boolean hasJoined = !now.phase().awaited().contains(id);
            if (hasJoined) {
                joined.add(id);
            }
            if (hasJoined || member.identity().instanceId().isPresent()) {
                members.put(id, member.withAssignment(Bytes.EMPTY));
            }
        });
        Generation last = now.generation();
        if (members.isEmpty()) {
            return ClassicMembers.empty(last.id() + 1, last.protocolType()).withPending(now.pending());
        }
        long end = nowNanos + timeoutNanos(now);
        if (joined.isEmpty()) {
            Phase longer = new Phase(now.phase().awaited(), nowNanos, end);
            return now.with(members).in(State.PREPARING, last, longer);
        }
        String leader = joined.contains(last.leader()) ? last.leader() : joined.get(0);
        Generation next =
                new Generation(last.id() + 1, last.protocolType(), chosenProtocol(members.values()), leader, Map.of());
        return now.with(members).in(State.COMPLETING, next, new Phase(members.keySet(), nowNanos, end));
    }

    /** Of the protocols that all members support, the one that most members prefer; empty if there is none. */
    public static String chosenProtocol(Collection<ClassicMember> members) {
        Set<String> shared = new HashSet<>(names(members.iterator().next()));
        retainSupported(shared, members);
        Map<String, Integer> votes = new LinkedHashMap<>();
        for (ClassicMember voter : members) {
            names(voter).stream()
                    .filter(shared::contains)
                    .findFirst()
                    .ifPresent(name -> votes.merge(name, 1, Integer::sum));
        }
        return votes.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse("");
    }
}
