package io.minikafka.it.soak;

import static io.minikafka.it.soak.JobEvent.Type.ACCEPTED;
import static io.minikafka.it.soak.JobEvent.Type.ACCEPTING;
import static io.minikafka.it.soak.JobEvent.Type.COPIED;
import static io.minikafka.it.soak.JobEvent.Type.DELIVERED;
import static io.minikafka.it.soak.JobEvent.Type.REJECTED;
import static io.minikafka.it.soak.JobEvent.Type.REJECTING;
import static io.minikafka.it.soak.JobEvent.Type.RELEASED;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * All that happened to the jobs of a queue, compared with what a queue promises. A worker may see a delivery long after the broker
 * has made it. So one event counts as later than another only if its time begins after the other's has ended.
 *
 * <p>Threads: any.
 */
final class JobHistory {
    static final int DELIVERY_LIMIT = 4;
    static final int BACKOFF_MS = 50;

    private final Findings findings;
    private final List<Job> jobs = new ArrayList<>();
    private final BitSet unseen = new BitSet(); // jobs that no worker has got yet

    private static final class Job {
        final int number;
        final Optional<String> key;
        final int partition;
        final long dueMs;
        final List<JobEvent> events = new ArrayList<>();
        long offset = -1;
        boolean isLost;

        Job(int number, Optional<String> key, int partition, long dueMs) {
            this.number = number;
            this.key = key;
            this.partition = partition;
            this.dueMs = dueMs;
        }

        Stream<JobEvent> all(JobEvent.Type... types) {
            return events.stream().filter(event -> List.of(types).contains(event.type()));
        }

        /** {@link Long#MAX_VALUE} without such an event. */
        long firstMs(JobEvent.Type... types) {
            return all(types).mapToLong(JobEvent::untilMs).min().orElse(Long.MAX_VALUE);
        }

        boolean has(JobEvent.Type... types) {
            return all(types).findAny().isPresent();
        }

        boolean cameAfter(long ms) {
            return all(DELIVERED).anyMatch(delivery -> delivery.fromMs() > ms);
        }

        @Override
        public String toString() {
            return "job " + number + " (" + key.orElse("no key") + ", " + partition + ":" + offset + ") " + events;
        }
    }

    JobHistory(Findings findings) {
        this.findings = findings;
    }

    /** Returns the number of the job. The jobs of a key must reach their partition in the order of these calls. */
    synchronized int add(Optional<String> key, int partition, long dueMs) {
        unseen.set(jobs.size());
        jobs.add(new Job(jobs.size(), key, partition, dueMs));
        return jobs.size() - 1;
    }

    synchronized void written(int job, long offset) {
        jobs.get(job).offset = offset;
    }

    /** From this offset on, the log has only the jobs that are {@code left}. Nothing is promised about the others. */
    synchronized void lostFrom(int partition, long offset, Set<Integer> left) {
        for (Job job : jobs) {
            if (job.partition == partition && job.offset >= offset && !job.isLost && !left.contains(job.number)) {
                job.isLost = true;
                unseen.clear(job.number);
                findings.count("jobs that a power cut took", 1);
            }
        }
    }

    synchronized void saw(JobEvent event) {
        jobs.get(event.job()).events.add(event);
        unseen.clear(event.job());
        findings.count(event.type().name().toLowerCase(Locale.ROOT), 1);
    }

    /** How many jobs wait for their first delivery. */
    synchronized int backlog() {
        return unseen.cardinality();
    }

    /** Checks what holds even if the group has lost its newest state. All jobs must be finished by now. */
    synchronized void checkDeliveries() {
        for (Job job : kept()) {
            require(job.has(ACCEPTING, COPIED), "is neither accepted nor a dead letter", job);
            require(job.firstMs(DELIVERED) >= job.dueMs, "came before " + job.dueMs, job);
            // A last delivery that its worker has not answered may be repeated, with the next count.
            require(
                    job.all(DELIVERED, COPIED).allMatch(event -> event.deliveryCount() <= DELIVERY_LIMIT + 1),
                    "came too often",
                    job);
            require(
                    job.has(REJECTING) || job.all(COPIED).allMatch(copy -> copy.deliveryCount() >= DELIVERY_LIMIT),
                    "is a dead letter without a reason",
                    job);
        }
    }

    /** Checks what holds as long as the group keeps its state. */
    synchronized void checkConfirmationsAndOrder() {
        Map<String, Job> lastOfKey = new HashMap<>();
        for (Job job : kept()) {
            require(!job.cameAfter(job.firstMs(ACCEPTED, REJECTED, COPIED)), "came after its end", job);
            // Only a last delivery that its worker has not answered is repeated.
            require(
                    job.all(RELEASED)
                            .noneMatch(release ->
                                    release.deliveryCount() >= DELIVERY_LIMIT && job.cameAfter(release.untilMs())),
                    "came after the release of its last delivery",
                    job);
            job.all(RELEASED).forEach(release -> checkAfter(release, job));
            job.key.map(key -> lastOfKey.put(key, job)).ifPresent(before -> {
                long deliveredMs = job.firstMs(DELIVERED);
                require(
                        before.firstMs(ACCEPTING, COPIED) <= deliveredMs && !before.cameAfter(deliveredMs),
                        "has passed " + before,
                        job);
            });
        }
    }

    private void checkAfter(JobEvent release, Job job) {
        job.all(DELIVERED).filter(next -> next.fromMs() > release.untilMs()).forEach(next -> {
            require(next.deliveryCount() > release.deliveryCount(), "has lost a failure", job);
            require(next.untilMs() >= release.fromMs() + BACKOFF_MS, "came during its backoff", job);
        });
    }

    private List<Job> kept() {
        return jobs.stream().filter(job -> !job.isLost).toList();
    }

    private void require(boolean holds, String otherwise, Job job) {
        if (!holds) {
            findings.wrong(job + " " + otherwise);
        }
    }
}
