package io.minikafka.cli.setup;

import io.minikafka.cli.queues.JobExpiry;
import io.minikafka.cli.queues.QueueQuery;
import io.minikafka.common.api.QueueDefaults;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** What queues need of their topics. A topic that the file lists is only checked; any other is set up as by {@code queues create}. */
final class QueueTopics {
    private final Plan plan;
    private final Map<String, Setup.Topic> unlisted = new TreeMap<>();

    QueueTopics(Plan plan) {
        this.plan = plan;
    }

    Map<String, Setup.Topic> unlisted() {
        return unlisted;
    }

    /** Keeps an existing topic from being pruned. */
    void keep(String topic) {
        if (exists(topic) && !isListed(topic)) {
            set(topic, Problems.NO_LINE, Map.of());
        }
    }

    void addReader(String topic, String queue, int line) {
        Set<String> awaited = awaited(topic);
        boolean missesQueue = !awaited.isEmpty() && !awaited.contains(queue);
        awaited.add(queue);
        if (isListed(topic)) {
            return;
        }
        if (!exists(topic)) {
            set(topic, line, QueueDefaults.ofTopic(awaited));
        } else {
            set(topic, line, missesQueue ? Map.of(QueueQuery.CONSUMED_BY, String.join(",", awaited)) : Map.of());
        }
    }

    /** A topic that waits for a former reader would keep all records. To be called after all other methods. */
    void removeReader(String topic, String queue) {
        Set<String> awaited = awaited(topic);
        if (!awaited.remove(queue)) {
            return;
        }
        if (isListed(topic) || !plan.setup.scope().hasTopic(topic)) {
            plan.warn("topic " + topic + " keeps its records for queue " + queue + "; remove the queue from its "
                    + QueueQuery.CONSUMED_BY);
        } else if (unlisted.containsKey(topic) || !plan.prunes(Setup.TOPICS)) {
            set(topic, Problems.NO_LINE, Map.of(QueueQuery.CONSUMED_BY, String.join(",", awaited)));
        }
    }

    void addDeadLetters(String topic, String queue, List<String> sources, int line) {
        if (Boolean.parseBoolean(planned(topic, QueueDefaults.TAKES_DEAD_LETTERS))) {
            keep(topic);
        } else if (isListed(topic)) {
            plan.problems.add(
                    plan.setup.topics().get(topic).line(),
                    "topic " + topic + " gets the dead letters of queue " + queue + ", so it needs the config "
                            + QueueDefaults.TAKES_DEAD_LETTERS + ": true");
        } else {
            Map<String, String> ofSource = new HashMap<>();
            sources.stream()
                    .filter(source -> topic.equals(QueueDefaults.deadLetterTopic(source)))
                    .forEach(source -> List.of("retention.ms", "retention.bytes", "cleanup.policy")
                            .forEach(name -> ofSource.put(name, planned(source, name))));
            ofSource.values().removeIf(String::isEmpty);
            set(
                    topic,
                    line,
                    exists(topic)
                            ? QueueDefaults.toAdopt(
                                    ConfigDiff.own(plan.cluster.topicConfigs(topic)),
                                    () -> plan.cluster.isUnwritten(topic) ? ofSource : Map.of())
                            : QueueDefaults.ofDeadLetterTopic(ofSource));
        }
    }

    /** Why the topic can delete the jobs of a queue after the run. */
    Optional<String> expiryOfJobs(String topic, String queue) {
        Map<String, String> configs = new HashMap<>(finalConfigs(topic));
        configs.keySet()
                .removeIf(name ->
                        name.startsWith("retention.") && planned(topic, name).isEmpty()); // inherited
        return JobExpiry.of(configs)
                .map(expiry -> "topic " + topic + " has " + expiry.cause() + ", which can delete unfinished jobs; "
                        + expiry.remedyFor(queue));
    }

    /** The same for a dead-letter topic that the file creates without choosing a retention. */
    Optional<String> expiryOfDeadLetters(String topic) {
        boolean getsDefault = isListed(topic)
                && !exists(topic)
                && planned(topic, "retention.ms").isEmpty();
        return (getsDefault ? JobExpiry.of(finalConfigs(topic)) : Optional.<JobExpiry>empty())
                .map(expiry -> "topic " + topic + " has " + expiry.cause() + ", which can delete dead letters; "
                        + expiry.remedy());
    }

    private Map<String, String> finalConfigs(String topic) {
        Map<String, String> wanted = plan.setup
                .topics()
                .getOrDefault(topic, unlisted.get(topic))
                .configs()
                .values();
        if (exists(topic)) {
            return ConfigDiff.of(plan.cluster.topicConfigs(topic), wanted, isListed(topic) && plan.options.prune())
                    .after();
        }
        Map<String, String> configs = new HashMap<>(isListed(topic) ? plan.cluster.retentionDefaults() : Map.of());
        configs.putAll(wanted);
        return configs;
    }

    private Set<String> awaited(String topic) {
        return new LinkedHashSet<>(ConfigDiff.elements(planned(topic, QueueQuery.CONSUMED_BY)));
    }

    /** The topic's own value after all changes so far, or empty text. */
    private String planned(String topic, String config) {
        Setup.Topic wanted = plan.setup.topics().getOrDefault(topic, unlisted.get(topic));
        if (wanted != null && wanted.configs().values().containsKey(config)) {
            return wanted.configs().values().get(config);
        }
        return isListed(topic) && plan.options.prune()
                ? ""
                : ConfigDiff.own(plan.cluster.topicConfigs(topic)).getOrDefault(config, "");
    }

    private void set(String topic, int line, Map<String, String> configs) {
        Setup.Topic wanted = unlisted.computeIfAbsent(
                topic,
                name -> new Setup.Topic(
                        line, Optional.empty(), Optional.empty(), new Setup.Configs(new TreeMap<>(), Map.of())));
        wanted.configs().values().putAll(configs);
    }

    private boolean isListed(String topic) {
        return plan.setup.topics().containsKey(topic);
    }

    private boolean exists(String topic) {
        return plan.cluster.topics().containsKey(topic);
    }
}
