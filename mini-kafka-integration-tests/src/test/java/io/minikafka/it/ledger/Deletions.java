package io.minikafka.it.ledger;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The manual's rules about when a record may be deleted, and when it must be. */
record Deletions(Ledger ledger, long nowMs) {
    private static final long DEFAULT_RETENTION_MS = Duration.ofDays(7).toMillis();

    /** More than a record or a transaction marker takes on disk, apart from its value. */
    private static final int OVERHEAD_BYTES = 400;

    /** The broker deletes whole segments, so a partition may exceed a small size limit by this much. */
    private static final int SIZE_TOLERANCE_BYTES = 5 << 19;

    Optional<Reason> reasonFor(Entry entry) {
        Topic topic = entry.topic();
        if (entry.offset < entry.partition.trimmedBefore) {
            return Optional.of(Reason.TRIM);
        }
        if (topic.hasPolicy("compact") && isSuperseded(entry)) {
            return Optional.of(Reason.COMPACTION);
        }
        List<Queue> queues = ledger.queuesOn(topic);
        if (queues.stream().anyMatch(queue -> queue.job(entry).awaitsCopy)) {
            return Optional.empty();
        }
        boolean isUnfinished = queues.stream().anyMatch(queue -> queue.isCreated && !queue.hasFinished(entry));
        if (topic.hasPolicy("delete") && isTooOld(entry, isUnfinished)) {
            return Optional.of(Reason.TIME);
        }
        if (topic.hasPolicy("delete") && isBeyondSize(entry)) {
            return Optional.of(Reason.SIZE);
        }
        boolean isJob = topic.isForJobs && queues.stream().anyMatch(queue -> queue.isCreated);
        return isJob && !isUnfinished && !isHeldForGroup(entry) ? Optional.of(Reason.FINISHED) : Optional.empty();
    }

    private static boolean isSuperseded(Entry entry) {
        return entry.partition.entries.tailMap(entry.offset, false).values().stream()
                .anyMatch(later -> later.key.equals(entry.key));
    }

    private boolean isTooOld(Entry entry, boolean isUnfinished) {
        Topic topic = entry.topic();
        return (topic.configs.containsKey(Topic.RETENTION_MS) || topic.isForDeadLetters())
                ? topic.possibleLimits(Topic.RETENTION_MS).stream().anyMatch(retention -> isOlder(entry, retention))
                : !isUnfinished && isOlder(entry, OptionalLong.of(DEFAULT_RETENTION_MS));
    }

    private boolean isOlder(Entry entry, OptionalLong retentionMs) {
        return retentionMs.isPresent() && nowMs + Ledger.SLACK_MS - entry.writtenMs > retentionMs.getAsLong();
    }

    private static boolean isBeyondSize(Entry entry) {
        Partition partition = entry.partition;
        long laterBytes = OVERHEAD_BYTES * (partition.end - entry.offset - 1)
                + valueBytes(List.copyOf(
                        partition.entries.tailMap(entry.offset, false).values()));
        return entry.topic().possibleLimits(Topic.RETENTION_BYTES).stream()
                .anyMatch(limit -> laterBytes >= limit.orElse(Long.MAX_VALUE));
    }

    private static long valueBytes(List<Entry> entries) {
        return entries.stream().mapToLong(entry -> entry.value.length()).sum();
    }

    /** A group that is no queue keeps a finished job for as long as ordinary retention would. */
    private boolean isHeldForGroup(Entry entry) {
        Topic topic = entry.topic();
        boolean isUnread = ledger.groups.values().stream()
                        .anyMatch(group -> group.hasPositionIn(topic) && !group.isDoneWith(entry))
                || ledger.queuesOn(topic).stream().anyMatch(queue -> !queue.hasFinished(entry));
        long retentionMs = topic.ownLimit(Topic.RETENTION_MS).orElse(DEFAULT_RETENTION_MS);
        return isUnread && !isOlder(entry, OptionalLong.of(retentionMs)) && !isBeyondSize(entry);
    }

    /** A limit that an owner has set and that does not apply, although nothing holds the records. */
    Optional<Violation> overdue() {
        return ledger.topics.values().stream()
                .filter(topic -> topic.hasPolicy("delete"))
                .flatMap(topic -> topic.partitions.stream())
                .filter(partition -> !partition.readable().isEmpty() && !mayBeHeld(partition))
                .flatMap(partition -> overdue(partition).stream())
                .findFirst();
    }

    private Optional<Violation> overdue(Partition partition) {
        Topic topic = partition.topic;
        long idleMs = nowMs - Ledger.SLACK_MS - partition.lastWriteMs;
        if (idleMs > topic.ownLimit(Topic.RETENTION_MS).orElse(Long.MAX_VALUE)) {
            return Optional.of(new Violation("records have outlived the topic's retention", partition));
        }
        if (topic.possibleLimits(Topic.RETENTION_MS).stream().allMatch(ms -> idleMs > ms.orElse(Long.MAX_VALUE))) {
            return Optional.of(new Violation("dead letters have outlived the retention of their source", partition));
        }
        long bytes = valueBytes(partition.readable());
        return bytes - SIZE_TOLERANCE_BYTES
                        > topic.ownLimit(Topic.RETENTION_BYTES).orElse(Long.MAX_VALUE)
                ? Optional.of(new Violation("a size limit does not apply", partition + " has " + bytes + " bytes"))
                : Optional.empty();
    }

    private boolean mayBeHeld(Partition partition) {
        return partition.hasOpenTransaction()
                || ledger.queuesOn(partition.topic).stream()
                        .anyMatch(queue ->
                                partition.readable().stream().anyMatch(entry -> queue.mayBeDead(queue.job(entry))));
    }
}
