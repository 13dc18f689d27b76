package io.minikafka.broker.feature.queue;

import io.minikafka.broker.coordinator.DeadlineTimer;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.config.ShareSettings;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.TopicIdPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;

/** One share group on this broker: its loaded partitions, and the requests that wait for its coordinator. On the thread of the queues. */
final class LeaderGroup {
    final String id;
    final LeaderGroups all;
    final QueueContext context;
    final QueueThread thread;
    final QueueWriter writer;
    final Reservations reservations;
    int fetches; // the number of waiting fetches
    int turn; // the partition at which the next fetch begins
    long bytes;
    long backlogBytes; // a part of bytes

    private final Map<Partition, LeaderQueue> queues = new HashMap<>();
    private final Map<Partition, UnsettledCopies> unsettled = new HashMap<>(); // of queues that are not loaded
    private final Queue<Confirmation> confirmations = new ArrayDeque<>();
    private final RefusedLoads refused = new RefusedLoads(this);
    private final DeadlineTimer timeout;
    private ShareSettings settings;

    LeaderGroup(String id, LeaderGroups all) {
        this.id = id;
        this.all = all;
        this.context = all.context;
        this.thread = all.thread;
        this.writer = new QueueWriter(this, thread.steadyMs());
        this.reservations = new Reservations(this);
        this.timeout = new DeadlineTimer(thread.clientTimers);
        this.settings = context.settings().share(id);
    }

    ShareSettings settings() {
        return settings;
    }

    /** Applies changed group configs. A change of ordering, delays or isolation level unloads the queues. */
    void refreshSettings() {
        ShareSettings old = settings;
        settings = context.settings().share(id);
        if (settings.orderedByKey() != old.orderedByKey()
                || settings.delayEnabled() != old.delayEnabled()
                || settings.readCommitted() != old.readCommitted()) {
            queues().forEach(LeaderQueue::unload);
        } else if (!settings.equals(old)) {
            queues().forEach(LeaderQueue::configure);
        }
    }

    /** Returns a copy of the list, so the caller may unload queues while it iterates. */
    List<LeaderQueue> queues() {
        return List.copyOf(queues.values());
    }

    Optional<LeaderQueue> loaded(Partition partition) {
        return Optional.ofNullable(queues.get(partition));
    }

    /**
     * The queue of a partition, which may still be loading. Empty if there is no memory for it.
     *
     * @throws BrokerException if the client may not read the partition, or if this broker does not lead it
     */
    Optional<LeaderQueue> queue(Access access, Partition partition, long nowMs) {
        requireLed(access, partition);
        LeaderQueue queue = queues.get(partition);
        if (queue != null && queue.log.leaderEpoch() != partition.leaderEpoch()) {
            queue.unload();
            queue = null;
        }
        if (queue == null) {
            queue = load(partition, access.host());
        }
        if (queue != null) {
            queue.askedMs = nowMs;
        }
        return Optional.ofNullable(queue);
    }

    /** Returns null if there is no memory. */
    private LeaderQueue load(Partition partition, String host) {
        LeaderLog log = new LeaderLog(
                partition,
                partition.leaderEpoch(),
                settings.readCommitted() ? IsolationLevel.READ_COMMITTED : IsolationLevel.READ_UNCOMMITTED);
        partition.role().requireWritable(false); // after the epoch is read: a follower must not load with its leader's
        Optional<FirstOffset> first = refused.admit(log, host);
        if (first.isEmpty()) {
            return null;
        }
        UnsettledCopies copies = Optional.ofNullable(unsettled.remove(partition))
                .filter(earlier -> earlier.log.leaderEpoch() == log.leaderEpoch())
                .orElseGet(() -> new UnsettledCopies(log, host));
        LeaderQueue queue = new LeaderQueue(this, log, copies);
        queues.put(partition, queue);
        queue.load(first.get(), host);
        return queue;
    }

    void requireLed(Access access, Partition partition) {
        int number = partition.id().partition();
        if (context.registry().partition(access, AclOperation.READ, partition.topicUuid(), number) != partition) {
            throw BrokerException.ofElement(ErrorCode.NOT_LEADER_OR_FOLLOWER, partition.id() + " has moved meanwhile");
        }
        partition.requireInService();
    }

    void remove(LeaderQueue queue) {
        if (queues.remove(queue.partition, queue) && !queue.copies.isEmpty()) {
            unsettled.put(queue.partition, queue.copies);
        }
    }

    /**
     * Loads a dropped queue again to store that its dead letters are written, also if no worker asks. A queue without unfinished records
     * is not loaded, because that would bring back a deleted group.
     */
    private void settle(UnsettledCopies copies) {
        Partition partition = copies.log.partition();
        if (copies.isEmpty() || !isLed(copies.log)) {
            unsettled.remove(partition);
            return;
        }
        thread.after(
                () -> context.store().position(id, copies.log.id()),
                position -> {
                    if (position.unfinished() == 0 && copies.whenNoneInFlight().isDone()) {
                        unsettled.remove(partition, copies);
                    } else if (position.unfinished() > 0 && unsettled.get(partition) == copies) {
                        reload(copies);
                    }
                },
                failure -> all.warn("Group " + id + " cannot store its dead letters of " + partition.id(), failure));
    }

    private void reload(UnsettledCopies copies) {
        try {
            Optional.ofNullable(load(copies.log.partition(), copies.host))
                    .ifPresent(queue -> queue.askedMs = thread.steadyMs());
        } catch (BrokerException e) {
            all.warn("Group " + id + " cannot load " + copies.log.partition().id() + " yet", e);
        }
    }

    /** Whether this broker still leads the partition in the epoch of {@code log}. */
    boolean isLed(LeaderLog log) {
        try {
            requireLed(Access.BROKER, log.partition());
            return log.partition().leaderEpoch() == log.leaderEpoch();
        } catch (BrokerException e) {
            return false;
        }
    }

    Confirmation acknowledge(Access access, List<Acknowledgements> elements) {
        Confirmation confirmation = confirmation(elements.size());
        for (int i = 0; i < elements.size(); i++) {
            Acknowledgements element = elements.get(i);
            if (queues.containsKey(element.partition())) {
                acknowledge(access, element, confirmation, i);
            } else {
                acknowledgeIfBegun(access, element, confirmation, i);
            }
        }
        return confirmation;
    }

    /**
     * Loads the partition and acknowledges only if the group has a position in it. Otherwise a misspelt group id would succeed:
     * the load would create that group, and a new group regards all old records as finished.
     */
    private void acknowledgeIfBegun(Access access, Acknowledgements element, Confirmation confirmation, int index) {
        assert thread.inEventLoop();
        Partition partition = element.partition();
        thread.after(
                () -> context.store().position(id, new TopicIdPartition(partition.id(), partition.topicId())),
                position -> {
                    if (!position.hasBegun()) {
                        confirmation.set(index, Optional.of(noLocks(partition)));
                    } else if (!confirmation.isDone()) {
                        acknowledge(access, element, confirmation, index);
                    }
                },
                failure -> {
                    if (!confirmation.isDone()) {
                        thread.later(
                                () -> acknowledgeIfBegun(access, element, confirmation, index), QueueWriter.RETRY_MS);
                    }
                });
    }

    private void acknowledge(Access access, Acknowledgements element, Confirmation confirmation, int index) {
        try {
            queue(access, element.partition(), thread.steadyMs())
                    .orElseThrow(() -> noLocks(element.partition()))
                    .acknowledge(element.ranges(), confirmation, index);
        } catch (BrokerException e) {
            confirmation.set(index, Optional.of(e));
        }
    }

    BrokerException noLocks(Partition partition) {
        return BrokerException.ofElement(
                ErrorCode.INVALID_RECORD_STATE, "group " + id + " holds no records of " + partition.id());
    }

    /** Sends the changes and counts of all loaded partitions to the coordinator. */
    Confirmation report() {
        List<LeaderQueue> loaded = queues();
        Confirmation confirmation = confirmation(loaded.size());
        for (int i = 0; i < loaded.size(); i++) {
            loaded.get(i).report(confirmation, i);
        }
        return confirmation;
    }

    private Confirmation confirmation(int elements) {
        Confirmation confirmation = new Confirmation(elements, thread.steadyMs());
        confirmations.add(confirmation);
        timeOut();
        return confirmation;
    }

    private void timeOut() {
        assert thread.inEventLoop();
        long nowMs = thread.steadyMs();
        while (!confirmations.isEmpty()
                && (confirmations.peek().isDone() || confirmations.peek().deadlineMs <= nowMs)) {
            Confirmation oldest = confirmations.remove();
            if (!oldest.isDone()) {
                oldest.timeOut();
            }
        }
        if (!confirmations.isEmpty()) {
            timeout.setNoLaterThan(thread.nanosAt(confirmations.peek().deadlineMs), this::timeOut);
        }
    }

    /** Returns false if nothing is left of the group. */
    boolean tick(long nowMs) {
        refreshSettings();
        writer.tick(nowMs);
        timeOut();
        queues().forEach(queue -> queue.tick(nowMs));
        List.copyOf(unsettled.values()).forEach(this::settle);
        boolean hasReservations = reservations.tick(nowMs);
        boolean hasRefused = refused.tick();
        return hasReservations
                || hasRefused
                || !queues.isEmpty()
                || !unsettled.isEmpty()
                || !confirmations.isEmpty()
                || fetches > 0;
    }
}
