package io.minikafka.test;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.AlterConfigs;
import io.minikafka.common.api.AlterOffsets;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.CreatePartitions;
import io.minikafka.common.api.CreateTopics;
import io.minikafka.common.api.DeleteGroups;
import io.minikafka.common.api.DeleteRecords;
import io.minikafka.common.api.DeleteTopics;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.api.ListOffsets;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.api.NamedOutcome;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.api.Produce;
import io.minikafka.common.api.TopicOutcomes;
import io.minikafka.common.api.TxnOffsetCommit;
import io.minikafka.common.rpc.RpcError;
import io.minikafka.wire.message.MetadataResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Results in which each element of the request has failed. Kafka's messages make most of theirs themselves. Immutable. */
final class FailedResults {
    private static final Map<Class<?>, Failure<?>> BY_REQUEST = new HashMap<>();

    @FunctionalInterface
    private interface Failure<Q> {
        ApiMessage of(Q request, Optional<RpcError> error);
    }

    static {
        add(
                Produce.Request.class,
                (request, error) -> new Produce.Result(each(request.partitions, asked -> {
                    int partition = asked.partition == Produce.ANY_PARTITION ? -1 : asked.partition;
                    return new Produce.Written(new TopicPartition(asked.topic, partition), -1, 0, -1, error);
                })));
        add(
                Fetch.Request.class,
                (request, error) -> new Fetch.Result(each(
                        request.partitions,
                        asked -> Fetch.Records.failed(
                                asked.partition, Fetch.Offsets.UNKNOWN, request.json, error.orElseThrow()))));
        add(
                ListOffsets.Request.class,
                (request, error) -> new ListOffsets.Result(each(
                        request.partitions,
                        asked -> new ListOffsets.Found(asked.partition, Optional.empty(), -1, -1, error))));
        add(
                OffsetCommit.Request.class,
                (request, error) -> new OffsetCommit.Result(
                        each(request.partitions, asked -> new OffsetCommit.Committed(asked.partition, error))));
        add(
                TxnOffsetCommit.Request.class,
                (request, error) -> new OffsetCommit.Result(
                        each(request.offsets.partitions, asked -> new OffsetCommit.Committed(asked.partition, error))));
        add(
                AlterOffsets.Request.class,
                (request, error) -> new AlterOffsets.Result(
                        each(request.partitions, asked -> new AlterOffsets.Moved(asked.partition, -1, -1, error))));
        add(
                DeleteRecords.Request.class,
                (request, error) -> new DeleteRecords.Result(
                        each(request.partitions, asked -> new DeleteRecords.Deleted(asked.partition, -1, error))));
        add(
                CreateTopics.Request.class,
                (request, error) -> new CreateTopics.Result(
                        each(request.topics, asked -> new CreateTopics.Created(asked.name, error))));
        add(
                DeleteTopics.Request.class,
                (request, error) -> new TopicOutcomes(each(request.topics, asked -> new NamedOutcome(asked, error))));
        add(
                CreatePartitions.Request.class,
                (request, error) ->
                        new TopicOutcomes(each(request.topics, asked -> new NamedOutcome(asked.name, error))));
        add(
                AlterConfigs.Request.class,
                (request, error) -> new AlterConfigs.Result(
                        each(request.topics, asked -> new NamedOutcome(asked.name, error)),
                        each(
                                request.brokers,
                                asked -> new NamedOutcome(
                                        asked.id.isPresent() ? Integer.toString(asked.id.getAsInt()) : "", error)),
                        each(request.groups, asked -> new NamedOutcome(asked.name, error))));
        add(
                DeleteGroups.Request.class,
                (request, error) ->
                        new DeleteGroups.Result(each(request.groups, asked -> new DeleteGroups.Deleted(asked, error))));
    }

    private FailedResults() {}

    private static <Q> void add(Class<Q> request, Failure<Q> failure) {
        BY_REQUEST.put(request, failure);
    }

    private static <E, T> List<T> each(List<E> elements, Function<E, T> failed) {
        return elements.stream().map(failed).toList();
    }

    /** The result of a request of any protocol; empty if it has to fail as a whole. */
    @SuppressWarnings("unchecked") // add has seen that both are of one class
    static <Q> Optional<ApiMessage> of(Q request, RpcError error) {
        return Optional.ofNullable((Failure<Q>) BY_REQUEST.get(request.getClass()))
                .map(failure -> failure.of(request, Optional.of(error)));
    }

    /** The metadata in {@code answer}, of either protocol, with an error in place of the partitions of each topic. */
    static Object ofTopics(Object answer, RpcError error) {
        if (answer instanceof MetadataResponse response) {
            response.topics.forEach(topic -> {
                topic.errorCode = (short) error.code.number();
                topic.partitions = List.of();
            });
            return response;
        }
        Metadata.Result result = (Metadata.Result) answer;
        List<Metadata.Topic> topics = each(
                result.topics,
                topic -> new Metadata.Topic(
                        topic.name,
                        topic.topicId,
                        topic.internal,
                        topic.replicationFactor,
                        List.of(),
                        Optional.of(error)));
        return new Metadata.Result(result.clusterId, result.controllerId, result.brokers, topics);
    }
}
