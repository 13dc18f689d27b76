package io.minikafka.broker.feature.queue.rules;

import io.minikafka.common.TopicName;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.AlterConfigs;
import io.minikafka.common.api.AlterOffsets;
import io.minikafka.common.api.CreateQueue;
import io.minikafka.common.api.CreateTopics;
import io.minikafka.common.api.DescribeConfigs;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.ListGroups;
import io.minikafka.common.api.ListOffsets;
import io.minikafka.common.api.OffsetTarget;
import io.minikafka.common.api.QueueDefaults;
import io.minikafka.common.api.Settlement;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** {@code createQueue}. Each step accepts what exists, so all of them can be repeated after a failure. */
public final class QueueCreation {

    private static final String BY_DURATION = "by_duration:";

    private final QueueCalls calls;
    private final Lookups lookups;

    public QueueCreation(QueueCalls calls) {
        this.calls = calls;
        this.lookups = new Lookups(calls);
    }

    public CreateQueue.Result create(CreateQueue.Request request, long nowMs) {
        String groupId = request.groupId;
        Optional<DescribeQueues.Group> existing = patiently(() -> findQueue(request));
        List<DescribeConfigs.Entry> before = lookups.groupConfigs(groupId);
        Map<String, String> configs = configs(request, before);
        Function<String, String> after = name -> configs.getOrDefault(name, Lookups.value(before, name));
        String deadLetters = after.apply(QueueDefaults.DEAD_LETTER_TOPIC);
        if (!deadLetters.isEmpty()) {
            QueueDefaults.checkDeadLetterTopic(deadLetters, Set.of(request.topic));
        }
        boolean isUnread =
                !existing.filter(queue -> Lookups.reads(queue, request.topic)).isPresent();
        boolean hasWorkers = existing.filter(queue -> !queue.members.isEmpty()).isPresent();
        boolean starts = isUnread && !hasWorkers;
        validate(request, configs, starts);

        boolean takesOver = !request.groupOnly
                && deadLetters.equals(QueueDefaults.deadLetterTopic(request.topic))
                && lookups.findTopic(request.topic).isPresent();
        boolean deletes = !request.groupOnly && provideTopic(request);
        if (!request.groupOnly && !deadLetters.isEmpty()) {
            provideDeadLetterTopic(
                    deadLetters, request.replicationFactor, takesOver ? ownConfigs(request.topic) : Map.of());
        }
        // This broker may not know the new dead-letter topic yet.
        patiently(() -> deadLetters.isEmpty() || request.groupOnly ? null : lookups.topic(deadLetters));
        alterGroup(groupId, configs, false);
        if (starts) {
            start(
                    groupId,
                    request.topic,
                    target(request.groupOnly ? after.apply("share.auto.offset.reset") : "earliest", nowMs));
        }
        List<CreateQueue.Change> changed = before.stream()
                .filter(old -> existing.isPresent() && !after.apply(old.name).equals(old.value))
                .map(old -> new CreateQueue.Change(old.name, old.value, after.apply(old.name)))
                .toList();
        return new CreateQueue.Result(
                existing.isEmpty(),
                Optional.of(deadLetters).filter(name -> !name.isEmpty()),
                deletes,
                isUnread && hasWorkers,
                changed);
    }

    private void provideDeadLetterTopic(String name, int replicationFactor, Map<String, String> ofSource) {
        if (!createIfMissing(
                new CreateTopics.Topic(name, 1, replicationFactor, QueueDefaults.ofDeadLetterTopic(ofSource)))) {
            alterTopic(
                    name,
                    QueueDefaults.toAdopt(
                            ownConfigs(name), () -> patiently(() -> isUnwritten(name)) ? ofSource : Map.of()));
        }
    }

    private boolean isUnwritten(String topic) {
        var ends = lookups.offsets(Lookups.partitions(lookups.topic(topic)), ListOffsets.LATEST)
                .values();
        ends.forEach(end -> RpcError.throwIf(end.error));
        return ends.stream().allMatch(end -> end.offset == 0);
    }

    private Map<String, String> ownConfigs(String topic) {
        return patiently(() -> lookups.topicConfigs(topic)).stream()
                .filter(config -> config.source.equals("topic"))
                .collect(Collectors.toMap(config -> config.name, config -> config.value));
    }

    private Optional<DescribeQueues.Group> findQueue(CreateQueue.Request request) {
        QueueDefaults.checkName(request.groupId);
        TopicName.check(request.topic);
        Optional<DescribeQueues.Group> queue = lookups.findQueue(request.groupId);
        if (queue.isEmpty()
                && calls.call(new ListGroups.Request(false)).groups.stream()
                        .anyMatch(group -> group.groupId.equals(request.groupId) && !group.type.equals("share"))) {
            throw new BrokerException(
                    ErrorCode.POLICY_VIOLATION, request.groupId + " is a consumer group, not a queue");
        }
        return queue;
    }

    /** The request overrides what is set for the group already, and that overrides the defaults of a queue. */
    private static Map<String, String> configs(CreateQueue.Request request, List<DescribeConfigs.Entry> before) {
        Map<String, String> configs = new HashMap<>();
        if (!request.groupOnly) {
            configs.putAll(QueueDefaults.GROUP);
            configs.put(QueueDefaults.DEAD_LETTER_TOPIC, QueueDefaults.deadLetterTopic(request.topic));
            before.stream()
                    .filter(config -> config.source.equals("group"))
                    .forEach(config -> configs.replace(config.name, config.value));
        }
        configs.putAll(request.configs);
        return configs;
    }

    /** Refuses before the first change what would fail after it. */
    private void validate(CreateQueue.Request request, Map<String, String> configs, boolean starts) {
        Map<String, String> others = new HashMap<>(configs);
        others.remove(QueueDefaults.DEAD_LETTER_TOPIC); // it may not exist yet
        alterGroup(request.groupId, others, true);
        if (starts) {
            calls.require(AclOperation.READ, ResourceType.GROUP, request.groupId);
            calls.require(AclOperation.READ, ResourceType.TOPIC, request.topic);
        }
        if (request.groupOnly) {
            patiently(() -> lookups.topic(request.topic));
        }
    }

    /** Returns whether the topic deletes finished records. One that keeps them may have other readers, and stays as it is. */
    private boolean provideTopic(CreateQueue.Request request) {
        Map<String, String> configs = QueueDefaults.ofTopic(List.of(request.groupId));
        if (createIfMissing(
                new CreateTopics.Topic(request.topic, request.partitions, request.replicationFactor, configs))) {
            return true;
        }
        List<String> groups = patiently(() -> lookups.consumedBy(request.topic));
        if (!groups.isEmpty() && !groups.contains(request.groupId)) {
            alterTopic(
                    request.topic, Map.of(QueueDefaults.CONSUMED_BY, String.join(",", groups) + "," + request.groupId));
        }
        return !groups.isEmpty();
    }

    /** Returns false if the topic exists already. */
    private boolean createIfMissing(CreateTopics.Topic topic) {
        if (lookups.findTopic(topic.name).isPresent()) {
            return false;
        }
        Optional<RpcError> error = calls.call(new CreateTopics.Request(List.of(topic), false))
                .topics
                .get(0)
                .error;
        if (Lookups.is(error, ErrorCode.TOPIC_ALREADY_EXISTS)) {
            return false;
        }
        RpcError.throwIf(error);
        return true;
    }

    private void alterTopic(String topic, Map<String, String> configs) {
        List<AlterConfigs.Topic> change = List.of(new AlterConfigs.Topic(topic, configs, List.of()));
        RpcError.throwIf(
                calls.call(new AlterConfigs.Request(change, false)).topics.get(0).error);
    }

    private void alterGroup(String groupId, Map<String, String> configs, boolean validateOnly) {
        if (!configs.isEmpty()) {
            List<AlterConfigs.Topic> change = List.of(new AlterConfigs.Topic(groupId, configs, List.of()));
            RpcError.throwIf(calls.call(new AlterConfigs.Request(List.of(), List.of(), change, validateOnly))
                    .groups
                    .get(0)
                    .error);
        }
    }

    /** @param reset a value of {@code share.auto.offset.reset} that the broker has accepted */
    private static OffsetTarget target(String reset, long nowMs) {
        if (reset.startsWith(BY_DURATION)) {
            long ageMs = Duration.parse(reset.substring(BY_DURATION.length())).toMillis();
            return new OffsetTarget(OffsetTarget.Kind.TIME, Math.max(0, nowMs - ageMs));
        }
        return new OffsetTarget(reset.equals("latest") ? OffsetTarget.Kind.LATEST : OffsetTarget.Kind.EARLIEST, 0);
    }

    /** Creates the group, so that it can be seen before its first worker comes. */
    private void start(String groupId, String topic, OffsetTarget target) {
        patiently(() -> {
            List<AlterOffsets.Partition> starts = Lookups.partitions(lookups.topic(topic)).stream()
                    .map(partition -> new AlterOffsets.Partition(partition, target))
                    .toList();
            AlterOffsets.Result result = calls.call(new AlterOffsets.Request(groupId, false, starts, true));
            result.partitions.forEach(moved -> RpcError.throwIf(moved.error));
            return result;
        });
    }

    /** In a cluster, it takes a moment until a new topic has its leaders, and until all brokers know it. */
    private static <T> T patiently(Supplier<T> attempt) {
        return Retries.patiently(
                code -> Settlement.isPassing(code) || code == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, attempt);
    }
}
