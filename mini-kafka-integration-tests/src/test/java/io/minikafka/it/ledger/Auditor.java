package io.minikafka.it.ledger;

import static java.util.stream.Collectors.toSet;

import io.minikafka.admin.GroupListing;
import io.minikafka.admin.GroupPartition;
import io.minikafka.admin.SharePartitionDescription;
import io.minikafka.admin.TopicListing;
import io.minikafka.common.TopicPartition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Compares the ledger with what clients can see, and enters what the broker has done by itself.
 *
 * <p>The broker goes on meanwhile. It writes a dead letter before it passes or deletes the job, so the auditor reads the
 * positions and the jobs before the dead letters.
 */
final class Auditor {
    private final Site site;
    private final Ledger ledger;
    private final DeadLetters deadLetters;
    private final Set<Object> reached;

    Auditor(Site site, Ledger ledger, DeadLetters deadLetters, Set<Object> reached) {
        this.site = site;
        this.ledger = ledger;
        this.deadLetters = deadLetters;
        this.reached = reached;
    }

    void audit() {
        Set<String> groupIds = site.admin().listGroups().join().stream()
                .map(GroupListing::groupId)
                .collect(toSet());
        Map<Queue, List<SharePartitionDescription>> queues = new HashMap<>();
        ledger.queues.values().stream()
                .filter(queue -> groupIds.contains(queue.name))
                .forEach(queue -> queues.put(queue, positionsOf(queue)));
        listTopics();
        Map<Partition, Logs.Log> logs = Logs.read(site, partitions(false));
        if (!ledger.queues.isEmpty()) {
            listTopics();
        }
        logs.putAll(Logs.read(site, partitions(true)));

        queues.forEach((queue, positions) ->
                positions.forEach(position -> queue.topics.add(partition(position.partition()).topic)));
        logs.forEach(this::enter);
        ledger.queues.values().forEach(queue -> queue.review(ledger.acls));
        deadLetters.reviewRetentions();
        Deletions deletions = new Deletions(ledger, site.nowMs());
        logs.forEach((partition, log) -> account(partition, log, deletions));
        queues.forEach((queue, positions) ->
                positions.forEach(position -> queue.see(partition(position.partition()), position.startOffset())));
        ledger.groups.values().forEach(group -> group.see(groupIds.contains(group.name) ? offsetsOf(group) : Map.of()));
    }

    void enterRecords() {
        listTopics();
        Logs.read(site, partitions(true)).forEach(this::enter);
    }

    private List<SharePartitionDescription> positionsOf(Queue queue) {
        return site.admin().describeShareGroups(List.of(queue.name)).value(queue.name).join().partitions().stream()
                .filter(position -> position.startOffset() >= 0)
                .toList();
    }

    private Map<Partition, Long> offsetsOf(Group group) {
        Map<Partition, Long> offsets = new HashMap<>();
        for (GroupPartition each : site.admin().describeGroup(group.name).join().partitions()) {
            each.committedOffset().ifPresent(offset -> offsets.put(partition(each.partition()), offset));
        }
        return offsets;
    }

    private Partition partition(TopicPartition id) {
        return ledger.topic(id.topic()).partition(id.partition());
    }

    private void listTopics() {
        Set<String> missing = new HashSet<>(ledger.topics.keySet());
        for (TopicListing listed : site.admin().listTopics().join()) {
            if (!listed.isInternal()) {
                ledger.topic(listed.name()).partition(listed.partitionCount() - 1);
                missing.remove(listed.name());
            }
        }
        Violation.unless(missing.isEmpty(), "a topic is missing", missing);
    }

    private List<Partition> partitions(boolean forDeadLetters) {
        return ledger.topics.values().stream()
                .filter(topic -> topic.isForDeadLetters() == forDeadLetters)
                .flatMap(topic -> topic.partitions.stream())
                .toList();
    }

    private void enter(Partition partition, Logs.Log log) {
        if (log.end != partition.end) {
            partition.lastWriteMs = site.nowMs();
        }
        partition.start = log.start;
        partition.stableEnd = log.stableEnd;
        partition.end = log.end;
        log.records.forEach((offset, stored) -> {
            if (stored.isCommitted() || partition.entries.containsKey(offset)) {
                enter(partition, offset, stored);
            }
        });
    }

    private void enter(Partition partition, long offset, Logs.Stored stored) {
        Entry known = partition.entries.get(offset);
        Entry entry = known == null ? partition.add(offset, stored.key(), stored.value()) : known;
        Violation.unless(
                ledger.wasWritten(stored.value()) && entry.value.equals(stored.value()), "a record has changed", entry);
        Violation.unless(!ledger.uncommitted.contains(entry.value), "a record counts without its commit", entry);
        Violation.unless(entry.isReadable(), "a deleted record has come back", entry);
        if (!entry.isSeen) {
            entry.isSeen = true;
            entry.writtenMs = site.toBrokerTime(stored.timestampMs());
            entry.dueMs = Delay.dueMs(stored.headers(), entry.writtenMs);
            if (partition.topic.isForDeadLetters()) {
                deadLetters.arrive(entry, stored.headers());
            }
        }
    }

    /** Each entry is readable, or has a reason. */
    private void account(Partition partition, Logs.Log log, Deletions deletions) {
        for (Entry entry : partition.readable()) {
            deletions.reasonFor(entry).ifPresent(reason -> entry.excuse = reason);
            if (!log.records.containsKey(entry.offset)) {
                Violation.unless(entry.excuse != null, lossOf(entry), entry);
                entry.deletedFor = entry.excuse;
                reached.add(entry.excuse);
            }
        }
    }

    private String lossOf(Entry entry) {
        List<Queue> queues = ledger.queuesOn(entry.topic());
        if (queues.stream().anyMatch(queue -> queue.job(entry).awaitsCopy)) {
            return "a dead job was deleted before its copy";
        }
        if (queues.stream().anyMatch(queue -> queue.isCreated && !queue.hasFinished(entry))) {
            return "an unfinished job was deleted";
        }
        return (entry.topic().isForDeadLetters() ? "a dead letter" : "a record") + " was deleted without a reason";
    }
}
