package io.minikafka.admin;

import io.minikafka.admin.Batch.Outcome;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.AlterConfigs;
import io.minikafka.common.api.CreatePartitions;
import io.minikafka.common.api.CreateTopics;
import io.minikafka.common.api.DeleteRecords;
import io.minikafka.common.api.DeleteTopics;
import io.minikafka.common.api.DescribeConfigs;
import io.minikafka.common.api.DescribeLogDirs;
import io.minikafka.common.api.DismissLosses;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcError;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The requests about topics, their configs and logs. For any thread. */
final class TopicCalls {
    private static final SecureRandom RANDOM = new SecureRandom();

    private final AdminCalls calls;

    TopicCalls(AdminCalls calls) {
        this.calls = calls;
    }

    AdminResults<String, Void> create(Collection<NewTopic> topics, Execution execution) {
        Map<String, CreateTopics.Topic> elements = new LinkedHashMap<>();
        for (NewTopic topic : topics) {
            CreateTopics.Topic element = new CreateTopics.Topic(
                    topic.name(),
                    topic.partitions(),
                    topic.replicationFactor(),
                    topic.configs(),
                    List.of(),
                    Optional.of(newId()));
            if (elements.put(topic.name(), element) != null) {
                throw new IllegalArgumentException("topic " + topic.name() + " is to be created twice");
            }
        }
        return Batch.start(
                calls,
                "creating topics " + elements.keySet(),
                elements,
                (name, element) -> element,
                batch -> calls.send(new CreateTopics.Request(batch, execution == Execution.DRY_RUN))
                        .thenApply(result -> outcomes(result.topics, topic -> topic.error)));
    }

    /** With it, a broker knows the topic again if the one that has created it died before it answered. */
    private static String newId() {
        byte[] id = new byte[16];
        RANDOM.nextBytes(id);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(id);
    }

    AdminResults<String, Void> delete(Collection<String> topics) {
        return Batch.start(
                calls,
                "deleting topics " + topics,
                topics,
                batch -> calls.send(new DeleteTopics.Request(batch))
                        .thenApply(result -> outcomes(result.topics, topic -> topic.error)));
    }

    CompletableFuture<List<TopicListing>> list() {
        return calls.call("listing topics", new Metadata.Request(Optional.empty(), false))
                .thenApply(result -> Values.list(result.topics, TopicListing::new));
    }

    AdminResults<String, TopicDescription> describe(Collection<String> topics) {
        return Batch.start(
                calls,
                "describing topics " + topics,
                topics,
                batch -> calls.send(new Metadata.Request(Optional.of(batch), false))
                        .thenApply(result -> outcomes(result.topics, topic -> topic.error, TopicDescription::new)));
    }

    AdminResults<String, Void> createPartitions(Map<String, Integer> totals, Execution execution) {

        return Batch.start(
                calls,
                "creating partitions of " + totals.keySet(),
                totals,
                CreatePartitions.Topic::new,
                batch -> calls.send(new CreatePartitions.Request(batch, execution == Execution.DRY_RUN))
                        .thenApply(result -> outcomes(result.topics, topic -> topic.error)));
    }

    AdminResults<String, List<ConfigEntry>> describeConfigs(Collection<String> topics) {
        return Batch.start(
                calls,
                "describing the configs of " + topics,
                topics,
                batch -> calls.send(new DescribeConfigs.Request(batch, false))
                        .thenApply(result ->
                                outcomes(result.topics, topic -> topic.error, topic -> entries(topic.configs))));
    }

    CompletableFuture<List<ConfigEntry>> describeBrokerConfigs() {
        return calls.call("describing the broker's configs", new DescribeConfigs.Request(List.of(), true))
                .thenApply(result -> entries(result.broker));
    }

    static List<ConfigEntry> entries(List<DescribeConfigs.Entry> told) {
        return Values.list(told, ConfigEntry::new);
    }

    AdminResults<String, Void> alterConfigs(Map<String, ConfigChanges> changes, Execution execution) {

        return Batch.start(
                calls,
                "altering the configs of " + changes.keySet(),
                changes,
                (topic, change) -> new AlterConfigs.Topic(topic, change.toSet(), List.copyOf(change.toUnset())),
                batch -> calls.send(new AlterConfigs.Request(batch, execution == Execution.DRY_RUN))
                        .thenApply(result -> outcomes(result.topics, topic -> topic.error)));
    }

    AdminResults<TopicPartition, Long> deleteRecords(Map<TopicPartition, Long> beforeOffsets) {

        return Batch.start(
                calls,
                "deleting records of " + beforeOffsets.keySet(),
                beforeOffsets,
                DeleteRecords.Partition::new,
                batch -> calls.routes()
                        .toLeaders(
                                batch,
                                element -> element.partition,
                                (broker, led) -> calls.send(broker, new DeleteRecords.Request(led))
                                        .thenApply(result -> outcomes(
                                                result.partitions,
                                                deleted -> deleted.error,
                                                deleted -> deleted.logStartOffset))));
    }

    CompletableFuture<LogDirDescription> describeLogDirs(Optional<List<String>> topics) {
        DescribeLogDirs.Request request = new DescribeLogDirs.Request(topics);
        return calls.call("describing logs", new ForwardedCall<>(request, result -> result, 0))
                .thenApply(result -> {
                    JsonObject fullest = result.listOrEmpty("dirs", dir -> dir).stream()
                            .min(Comparator.comparingLong(dir -> dir.int64("usableBytes")))
                            .orElse(result);
                    return new LogDirDescription(
                            fullest.string("dir"),
                            fullest.int64("totalBytes"),
                            fullest.int64("usableBytes"),
                            request.readResult(result).partitions);
                });
    }

    CompletableFuture<Map<TopicPartition, List<LossDescription>>> dismissLosses(Optional<List<String>> topics) {
        DismissLosses.Request request = new DismissLosses.Request(topics);
        return calls.call("dismissing losses", new ForwardedCall<>(request, request::readResult, 0))
                .thenApply(TopicCalls::byPartition);
    }

    /** Each replica of a partition adds its own losses. */
    private static Map<TopicPartition, List<LossDescription>> byPartition(DismissLosses.Result result) {
        Map<TopicPartition, List<LossDescription>> all = new TreeMap<>();
        for (DismissLosses.Replica replica : result.replicas) {
            List<LossDescription> losses = all.computeIfAbsent(replica.partition, first -> new ArrayList<>());
            replica.losses.forEach(loss -> losses.add(new LossDescription(loss)));
        }
        return all;
    }

    static <A> List<Outcome<Void>> outcomes(List<A> answers, Function<A, Optional<RpcError>> error) {
        return outcomes(answers, error, answer -> null);
    }

    static <A, V> List<Outcome<V>> outcomes(
            List<A> answers, Function<A, Optional<RpcError>> error, Function<A, V> value) {
        List<Outcome<V>> outcomes = new ArrayList<>();
        for (A answer : answers) {
            Optional<RpcError> failed = error.apply(answer);
            outcomes.add(new Outcome<>(failed.isPresent() ? null : value.apply(answer), failed));
        }
        return outcomes;
    }
}
