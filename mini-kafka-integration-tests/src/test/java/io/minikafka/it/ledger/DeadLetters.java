package io.minikafka.it.ledger;

import java.util.Map;
import java.util.Set;

/** The manual's rules about which jobs become dead letters, where those go, and who may see them. */
final class DeadLetters {
    static final String ARRIVED = "a dead letter";

    private static final String PREFIX = "__dlq.errors.";

    private final Ledger ledger;
    private final Set<Object> reached;

    DeadLetters(Ledger ledger, Set<Object> reached) {
        this.ledger = ledger;
        this.reached = reached;
    }

    void arrive(Entry letter, Map<String, String> headers) {
        Queue queue = ledger.queues.get(headers.get(PREFIX + "group"));
        Entry original = ledger.find(headers.get(PREFIX + "topic"))
                .flatMap(topic -> topic.entries().stream()
                        .filter(entry -> entry.value.equals(letter.value)
                                && headers.get(PREFIX + "partition").equals(Integer.toString(entry.partition.number))
                                && headers.get(PREFIX + "offset").equals(Long.toString(entry.offset)))
                        .findAny())
                .orElse(null);
        if (queue == null || original == null) {
            return; // the copy was under way when its queue or topic was deleted
        }
        Job job = queue.job(original);
        Violation.unless(job.isFinished || queue.mayBeDead(job), "a job that has not failed is dead", original);
        Topic target = letter.topic();
        if (!target.name.equals(Topic.NAMED_DEAD_LETTERS)) {
            Violation.unless(
                    queue.automaticTopics().contains(target.name),
                    "a dead letter is not where its readers expect it",
                    letter);
            Violation.unless(
                    job.wasFreeToCopy || !ledger.acls.expose(original.topic().name, target.name),
                    "a dead letter has reached a user who may not read its source",
                    letter);
            target.sources.add(original.topic());
            letter.source = original.topic();
        }
        job.isFinished = true;
        job.awaitsCopy = false;
        job.pendingLetter = letter;
        reached.add(ARRIVED);
    }

    void reviewRetentions() {
        for (Topic source : ledger.topics.values()) {
            // A topic that is only compacted has no retention to pass on.
            Map<String, String> retention = source.hasPolicy("delete") ? Map.copyOf(source.configs) : Map.of();
            ledger.topics.values().stream()
                    .filter(target ->
                            target.sources.contains(source) || target.name.equals(Topic.deadLettersOf(source.name)))
                    .forEach(target -> target.configsOfSources.add(retention));
        }
    }
}
