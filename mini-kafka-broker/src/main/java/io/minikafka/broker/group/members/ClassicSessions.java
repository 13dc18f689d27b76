package io.minikafka.broker.group.members;

import io.minikafka.broker.coordinator.CoordinatorClock;
import io.minikafka.broker.coordinator.DeadlineTimer;
import io.minikafka.broker.group.classic.ClassicMember;
import io.minikafka.broker.group.classic.ClassicMembers;
import io.minikafka.broker.group.classic.ClassicWaits;
import io.minikafka.broker.group.model.MemberConnection;
import io.minikafka.broker.group.store.GroupLog;
import io.minikafka.common.error.BrokerException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** When the members of one classic group were heard last, and the timer of that group. On the coordinator's owner only. */
final class ClassicSessions {
    private static final long STANDSTILL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final CoordinatorClock clock;
    private final GroupLog log;
    private final Runnable onTimer;
    private final DeadlineTimer timer;
    private final Map<String, Long> heardNanos = new HashMap<>();
    private final Map<String, MemberConnection> joining = new HashMap<>();

    /** @param onTimer may throw a BrokerException, and is then tried again */
    ClassicSessions(CoordinatorClock clock, GroupLog log, Runnable onTimer) {
        this.clock = clock;
        this.log = log;
        this.onTimer = onTimer;
        this.timer = new DeadlineTimer(clock);
    }

    void heard(String memberId) {
        heardNanos.put(memberId, clock.nanos());
    }

    void heard(String memberId, MemberConnection from) {
        heard(memberId);
        joining.put(memberId, from);
    }

    void retain(ClassicMembers members) {
        heardNanos
                .keySet()
                .removeIf(id ->
                        !members.members().containsKey(id) && !members.pending().containsKey(id));
        joining.keySet().retainAll(members.pending().keySet());
    }

    void close() {
        timer.cancel();
    }

    /** Members and pending ids that were silent for too long. */
    Set<String> expired(ClassicMembers members, ClassicWaits waits) {
        Set<String> expired = new HashSet<>();
        for (ClassicMember member : members.members().values()) {
            if (!waits.isWaiting(member.id()) && leftNanos(member) <= 0) {
                expired.add(member.id());
            }
        }
        members.pending().forEach((id, pending) -> {
            if (leftNanos(id, pending.sessionTimeoutMs(), clock.nanos()) <= 0) {
                expired.add(id);
            }
        });
        return expired;
    }

    /** The pending ids whose connection was closed. */
    Set<String> disconnected() {
        Set<String> ids = new HashSet<>(joining.keySet());
        ids.removeIf(id -> joining.get(id).isOpen());
        return ids;
    }

    /** Sets the timer to the next moment at which the group may change by itself. */
    void setTimer(ClassicMembers members, ClassicWaits waits, Optional<Long> nextPhaseNanos) {
        long now = clock.nanos();
        long least = nextPhaseNanos.map(at -> at - now).orElse(Long.MAX_VALUE);
        for (ClassicMember member : members.members().values()) {
            if (!waits.isWaiting(member.id())) {
                least = Math.min(least, leftNanos(member));
            }
        }
        for (Map.Entry<String, ClassicMembers.PendingId> pending :
                members.pending().entrySet()) {
            least = Math.min(
                    least, leftNanos(pending.getKey(), pending.getValue().sessionTimeoutMs(), now));
            if (pending.getValue().isAwaited()) {
                least = Math.min(least, RETRY_NANOS); // checks whether its connection was closed
            }
        }
        if (least == Long.MAX_VALUE) {
            timer.cancel();
        } else {
            long at = now + Math.max(0, least);
            timer.setNoLaterThan(at, () -> onDeadline(at));
        }
    }

    private long leftNanos(ClassicMember member) {
        return leftNanos(
                member.id(),
                member.sessionTimeoutMs(),
                clock.nanosOf(member.identity().clientId()));
    }

    private long leftNanos(String memberId, int sessionTimeoutMs, long now) {
        return heardNanos.get(memberId) + TimeUnit.MILLISECONDS.toNanos(sessionTimeoutMs) - now;
    }

    private void onDeadline(long setForNanos) {
        long lateNanos = clock.lateNanos(setForNanos);
        if (lateNanos > STANDSTILL_NANOS) {
            log.brokerStoodStill(lateNanos);
            heardNanos.replaceAll((id, heard) -> clock.nanos());
        }
        try {
            onTimer.run();
        } catch (BrokerException e) {
            log.couldNotWrite("the end of a membership", e);
            long at = clock.nanos() + RETRY_NANOS;
            timer.setNoLaterThan(at, () -> onDeadline(at));
        }
    }
}
