package io.minikafka.broker.group.members;

import io.minikafka.broker.coordinator.CoordinatorClock;
import io.minikafka.broker.group.model.Cause;
import io.minikafka.broker.group.model.GroupTopics;
import java.util.concurrent.TimeUnit;

/**
 * Limits how often the members of a large group cause a new target assignment. The first change after a quiet time gets one at once,
 * and the following changes share the next. On the coordinator's owner only.
 */
final class AssignmentBatching {
    /** A group of up to so many members never waits. */
    private static final int SMALL_GROUP = 32;

    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final CoordinatorClock clock;
    private long dueNanos;

    AssignmentBatching(CoordinatorClock clock) {
        this.clock = clock;
        this.dueNanos = clock.nanos();
    }

    /** The earliest time for the next target assignment of a large group. */
    long dueNanos() {
        return dueNanos;
    }

    /** The group with a new target assignment, or with a {@link Membership#postponedCause}. */
    Membership retargeted(Membership group, GroupTopics topics, Cause cause) {
        if (group.members().size() > SMALL_GROUP && clock.nanos() - dueNanos < 0) {
            return group.postponing(cause);
        }
        Membership next = group.retargeted(topics, cause);
        dueNanos = clock.nanos() + INTERVAL_NANOS;
        return next;
    }
}
