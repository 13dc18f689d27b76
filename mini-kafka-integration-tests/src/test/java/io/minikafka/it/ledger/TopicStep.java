package io.minikafka.it.ledger;

import java.util.Map;
import java.util.Optional;

/** What administrators do with topics. */
sealed interface TopicStep extends Step {
    record Create(String topic, int partitions, Optional<Map.Entry<String, String>> config) implements TopicStep {
        @Override
        public void take(Run run) {
            String option = config.map(entry -> " --config " + entry).orElse("");
            if (run.shell.succeeds("topics create " + topic + " --partitions " + partitions + option)) {
                config.ifPresent(entry -> run.ledger.topic(topic).configs.put(entry.getKey(), entry.getValue()));
                run.reached.add(getClass());
            }
        }
    }

    record Configure(String topic, Map.Entry<String, String> config, boolean byApply) implements TopicStep {
        @Override
        public void take(Run run) {
            String yaml = "{configs: {%s: \"%s\"}}".formatted(config.getKey(), config.getValue());
            if (byApply
                    ? apply(run, topic, yaml)
                    : run.shell.succeeds("configs set " + topic + " " + config + " --yes")) {
                run.ledger.topic(topic).configs.put(config.getKey(), config.getValue());
                run.reached.add(getClass());
            }
        }
    }

    record Grow(String topic, boolean byApply) implements TopicStep {
        private static final int MAX_PARTITIONS = 4;

        @Override
        public void take(Run run) {
            int total =
                    run.ledger.find(topic).map(known -> known.partitions.size()).orElse(0) + 1;
            if (total > MAX_PARTITIONS) {
                return;
            }
            if (byApply
                    ? apply(run, topic, "{partitions: " + total + "}")
                    : run.shell.succeeds("topics grow " + topic + " --partitions " + total + " --yes")) {
                run.audit();
                Violation.unless(run.ledger.topic(topic).partitions.size() == total, "a topic has not grown", topic);
                run.reached.add(getClass());
            }
        }
    }

    /** Deletes the older half of the first partition. */
    record Trim(String topic) implements TopicStep {
        @Override
        public void take(Run run) {
            run.ledger.find(topic).map(known -> known.partition(0)).ifPresent(partition -> {
                long before = Math.ceilDiv(partition.start + partition.end, 2);
                if (run.shell.succeeds("topics trim " + topic + " --partition 0 --before " + before + " --yes")) {
                    partition.trimmedBefore = Math.max(partition.trimmedBefore, before);
                    run.audit();
                    Violation.unless(partition.start >= before, "a trim has left records", partition);
                    run.reached.add(getClass());
                }
            });
        }
    }

    record Delete(String topic) implements TopicStep {
        @Override
        public void take(Run run) {
            if (run.shell.succeeds("topics delete " + topic + " --yes")) {
                for (Entry entry : run.ledger.topics.remove(topic).readable()) {
                    entry.deletedFor = Reason.TOPIC_DELETION;
                    run.reached.add(entry.deletedFor);
                }
                run.reached.add(getClass());
            }
        }
    }

    private static boolean apply(Run run, String topic, String yaml) {
        return run.shell.succeeds(
                "apply " + run.shell.file("setup.yaml", "topics: {" + topic + ": " + yaml + "}") + " --yes");
    }
}
