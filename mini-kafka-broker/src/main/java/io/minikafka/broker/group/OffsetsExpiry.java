package io.minikafka.broker.group;

import io.minikafka.broker.clock.Lifetime;
import io.minikafka.broker.coordinator.CoordinatorClock;
import io.minikafka.broker.coordinator.DeadlineTimer;
import io.minikafka.broker.group.members.Members;
import io.minikafka.broker.group.model.GroupState;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.group.offsets.GroupOffsets;
import io.minikafka.broker.group.store.GroupContext;
import io.minikafka.common.CopyGroup;
import io.minikafka.common.Redrive;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the expired offsets of groups without members, and of topics that the members have left. Checks all groups from time to time, in small steps, so that no
 * heartbeat waits long. On the coordinator's owner only.
 */
final class OffsetsExpiry {
    private static final Logger LOG = LoggerFactory.getLogger(OffsetsExpiry.class);

    /** The number of groups and commits that one step checks, and of commits of one group that it removes. */
    private static final int STEP = 1_000;

    private final GroupContext context;
    private final Consumer<Group> onChange;
    private final CoordinatorClock clock;
    private final long intervalNanos;
    private final SortedMap<String, Group> groups;
    private final DeadlineTimer alarm;
    private final IdleGroups idle;

    /** @param onChange gets each group that has lost offsets or has ended */
    OffsetsExpiry(GroupContext context, SortedMap<String, Group> groups, Consumer<Group> onChange, IdleGroups idle) {
        this.idle = idle;
        this.context = context;
        this.onChange = onChange;
        this.clock = context.clock().ofBroker();
        this.intervalNanos = TimeUnit.MILLISECONDS.toNanos(
                context.config().expiry().checkInterval().toMillis());
        this.groups = groups;
        this.alarm = new DeadlineTimer(clock);
    }

    /** The first check comes after a whole interval: that is how long members have to return after a restart. */
    void start() {
        idle.shards.add(this);
        checkAfter(intervalNanos, "");
    }

    void stop() {
        idle.shards.remove(this);
        alarm.cancel();
    }

    private void checkAfter(long delayNanos, String from) {
        alarm.setNoLaterThan(clock.nanos() + delayNanos, () -> check(from));
    }

    private void check(String from) {
        try {
            Optional<String> next = expire(from);
            if (next.isPresent()) {
                checkAfter(0, next.get());
            } else {
                start();
                if (idle.shards.iterator().next() == this) { // one shard does it for all
                    idle.makeRoom(context);
                }
            }
        } catch (BrokerException e) {
            LOG.warn("expired offsets could not be removed; the next check will: {}", e.getMessage());
            start();
        }
    }

    /** Checks groups from {@code from} on. Returns the group to continue with; empty at the end. */
    private Optional<String> expire(String from) {
        List<Group> changed = new ArrayList<>();
        try {
            int left = STEP;
            Iterator<Group> rest = groups.tailMap(from).values().iterator();
            while (rest.hasNext()) {
                Group group = rest.next();
                if (left <= 0) {
                    return Optional.of(group.id());
                }
                int before = group.offsets().size();
                left -= 1 + before;
                boolean more = expire(group);
                if (!group.exists() || group.offsets().size() < before) {
                    changed.add(group);
                }
                if (more) {
                    return Optional.of(group.id());
                }
            }
            return Optional.empty();
        } finally {
            changed.forEach(onChange);
        }
    }

    private static boolean hasPosition(Group group) {
        return (group.id().endsWith(Redrive.SUFFIX) || CopyGroup.isId(group.id()))
                && group.offsets().size() > 0;
    }

    private static boolean mayEnd(Group group) {
        return group.mayExpire() && !group.isEmptySinceUnknown() && !hasPosition(group);
    }

    /** As in Kafka, a classic group loses no offset during a rebalance, when some members may not have subscribed yet. */
    private boolean mayLoseLeftTopics(Group group) {
        Members members = group.members();
        return !context.keepsOffsets()
                && members.size() > 0
                && (members.type() != GroupType.CLASSIC || members.state() == GroupState.STABLE)
                && !hasPosition(group);
    }

    void addIdle(List<IdleGroups.Idle> found) {
        long lastMs = GroupOffsets.withRepetitions(context.idleUpToMs(), context.loadedMs());
        for (Group group : groups.values()) {
            if (mayEnd(group) && group.offsets().size() > 0 && ListedGroups.lastUsedMs(group) <= lastMs) {
                found.add(new IdleGroups.Idle(this, group, ListedGroups.lastUsedMs(group)));
            }
        }
    }

    /** Ends an idle group, and returns true, unless a mirror still copies its offsets. */
    boolean evict(Group group) {
        if (group.offsets().renewCopies(STEP) > 0) {
            return false;
        }
        group.endWithOffsets(
                "has ended with its offsets: it has been idle for seven days or more, and groups take over half of group.memory.max.bytes");
        onChange.accept(group);
        return true;
    }

    /** Removes expired commits. A group without members ends with its last one. Returns whether there may be more. */
    private boolean expire(Group group) {
        GroupOffsets offsets = group.offsets();
        boolean mayEnd = mayEnd(group);
        if (!mayEnd && !mayLoseLeftTopics(group)) {
            return false;
        }
        if (offsets.renewCopies(STEP) == STEP) {
            return true;
        }
        if (context.config().live().isDeletionPaused()) {
            return false;
        }
        long lastMs = context.keepsOffsets() && offsets.size() == 0
                ? context.idleUpToMs()
                : context.clock().expiredUpToMs(Lifetime.COMMITTED_OFFSETS, context.offsetsRetentionMs());
        if (mayEnd && group.journal().metadata().emptySinceMs() > lastMs) {
            return false;
        }
        // A commit from before the group became empty was not repeated after that, or it would have been written again.
        long upToMs = Math.max(
                GroupOffsets.withRepetitions(lastMs, context.loadedMs()),
                group.journal().metadata().emptySinceMs());
        List<TopicPartition> expired = offsets.committedBy(
                upToMs, mayEnd ? topic -> true : group.members().leftTopics(), STEP);
        if (mayEnd && expired.size() == offsets.size()) {
            group.endWithOffsets("has ended: it is empty, and its last " + expired.size() + " offsets have expired");
            return false;
        }
        if (!expired.isEmpty()) {
            offsets.remove(expired, List.of());
            group.journal().log().happened(expired.size() + " offsets have expired");
        }
        return expired.size() == STEP;
    }
}
