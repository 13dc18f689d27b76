package io.minikafka.broker.group.store;

import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.group.model.Cause;
import io.minikafka.common.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Writes the changes of one group, and remembers its latest rebalances. What cannot be written has not happened. On the
 * coordinator's owner only.
 */
public final class GroupJournal implements EvictionQueue.Evictable {
    private final String groupId;
    private final GroupContext context;
    private GroupLog log; // null until it is needed
    private RebalanceHistory history; // null while it would be empty
    private GroupMetadata metadata;
    private boolean stored;
    public int resets; // how often the offsets were loaded, copied or moved by hand, none of which is reading
    public long movedMs; // when they were last moved by hand
    private List<StateRecord> leading = List.of(); // of the next write

    /** @param stored whether there are records of the group */
    public GroupJournal(String groupId, GroupContext context, GroupMetadata metadata, boolean stored) {
        this.groupId = groupId;
        this.context = context;
        this.metadata = metadata;
        this.stored = stored;
        this.resets = stored ? 1 : 0;
    }

    public String groupId() {
        return groupId;
    }

    public GroupMetadata metadata() {
        return metadata;
    }

    /** Whether there are records of the group. Without them it does not exist. */
    public boolean isStored() {
        return stored;
    }

    public RebalanceHistory history() {
        return history == null ? new RebalanceHistory() : history;
    }

    public GroupLog log() {
        if (log == null) {
            log = new GroupLog(groupId);
        }
        return log;
    }

    /** The group has no members, so its history is among the first to be evicted. */
    public void idle() {
        log = null;
        if (history != null) {
            leaveQueues();
            context.memory().historyOfIdleGroups.put(this, EvictionQueue.ENTRY_BYTES + history.bytes());
        }
    }

    /** Forgets the rebalances. A group with members keeps their counts, which its metrics need. */
    @Override
    public boolean evict() {
        if (context.memory().historyOfLiveGroups.remove(this)) {
            history.clear();
        } else {
            close();
        }
        return true;
    }

    /** Frees the history. */
    public void close() {
        leaveQueues();
        history = null;
    }

    private void leaveQueues() {
        context.memory().historyOfIdleGroups.remove(this);
        context.memory().historyOfLiveGroups.remove(this);
    }

    /** Records that the first commit of a group needs. */
    public List<StateRecord> first() {
        return stored ? List.of() : List.of(GroupRecords.metadata(groupId, metadata));
    }

    public void committed() {
        stored = true;
    }

    /** All records of the group have been removed. */
    public void deleted() {
        stored = false;
    }

    /** Adds a record to the first batch that {@code change} writes. Without such a batch, the record is not written. */
    public <R> R withFirstWrite(StateRecord record, Supplier<R> change) {
        leading = List.of(record);
        try {
            return change.get();
        } finally {
            leading = List.of();
        }
    }

    /** Writes records of members, with the group's metadata if it has changed. */
    public void write(GroupMetadata next, List<StateRecord> members) {
        context.assertOwner();
        List<StateRecord> records = new ArrayList<>(leading);
        if (!next.equals(metadata)) {
            records.add(GroupRecords.metadata(groupId, next));
        }
        records.addAll(members);
        context.write(records);
        leading = List.of();
        metadata = next;
        stored |= !records.isEmpty();
    }

    /**
     * Partitions have new owners.
     *
     * @param departures see {@link Rebalance}
     * @param nameOf the name of a member, for people, by the member ids of both maps
     */
    public void rebalanced(
            Map<TopicPartition, String> ownersBefore,
            Map<TopicPartition, String> owners,
            int epoch,
            Cause cause,
            Map<String, Cause> departures,
            UnaryOperator<String> nameOf) {
        List<Rebalance.Move> moves = Rebalance.movesBetween(ownersBefore, owners);
        if (moves.isEmpty()) {
            return;
        }
        long nowMs = context.clock().epochMillis();
        Rebalance rebalance = new Rebalance(nowMs, epoch, cause, moves, Rebalance.namesIn(moves, nameOf), departures);
        history = history();
        history.add(rebalance);
        leaveQueues();
        context.memory().historyOfLiveGroups.put(this, EvictionQueue.ENTRY_BYTES + history.bytes());
        log().ownershipChanged(rebalance);
    }
}
