package io.minikafka.broker.group.members;

import io.minikafka.broker.coordinator.CoordinatorClock;
import io.minikafka.broker.group.model.GroupState;
import io.minikafka.broker.group.model.Member;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the members of a group that have not reached their target, and so the group's state, whom to notify, and how soon a member
 * should ask again. On the coordinator's owner only.
 */
final class Reconciliation {
    private final CoordinatorClock clock;
    private final Set<String> moving = new LinkedHashSet<>();
    private final Set<String> toNotify = new LinkedHashSet<>();
    private Membership group;
    private long changedNanos;

    Reconciliation(CoordinatorClock clock, Membership group) {
        this.clock = clock;
        this.group = group;
        this.changedNanos = clock.nanos();
        check(group.members());
    }

    /** Whether a member has reached its target does not depend on the others, so only a new target makes this visit all. */
    void advance(Membership next, MemberTable.Changes changes) {
        boolean concernsAll = !next.hasTargetOf(group);
        group = next;
        changedNanos = clock.nanos();
        changes.left().forEach(moving::remove);
        check(concernsAll ? next.members() : changes.after());
        if (changes.before().stream().anyMatch(this::hasReleased)) {
            toNotify.addAll(moving);
        }
    }

    private boolean hasReleased(Member before) {
        return before.owned().keySet().stream()
                .anyMatch(partition -> group.table().ownerOf(partition).isEmpty());
    }

    private void check(Collection<Member> members) {
        for (Member member : members) {
            if (group.hasReachedTarget(member)) {
                moving.remove(member.id());
            } else {
                moving.add(member.id());
                toNotify.add(member.id());
            }
        }
    }

    /** The member has sent an old epoch, so its answer may not be the latest. */
    void notifyAgain(String memberId) {
        toNotify.add(memberId);
    }

    /** The ids of the members that may have got a new assignment since the last call. */
    List<String> takeToNotify() {
        List<String> memberIds = toNotify.stream().filter(moving::contains).toList();
        toNotify.clear();
        return memberIds;
    }

    GroupState state() {
        if (group.members().isEmpty()) {
            return GroupState.EMPTY;
        }
        return moving.isEmpty() && group.postponedCause().isEmpty() ? GroupState.STABLE : GroupState.RECONCILING;
    }

    /**
     * The heartbeat interval of a member that learns of assignments only by heartbeats. Each live member is heard within
     * {@code usualMs}. A group that stands still for longer waits for a dead or slow one, so the interval then grows back.
     */
    int intervalMs(String memberId, int usualMs) {
        if (state() != GroupState.RECONCILING) {
            return usualMs;
        }
        int senders =
                moving.contains(memberId) ? moving.size() : group.members().size();
        long stalledMs = TimeUnit.NANOSECONDS.toMillis(clock.nanos() - changedNanos) - usualMs;
        int wantedMs = (int) Math.min(usualMs, Math.max(ShortInterval.MOVING_MS, stalledMs / 2));
        return ShortInterval.of(wantedMs, senders, usualMs);
    }
}
