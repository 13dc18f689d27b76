package io.minikafka.broker.start;

import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.handler.LossWarning;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.topic.config.InternalConfigs;
import io.minikafka.broker.topic.config.TopicDefaults;
import io.minikafka.common.api.DescribeBroker.SecurityProblem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds for {@code doctor} the topics of this broker that can lose acknowledged records, and the causes. Threads: any. */
record LossRisks(BrokerConfig config, MetadataStore metadata, TopicDefaults defaults, InternalConfigs internal) {
    private static final String UNCLEAN = "unclean.leader.election.enable";
    private static final Risk POWER = new Risk("a power failure", "flush.policy", "log.flush.policy", "commit");
    private static final Risk ELECTION = new Risk("an election", UNCLEAN, UNCLEAN, "false");

    private record Risk(String event, String topicConfig, String setting, String safeValue) {}

    private record Cause(String event, String line, String remedy) {}

    /** One problem for each cause. */
    List<SecurityProblem> problems() {
        MetadataImage image = metadata.image();
        Map<String, String> inherited = defaults.with(image.brokerConfigs());
        Map<Cause, SortedSet<String>> topics = new LinkedHashMap<>();
        for (TopicImage topic : image.topics().values()) {
            Map<String, String> own = internal.of(topic);
            Map<String, String> all = new HashMap<>(inherited);
            all.putAll(own);
            for (Risk risk : List.of(POWER, ELECTION)) {
                String value = all.get(risk.topicConfig).strip();
                if (!value.equalsIgnoreCase(risk.safeValue) && applies(risk, topic, all)) {
                    Cause cause =
                            own.containsKey(risk.topicConfig) ? ofTopic(risk, value) : ofBroker(risk, value, image);
                    topics.computeIfAbsent(cause, key -> new TreeSet<>()).add(topic.name());
                }
            }
        }
        List<SecurityProblem> problems = new ArrayList<>();
        topics.forEach((cause, names) -> problems.add(LossWarning.of(
                "because of " + cause.line + ", " + cause.event, names, "unless you accept that, " + cause.remedy)));
        return problems;
    }

    /** A sync after each record is as safe as {@code commit}, and a single replica needs no election. */
    private boolean applies(Risk risk, TopicImage topic, Map<String, String> configs) {
        Stream<PartitionImage> here = topic.replicas().stream()
                .filter(partition ->
                        config.cluster().isEmpty() || partition.replicas().contains(config.brokerId()));
        return risk.equals(POWER)
                ? !configs.get("flush.messages").strip().equals("1")
                        && here.findAny().isPresent()
                : here.anyMatch(partition -> partition.replicas().size() > 1);
    }

    private static Cause ofTopic(Risk risk, String value) {
        return new Cause(
                risk.event,
                "the topic config " + risk.topicConfig + "=" + value,
                "run mini-kafka configs set TOPIC " + risk.topicConfig + "=" + risk.safeValue);
    }

    private Cause ofBroker(Risk risk, String value, MetadataImage image) {
        String line = risk.setting + "=" + value;
        boolean isOwn = image.brokerConfigs().of(config.brokerId()).containsKey(risk.setting);
        String unset = "run mini-kafka configs unset --broker" + (isOwn ? "-id " + config.brokerId() : "");
        return image.brokerConfigs().value(config.brokerId(), risk.setting).isPresent()
                ? new Cause(risk.event, "the dynamic setting " + line, unset + " " + risk.setting)
                : new Cause(
                        risk.event,
                        line + " from " + config.invocation().places().getOrDefault(risk.setting, "the settings"),
                        "remove it there, and restart the broker");
    }
}
