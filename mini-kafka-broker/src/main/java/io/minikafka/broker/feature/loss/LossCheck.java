package io.minikafka.broker.feature.loss;

import io.minikafka.broker.feature.CallsOfClient;
import io.minikafka.common.api.AlterConfigs;
import io.minikafka.common.api.CheckLoss;
import io.minikafka.common.api.CheckLoss.Loss;
import io.minikafka.common.api.DescribeConfigs;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.api.QueueDefaults;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The method {@code checkLoss}: looks up the present configs, and asks {@link Losses} about each topic and queue that a request
 * changes. It fails if it cannot read them, because it could not tell then whether the change is harmless.
 *
 * <p>Threads: one that may wait.
 */
record LossCheck(CallsOfClient calls, Losses losses) {
    private static final int TOPICS_PER_REQUEST = 100;
    private static final Set<ErrorCode> MISSING = Set.of(
            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, ErrorCode.INVALID_TOPIC_EXCEPTION, ErrorCode.GROUP_ID_NOT_FOUND);

    CheckLoss.Result check(CheckLoss.Request request) {
        List<Loss> found = new ArrayList<>();
        request.topics.forEach(change -> ofTopic(change).ifPresent(found::add));
        request.brokers.forEach(change -> found.addAll(ofDefaults(change)));
        request.deleteRecords.stream()
                .collect(Collectors.groupingBy(cut -> cut.partition.topic(), TreeMap::new, Collectors.toList()))
                .forEach((topic, cuts) -> found.add(losses.ofTrim(topic, cuts)));
        found.removeIf(Losses::isHarmless);
        request.groups.forEach(change -> ofQueue(change).ifPresent(found::add));
        for (Metadata.Topic topic : metadata(Optional.of(request.deleteTopics)).topics) {
            if (exists(topic.error)) {
                found.add(losses.ofDeletedTopic(topic.name));
            }
        }
        request.deleteQueues.forEach(groupId -> ofDeletedQueue(groupId).ifPresent(found::add));
        return new CheckLoss.Result(found, request.growTopic.map(topic -> new StreamsGuard(calls, topic).check()));
    }

    private Optional<Loss> ofTopic(AlterConfigs.Topic change) {
        DescribeConfigs.Topic topic = topicConfigs(List.of(change.name)).get(0);
        return exists(topic.error)
                ? losses.ofTopicConfigs(
                        change.name, values(topic.configs), changed(topic.configs, change.set, change.unset))
                : Optional.empty();
    }

    private Optional<Loss> ofQueue(AlterConfigs.Topic change) {
        DescribeConfigs.Topic group = calls.call(new DescribeConfigs.Request(
                        List.of(), false, DescribeConfigs.View.SETTINGS, List.of(change.name)))
                .groups
                .get(0);
        Map<String, String> before = values(group.configs);
        Map<String, String> after = changed(group.configs, change.set, change.unset);
        String name = QueueDefaults.DEAD_LETTER_TOPIC;
        if (group.configs.stream().noneMatch(config -> config.name.equals(name) && config.source.equals("group"))) {
            before.put(name, "automatic"); // the broker names the topic when it needs one
            after.put(name, change.set.getOrDefault(name, "automatic"));
        }
        return exists(group.error) ? losses.ofQueueConfigs(change.name, before, after) : Optional.empty();
    }

    private Optional<Loss> ofDeletedQueue(String groupId) {
        DescribeQueues.Group queue =
                calls.call(new DescribeQueues.Request(List.of(groupId))).groups.get(0);
        Set<String> topics =
                queue.partitions.stream().map(one -> one.partition.topic()).collect(Collectors.toSet());
        return isMissing(queue.error) ? Optional.empty() : Optional.of(losses.ofAbandonedJobs(queue, topics));
    }

    private List<Loss> ofDefaults(AlterConfigs.Broker change) {
        List<String> changedNames = Stream.concat(change.set.keySet().stream(), change.unset.stream())
                .filter(name -> !change.loggers && LossCauses.DEFAULTS.containsKey(name))
                .toList();
        if (changedNames.isEmpty()) {
            return List.of();
        }
        DescribeConfigs.View view =
                change.id.isPresent() ? DescribeConfigs.View.SETTINGS : DescribeConfigs.View.ALL_BROKERS;
        List<DescribeConfigs.Entry> settings = calls.call(new DescribeConfigs.Request(List.of(), true, view)).broker;
        Map<String, String> defaults = asTopicConfigs(changedNames, changed(settings, change.set, change.unset));
        Metadata.Result all = metadata(Optional.empty());
        List<String> names = all.topics.stream()
                .filter(topic -> !topic.internal)
                .map(topic -> topic.name)
                .toList();
        List<Loss> found = new ArrayList<>();
        for (int from = 0; from < names.size(); from += TOPICS_PER_REQUEST) {
            for (DescribeConfigs.Topic topic :
                    topicConfigs(names.subList(from, Math.min(names.size(), from + TOPICS_PER_REQUEST)))) {
                ofDefaults(topic, defaults).ifPresent(found::add);
            }
        }
        if (all.hasHiddenTopics
                && LossCauses.endangerAnyTopic(asTopicConfigs(changedNames, values(settings)), defaults)) {
            String why = "the new default may also delete records of topics that you may not describe";
            found.add(new Loss(Loss.TOPIC, "*", OptionalLong.empty(), List.of(), List.of(why)));
        }
        return Collections.unmodifiableList(found);
    }

    private Optional<Loss> ofDefaults(DescribeConfigs.Topic topic, Map<String, String> defaults) {
        if (topic.error.isPresent() && !isMissing(topic.error)) {
            String why = "its configs are unknown, so the new default may delete records: "
                    + topic.error.get().exception().getMessage();
            return Optional.of(new Loss(Loss.TOPIC, topic.name, losses.records(topic.name), List.of(), List.of(why)));
        }
        Map<String, String> inherited = new HashMap<>(defaults);
        topic.configs.stream()
                .filter(config -> config.source.equals("topic"))
                .forEach(config -> inherited.remove(config.name));
        return losses.ofTopicConfigs(topic.name, values(topic.configs), changed(topic.configs, inherited, List.of()));
    }

    /** These settings of a broker, by the names of the topic configs whose defaults they are. */
    private static Map<String, String> asTopicConfigs(List<String> names, Map<String, String> settings) {
        Map<String, String> defaults = new HashMap<>();
        names.forEach(name -> defaults.put(LossCauses.DEFAULTS.get(name), settings.getOrDefault(name, "")));
        return defaults;
    }

    private Metadata.Result metadata(Optional<List<String>> names) {
        return calls.call(new Metadata.Request(names, false, true));
    }

    private List<DescribeConfigs.Topic> topicConfigs(List<String> names) {
        return calls.call(new DescribeConfigs.Request(names, false)).topics;
    }

    private static Map<String, String> values(List<DescribeConfigs.Entry> configs) {
        return changed(configs, Map.of(), List.of());
    }

    private static Map<String, String> changed(
            List<DescribeConfigs.Entry> configs, Map<String, String> set, Collection<String> unset) {
        Map<String, String> values = new HashMap<>();
        configs.forEach(config -> values.put(
                config.name,
                unset.contains(config.name) ? config.defaultValue : set.getOrDefault(config.name, config.value)));
        return values;
    }

    /** Throws any other error. */
    private static boolean exists(Optional<RpcError> error) {
        if (error.isPresent() && !isMissing(error)) {
            throw error.get().exception();
        }
        return error.isEmpty();
    }

    private static boolean isMissing(Optional<RpcError> error) {
        return error.isPresent() && MISSING.contains(error.get().code);
    }
}
