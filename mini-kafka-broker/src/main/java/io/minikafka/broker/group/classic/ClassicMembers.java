package io.minikafka.broker.group.classic;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The members of a classic group, and how far its rebalance is. Immutable.
 *
 * @param members by member id, in the order in which they joined first
 * @param pending ids that were given to members which have not joined with them yet
 */
public record ClassicMembers(
        State state,
        Generation generation,
        Map<String, ClassicMember> members,
        Map<String, PendingId> pending,
        Phase phase) {

    /** The states of Kafka's protocol, without {@code Dead}: such a group does not exist. */
    public enum State {
        EMPTY,
        /** A rebalance has begun: members join. */
        PREPARING,
        /** All have joined: the leader assigns the partitions. */
        COMPLETING,
        STABLE
    }

    /**
     * What the members have agreed on. All strings are empty before the first generation.
     *
     * @param protocolType kept after the last member has left
     * @param protocol the assignor that all members support
     * @param leader the member id of the leader
     * @param epochs by member id, if this generation continues a consumer group: the number by which each member knows it
     */
    public record Generation(int id, String protocolType, String protocol, String leader, Map<String, Integer> epochs) {
        public Generation {
            epochs = Map.copyOf(epochs);
        }

        /** The number by which this member knows the generation. */
        public int of(String memberId) {
            return epochs.getOrDefault(memberId, id);
        }
    }

    /**
     * What the group waits for.
     *
     * @param awaited members whose JoinGroup request (while preparing) or SyncGroup request (afterwards) is missing
     * @param startNanos the join phase does not end earlier
     * @param endNanos members that are still awaited then are removed
     */
    public record Phase(Set<String> awaited, long startNanos, long endNanos) {
        static final Phase NONE = new Phase(Set.of(), 0, 0);

        public Phase {
            awaited = Collections.unmodifiableSet(new LinkedHashSet<>(awaited));
        }
    }

    /**
     * An id that is valid until its session ends.
     *
     * @param isAwaited whether a rebalance waits for it. It does not after the client has closed its connection
     */
    public record PendingId(int sessionTimeoutMs, boolean isAwaited) {}

    public ClassicMembers {
        members = Collections.unmodifiableMap(new LinkedHashMap<>(members));
        pending = Map.copyOf(pending);
    }

    /** A group without members whose last generation was this one. */
    public static ClassicMembers empty(int generation, String protocolType) {
        Generation last = new Generation(generation, protocolType, "", "", Map.of());
        return new ClassicMembers(State.EMPTY, last, Map.of(), Map.of(), Phase.NONE);
    }

    /** A group as a restarted broker finds it: everybody continues with the assignment of this generation. */
    public static ClassicMembers stable(Generation generation, Collection<ClassicMember> members) {
        return new ClassicMembers(State.STABLE, generation, byId(members), Map.of(), Phase.NONE);
    }

    static Map<String, ClassicMember> byId(Collection<ClassicMember> members) {
        Map<String, ClassicMember> byId = new LinkedHashMap<>();
        members.forEach(member -> byId.put(member.id(), member));
        return byId;
    }

    public boolean isLeader(String memberId) {
        return generation.leader().equals(memberId);
    }

    boolean awaitsPendingId() {
        return pending.values().stream().anyMatch(PendingId::isAwaited);
    }

    /** A rebalance no longer waits for these pending ids. They stay valid. */
    public ClassicMembers notAwaiting(Set<String> pendingIds) {
        Map<String, PendingId> next = new HashMap<>(pending);
        next.replaceAll((id, one) -> pendingIds.contains(id) ? new PendingId(one.sessionTimeoutMs(), false) : one);
        return withPending(next);
    }

    public Optional<ClassicMember> memberOfInstance(Optional<String> instanceId) {
        return instanceId.isEmpty()
                ? Optional.empty()
                : members.values().stream()
                        .filter(member -> member.identity().instanceId().equals(instanceId))
                        .findFirst();
    }

    /**
     * The member with this id.
     *
     * @throws BrokerException FENCED_INSTANCE_ID if the instance id belongs to another member by now, UNKNOWN_MEMBER_ID
     */
    public ClassicMember member(String memberId, Optional<String> instanceId) {
        Optional<ClassicMember> ofInstance = memberOfInstance(instanceId);
        if (ofInstance.isPresent() && !ofInstance.get().id().equals(memberId)) {
            throw new BrokerException(
                    ErrorCode.FENCED_INSTANCE_ID,
                    "instance " + instanceId.orElse("") + " is member "
                            + ofInstance.get().id() + " now, not " + memberId);
        }
        ClassicMember member = members.get(memberId);
        if (member == null || (instanceId.isPresent() && ofInstance.isEmpty())) {
            throw new BrokerException(
                    ErrorCode.UNKNOWN_MEMBER_ID,
                    "there is no member \"" + memberId + "\""
                            + instanceId.map(id -> " of instance " + id).orElse(""));
        }
        return member;
    }

    /**
     * The member with this id, if the group is in this generation.
     *
     * @throws BrokerException also ILLEGAL_GENERATION
     */
    public ClassicMember member(String memberId, Optional<String> instanceId, int inGeneration) {
        ClassicMember member = member(memberId, instanceId);
        if (inGeneration != generation.of(memberId)) {
            throw new BrokerException(
                    ErrorCode.ILLEGAL_GENERATION,
                    "member " + memberId + " names generation " + inGeneration + "; the group is in "
                            + generation.of(memberId));
        }
        return member;
    }

    /**
     * Whether a member may commit offsets. The empty member id and generation -1 are of an application that assigns
     * partitions to itself: it may commit while there are no members.
     */
    public void checkCommit(String memberId, Optional<String> instanceId, int inGeneration) {
        if (state == State.EMPTY && inGeneration < 0) {
            return;
        }
        member(memberId, instanceId, inGeneration);
        if (state == State.COMPLETING) {
            throw rebalancing();
        }
    }

    /** REBALANCE_IN_PROGRESS: the sender has to join again. */
    public static BrokerException rebalancing() {
        return new BrokerException(
                ErrorCode.REBALANCE_IN_PROGRESS, "the group rebalances; its members have to join again");
    }

    /** The answer to a member that has joined: the leader gets all members with their metadata. */
    JoinedGroup joined(String memberId, JoinGroup.ClientSupport support) {
        boolean unchanged = state == State.STABLE; // only a static member that was replaced is the leader then
        boolean leads = isLeader(memberId) && (!unchanged || support == JoinGroup.ClientSupport.SKIP_ASSIGNMENT);
        List<JoinedGroup.Member> all = new ArrayList<>();
        if (leads) {
            members.values()
                    .forEach(member -> all.add(new JoinedGroup.Member(
                            member.id(), member.identity().instanceId(), member.metadata(generation.protocol()))));
        }
        return new JoinedGroup(
                generation.of(memberId),
                generation.protocolType(),
                generation.protocol(),
                leads || !isLeader(memberId) ? generation.leader() : "", // an old client must not assign again
                memberId,
                all,
                leads && unchanged);
    }

    SyncedGroup synced(String memberId) {
        return new SyncedGroup(
                generation.protocolType(),
                generation.protocol(),
                members.get(memberId).assignment());
    }

    ClassicMembers with(Map<String, ClassicMember> newMembers) {
        return new ClassicMembers(state, generation, newMembers, pending, phase);
    }

    ClassicMembers withPending(Map<String, PendingId> newPending) {
        return new ClassicMembers(state, generation, members, newPending, phase);
    }

    ClassicMembers in(State newState, Generation newGeneration, Phase newPhase) {
        return new ClassicMembers(newState, newGeneration, members, pending, newPhase);
    }

    /** No longer waits for this member. */
    ClassicMembers arrived(String memberId) {
        if (!phase.awaited().contains(memberId)) {
            return this;
        }
        Set<String> rest = new LinkedHashSet<>(phase.awaited());
        rest.remove(memberId);
        return in(state, generation, new Phase(rest, phase.startNanos(), phase.endNanos()));
    }
}
