package io.minikafka.broker.topic;

import io.minikafka.broker.metadata.BrokerConfigs;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.common.text.Phrases;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the broker's log which topics were created, changed and deleted, and which settings of brokers have changed. */
final class TopicLog {
    private static final Logger LOG = LoggerFactory.getLogger(TopicLog.class);

    private TopicLog() {}

    static void created(TopicImage topic) {
        StringBuilder configs = new StringBuilder();
        for (Map.Entry<String, String> config : topic.configs().entrySet()) {
            configs.append(", ").append(config);
        }
        LOG.info(
                "Topic {} was created with {}{}",
                topic.name(),
                Phrases.count(topic.partitionCount(), "partition"),
                configs);
    }

    static void deleted(TopicImage topic) {
        LOG.info("Topic {} was deleted", topic.name());
    }

    static void deletionPaused() {
        LOG.warn("Nothing expires, so the disk and the bucket grow. Check the retention settings, and then run:"
                + " mini-kafka configs unset --broker " + BrokerConfigs.DELETION_PAUSED);
    }

    static void grew(TopicImage topic, int before) {
        LOG.info(
                "Topic {} has {} now, {} before",
                topic.name(),
                Phrases.count(topic.partitionCount(), "partition"),
                before);
    }

    static void reconfigured(TopicImage before, TopicImage after) {
        LOG.info("Topic {} has new configs: {}", after.name(), difference(before.configs(), after.configs()));
    }

    static void reconfigured(BrokerConfigs before, BrokerConfigs after) {
        TreeSet<Integer> brokers = new TreeSet<>(before.byBroker().keySet());
        brokers.addAll(after.byBroker().keySet());
        for (int broker : brokers) {
            String difference = difference(before.of(broker), after.of(broker));
            if (!difference.isEmpty()) {
                LOG.info(
                        "New settings for {}: {}",
                        broker == BrokerConfigs.ALL ? "all brokers" : "broker " + broker,
                        difference);
            }
        }
    }

    /** For example {@code retention.ms=5000 (not set before), cleanup.policy not set (compact before)}. */
    static String difference(Map<String, String> before, Map<String, String> after) {
        TreeSet<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        return names.stream()
                .filter(name -> !shown(before, name).equals(shown(after, name)))
                .map(name -> name + (after.containsKey(name) ? "=" : " ") + shown(after, name) + " ("
                        + shown(before, name) + " before)")
                .collect(Collectors.joining(", "));
    }

    private static String shown(Map<String, String> configs, String name) {
        return configs.getOrDefault(name, "not set");
    }
}
