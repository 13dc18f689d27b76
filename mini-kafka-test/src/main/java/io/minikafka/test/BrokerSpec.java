package io.minikafka.test;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The broker that an annotation asks for. */
record BrokerSpec(Map<String, String> settings, List<TopicSpec> topics) {
    /** @param placeholders resolves those in the value of an attribute */
    static BrokerSpec of(MiniKafkaTest annotation, UnaryOperator<String> placeholders) {
        return new BrokerSpec(
                TestSettings.parse(Arrays.stream(annotation.brokerProperties())
                        .map(placeholders)
                        .toArray(String[]::new)),
                Arrays.stream(annotation.topics())
                        .map(placeholders)
                        .map(TopicSpec::parse)
                        .toList());
    }

    MiniKafka start() {
        MiniKafka kafka = MiniKafka.start(settings);
        try {
            createTopics(kafka);
            return kafka;
        } catch (RuntimeException e) {
            kafka.close();
            throw e;
        }
    }

    /** For a nested class: what the outer class asks for, unless this one asks for something else. */
    BrokerSpec within(BrokerSpec outer) {
        Map<String, String> allSettings = new HashMap<>(outer.settings);
        allSettings.putAll(settings);
        Map<String, TopicSpec> allTopics = new LinkedHashMap<>();
        Stream.concat(outer.topics.stream(), topics.stream())
                .forEach(topic -> allTopics.merge(
                        topic.name(),
                        topic,
                        (first, later) -> later.partitions().isPresent() ? later : first));
        return new BrokerSpec(allSettings, List.copyOf(allTopics.values()));
    }

    /** Whether a running broker with these settings can serve, once it has the missing topics. */
    boolean fits(MiniKafka kafka, Map<String, String> itsSettings) {
        return itsSettings.entrySet().containsAll(settings.entrySet())
                && topics.stream().allMatch(topic -> topic.fits(partitionsOf(topic, kafka)));
    }

    void createTopics(MiniKafka kafka) {
        for (TopicSpec topic : topics) {
            if (topic.partitions().isPresent() || partitionsOf(topic, kafka) == 0) {
                kafka.createTopic(topic.name(), topic.partitions().orElse(1));
            }
        }
    }

    private static int partitionsOf(TopicSpec topic, MiniKafka kafka) {
        return kafka.broker().registry().partitionCount(topic.name());
    }
}
