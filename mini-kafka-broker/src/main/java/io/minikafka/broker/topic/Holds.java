package io.minikafka.broker.topic;

import io.minikafka.broker.log.segment.RetentionConfig;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.config.QueueRetention;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.DescribeHolds;
import io.minikafka.common.api.ListPositions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Everything that holds the records of one replica at one moment. It decides how far the broker may delete without a request.
 *
 * <p>Threads: the cleaner's.
 */
final class Holds {
    /** Why the broker deletes records. A hold that stops one of these also stops the later ones. */
    enum Deletion {
        OWN_RETENTION,
        INHERITED_RETENTION,
        FINISHED_JOBS
    }

    private enum Reason {
        PAUSED("paused", Deletion.OWN_RETENTION),
        MIRROR("mirror", Deletion.OWN_RETENTION),
        UNKNOWN("unknown", Deletion.OWN_RETENTION),
        TRANSACTION("transaction", Deletion.OWN_RETENTION),
        DEAD_JOB("deadJob", Deletion.OWN_RETENTION),
        QUEUE("queue", Deletion.INHERITED_RETENTION),
        LISTED_GROUP("queue", Deletion.FINISHED_JOBS),
        GROUP("group", Deletion.FINISHED_JOBS);

        final String wireName;
        final Deletion stops;

        Reason(String wireName, Deletion stops) {
            this.wireName = wireName;
            this.stops = stops;
        }
    }

    /** Keeps the records from {@code offset} on. */
    private record Hold(Reason reason, Optional<String> groupId, long offset) {}

    private final Partition partition;
    private final QueueRetention config;
    private final long highWatermark;
    private final List<Hold> holds = new ArrayList<>();

    /**
     * @param positions of the groups in this partition. Empty if they are not known, and then nothing may be deleted
     * @param queues the share groups that were created as queues
     */
    Holds(Partition partition, boolean isPaused, Optional<List<ListPositions.Position>> positions, Set<String> queues) {
        this.partition = partition;
        this.config = partition.config().queues();
        this.highWatermark = partition.highWatermark();
        holds.add(new Hold(Reason.TRANSACTION, Optional.empty(), partition.lastStableOffset()));
        holdAllIf(isPaused, Reason.PAUSED);
        holdAllIf(partition.isMirrored(), Reason.MIRROR);
        holdAllIf(positions.isEmpty(), Reason.UNKNOWN);
        positions.ifPresent(known -> addGroups(known, queues));
    }

    private void holdAllIf(boolean applies, Reason reason) {
        if (applies) {
            holds.add(new Hold(reason, Optional.empty(), 0));
        }
    }

    private void addGroups(List<ListPositions.Position> positions, Set<String> queues) {
        List<String> notBegun = new ArrayList<>(config.consumedBy());
        long expired = notBegun.isEmpty() ? 0 : partition.records().expiredBefore(config.unread());
        for (ListPositions.Position position : positions) {
            Optional<String> group = Optional.of(position.groupId).filter(id -> !id.isEmpty());
            long offset = finishedBefore(position);
            boolean isListed = position.share && notBegun.removeIf(position.groupId::equals);
            if (position.deadOffset >= 0) {
                holds.add(new Hold(Reason.DEAD_JOB, group, position.deadOffset));
            }
            if (position.share && queues.contains(position.groupId)) {
                holds.add(new Hold(Reason.QUEUE, group, offset));
            } else if (isListed) {
                holds.add(new Hold(Reason.LISTED_GROUP, group, offset));
            } else if (!config.consumedBy().isEmpty()) {
                holds.add(new Hold(Reason.GROUP, group, Math.max(offset, expired)));
            }
        }
        notBegun.forEach(group -> holds.add(new Hold(Reason.LISTED_GROUP, Optional.of(group), 0)));
    }

    /** If the log has lost its tail, other records have the offsets that the group has finished. */
    private long finishedBefore(ListPositions.Position position) {
        return position.leaderEpoch < 0
                ? position.offset
                : Math.min(
                        position.offset,
                        partition.log().epochs().endOf(position.leaderEpoch).endOffset());
    }

    /** The offset before which records may be deleted for this reason. */
    long limit(Deletion deletion) {
        return holds.stream()
                .filter(hold -> hold.reason.stops.compareTo(deletion) <= 0)
                .mapToLong(Hold::offset)
                .reduce(highWatermark, Math::min);
    }

    /** What holds the oldest record, the strongest first, and each group once. */
    List<DescribeHolds.Holder> ofOldestRecord(Access access) {
        long start = partition.logStartOffset();
        if (start >= highWatermark) {
            return List.of();
        }
        List<Hold> oldest = new ArrayList<>();
        holds.stream()
                .filter(hold -> hold.offset <= start)
                .sorted(Comparator.comparing(Hold::reason))
                .filter(hold -> hold.groupId.isEmpty()
                        || oldest.stream().noneMatch(other -> other.groupId.equals(hold.groupId)))
                .forEachOrdered(oldest::add);
        RetentionConfig limits = partition.config().log().retention();
        if (oldest.isEmpty()
                && config.consumedBy().isEmpty()
                && partition.records().expiredBefore(limits) <= start) {
            String reason = limits.equals(RetentionConfig.FOREVER) ? "unlimited" : "retention";
            return List.of(new DescribeHolds.Holder(reason, Optional.empty()));
        }
        return oldest.stream()
                .map(hold -> new DescribeHolds.Holder(
                        hold.reason.wireName,
                        hold.groupId.filter(id -> access.allows(AclOperation.DESCRIBE, ResourceType.GROUP, id))))
                .toList();
    }
}
