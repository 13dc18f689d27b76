package io.minikafka.it.ledger;

import static java.util.stream.Collectors.toCollection;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What administrators do with queues. */
sealed interface QueueStep extends Step {
    record Create(String queue, String topic, boolean hasFewDeliveries) implements QueueStep {
        @Override
        public void take(Run run) {
            String options = hasFewDeliveries ? " --deliveries 2" : "";
            if (run.shell.succeeds("queues create " + queue + " " + topic + options + " --yes")) {
                Queue model = run.ledger.queue(queue);
                model.create();
                model.lowestDeliveryLimit = hasFewDeliveries ? 2 : model.lowestDeliveryLimit;
                attach(run, model, topic);
                run.reached.add(getClass());
            }
        }
    }

    /** Creates the queue, or adds the topic to it. */
    record Apply(String queue, String topic) implements QueueStep {
        @Override
        public void take(Run run) {
            Queue model = run.ledger.queue(queue);
            Set<String> topics = model.topics.stream()
                    .filter(run.ledger::exists)
                    .map(each -> each.name)
                    .collect(toCollection(LinkedHashSet::new));
            topics.add(topic);
            String yaml = "queues: {" + queue + ": {topics: " + topics + "}}";
            if (run.shell.succeeds("apply " + run.shell.file("setup.yaml", yaml) + " --yes")) {
                if (configsOf(run, queue).containsKey("share.delay.enable")) { // a plain group may stay one
                    model.create();
                }
                attach(run, model, topic);
                run.reached.add(getClass());
            }
        }
    }

    record NameDeadLetters(String queue, boolean drops) implements QueueStep {
        @Override
        public void take(Run run) {
            String target = drops ? "none" : Topic.NAMED_DEAD_LETTERS;
            if (run.shell.succeeds("queues set " + queue + " --dead-letters " + target + " --yes")) {
                run.ledger.queue(queue).deadLetters = drops ? Queue.DeadLetters.NONE : Queue.DeadLetters.NAMED;
                run.reached.add(getClass());
            }
        }
    }

    record Redrive(String queue) implements QueueStep {
        @Override
        public void take(Run run) {
            List<Job> pending = run.ledger.queue(queue).jobs().stream()
                    .filter(job -> job.pendingLetter != null)
                    .toList();
            List<Entry> before = allEntries(run);
            boolean succeeds = run.shell.succeeds("queues redrive " + queue + " --force");
            run.audit();
            List<Entry> copies = allEntries(run);
            copies.removeAll(before);
            String letters = succeeds ? configsOf(run, queue).get("errors.deadletterqueue.topic.name") : null;
            for (Job job : pending) {
                Entry letter = job.pendingLetter;
                if (copies.stream().anyMatch(copy -> copy.value.equals(letter.value))) {
                    job.pendingLetter = null;
                    run.reached.add(getClass());
                } else {
                    Violation.unless(
                            !letter.isReadable() || !letter.topic().name.equals(letters),
                            "a redrive has exited with 0 after a part of its job",
                            letter);
                }
            }
        }

        private static List<Entry> allEntries(Run run) {
            return run.ledger.topics.values().stream()
                    .flatMap(topic -> topic.entries().stream())
                    .collect(toCollection(ArrayList::new));
        }
    }

    record Purge(String queue) implements QueueStep {
        @Override
        public void take(Run run) {
            if (run.shell.succeeds("queues purge " + queue + " --yes")) {
                run.ledger.queue(queue).purge();
                run.reached.add(getClass());
            }
        }
    }

    record Delete(String queue) implements QueueStep {
        @Override
        public void take(Run run) {
            if (run.shell.succeeds("queues delete " + queue + " --yes")) {
                run.ledger.queues.remove(queue);
                run.reached.add(getClass());
            }
        }
    }

    /** A topic that is created for a queue keeps each job until it is finished. */
    private static void attach(Run run, Queue queue, String name) {
        boolean isNew = run.ledger.find(name).isEmpty();
        Topic topic = run.ledger.topic(name);
        if (isNew) {
            topic.isForJobs = true;
            topic.configs.put(Topic.RETENTION_MS, "-1");
        }
        queue.topics.add(topic);
    }

    private static Map<String, String> configsOf(Run run, String queue) {
        return Run.own(run.site.admin().describeGroupConfigs(queue).join());
    }
}
