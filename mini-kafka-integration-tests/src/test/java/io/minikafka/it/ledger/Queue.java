package io.minikafka.it.ledger;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A share group and its jobs. It is a plain one until {@code queues create} or {@code apply} makes it a queue. */
final class Queue {
    enum DeadLetters {
        AUTOMATIC,
        NAMED,
        NONE
    }

    final String name;

    /** Those that it was created for or has a position in, including deleted ones. */
    final Set<Topic> topics = new LinkedHashSet<>();

    boolean isCreated;
    DeadLetters deadLetters = DeadLetters.AUTOMATIC;
    int lowestDeliveryLimit = 5;

    private final Map<Entry, Job> jobs = new LinkedHashMap<>();
    private final Map<Partition, Long> purgedBefore = new HashMap<>();

    Queue(String name) {
        this.name = name;
    }

    void create() {
        if (!isCreated) {
            topics.forEach(topic -> jobsIn(topic).forEach(job -> job.predatesQueue = true));
        }
        isCreated = true;
    }

    void purge() {
        topics.forEach(topic -> topic.partitions.forEach(partition -> purgedBefore.put(partition, partition.end)));
    }

    Job job(Entry entry) {
        return jobs.computeIfAbsent(entry, Job::new);
    }

    List<Job> jobs() {
        return List.copyOf(jobs.values());
    }

    List<Job> jobsIn(Topic topic) {
        return topic.readable().stream().map(this::job).toList();
    }

    boolean hasFinished(Entry entry) {
        Job job = job(entry);
        return !job.awaitsCopy && (job.isFinished || entry.offset < purgedBefore.getOrDefault(entry.partition, 0L));
    }

    boolean mayBeDead(Job job) {
        return job.awaitsCopy
                || job.deliveries >= lowestDeliveryLimit
                || (isCreated && job.entry.dueMs == Delay.UNREADABLE);
    }

    /** The jobs that a worker must receive if it waits for them. */
    List<Job> ready(Topic topic, long nowMs) {
        return jobsIn(topic).stream()
                .filter(job -> job.entry.isStable() && !hasFinished(job.entry) && !mayBeDead(job))
                .filter(job -> !isCreated || job.entry.dueMs < nowMs - Ledger.SLACK_MS)
                .toList();
    }

    /** The jobs that are certain to need a dead letter once a worker has taken all others. */
    List<Job> doomed(Topic topic) {
        return jobsIn(topic).stream()
                .filter(job -> job.entry.isStable() && !hasFinished(job.entry))
                .filter(job ->
                        job.awaitsCopy || (isCreated && !job.predatesQueue && job.entry.dueMs == Delay.UNREADABLE))
                .toList();
    }

    Job deliver(Entry entry, int deliveries, long nowMs) {
        Job job = job(entry);
        Violation.unless(
                !isCreated || job.predatesQueue || entry.dueMs <= nowMs + Ledger.SLACK_MS,
                entry.dueMs == Delay.UNREADABLE ? "a job with an unreadable delay has run" : "a job was early",
                name + ", " + entry);
        job.deliveries = deliveries;
        return job;
    }

    /** The automatic dead-letter topic is named after one of the group's topics. */
    List<String> automaticTopics() {
        return topics.stream().map(topic -> Topic.deadLettersOf(topic.name)).toList();
    }

    /** Whether the ACLs may keep the dead jobs of this topic waiting. */
    boolean mayWithhold(Topic source, Acls acls) {
        return deadLetters == DeadLetters.AUTOMATIC
                && automaticTopics().stream().anyMatch(target -> acls.expose(source.name, target));
    }

    /** Notes what the present configs and ACLs allow the broker to do with jobs that may be dead. */
    void review(Acls acls) {
        topics.forEach(topic -> topic.readable().forEach(this::job));
        for (Job job : jobs.values()) {
            if (mayBeDead(job) && deadLetters == DeadLetters.NONE) {
                job.isFinished = true;
                job.awaitsCopy = false;
            }
            job.wasFreeToCopy |= mayBeDead(job) && !mayWithhold(job.entry.topic(), acls);
        }
    }

    /** Takes the start offset that the broker reports, which must not have passed an unfinished job. */
    void see(Partition partition, long startOffset) {
        for (Entry entry : partition.readable()) {
            Violation.unless(
                    entry.offset >= startOffset || hasFinished(entry),
                    "a share group has passed a job that is not finished",
                    name + ", " + entry);
        }
    }
}
