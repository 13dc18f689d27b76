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
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Results in which each element of the request has failed. Kafka's messages make most of theirs themselves. Immutable. */
final class FailedResults {
    private FailedResults() {}

    /** The result of a request of any protocol; empty if it has to fail as a whole. */
    static Optional<ApiMessage> of(Object request, RpcError failure) {
        Optional<RpcError> error = Optional.of(failure);
        ApiMessage result = switch (request) {
            case Produce.Request produce ->
                new Produce.Result(each(produce.partitions, asked -> {
                    int partition = asked.partition == Produce.ANY_PARTITION ? -1 : asked.partition;
                    return new Produce.Written(new TopicPartition(asked.topic, partition), -1, 0, -1, error);
                }));
            case Fetch.Request fetch ->
                new Fetch.Result(each(
                        fetch.partitions,
                        asked -> Fetch.Records.failed(asked.partition, Fetch.Offsets.UNKNOWN, fetch.json, failure)));
            case ListOffsets.Request list ->
                new ListOffsets.Result(each(
                        list.partitions,
                        asked -> new ListOffsets.Found(asked.partition, Optional.empty(), -1, -1, error)));
            case OffsetCommit.Request commit -> ofCommit(commit, error);
            case TxnOffsetCommit.Request commit -> ofCommit(commit.offsets, error);
            case AlterOffsets.Request alter ->
                new AlterOffsets.Result(
                        each(alter.partitions, asked -> new AlterOffsets.Moved(asked.partition, -1, -1, error)));
            case DeleteRecords.Request delete ->
                new DeleteRecords.Result(
                        each(delete.partitions, asked -> new DeleteRecords.Deleted(asked.partition, -1, error)));
            case CreateTopics.Request create ->
                new CreateTopics.Result(each(create.topics, asked -> new CreateTopics.Created(asked.name, error)));
            case DeleteTopics.Request delete ->
                new TopicOutcomes(each(delete.topics, asked -> new NamedOutcome(asked, error)));
            case CreatePartitions.Request create ->
                new TopicOutcomes(each(create.topics, asked -> new NamedOutcome(asked.name, error)));
            case AlterConfigs.Request alter -> ofConfigs(alter, error);
            case DeleteGroups.Request delete ->
                new DeleteGroups.Result(each(delete.groups, asked -> new DeleteGroups.Deleted(asked, error)));
            default -> null;
        };
        return Optional.ofNullable(result);
    }

    private static ApiMessage ofCommit(OffsetCommit.Request request, Optional<RpcError> error) {
        return new OffsetCommit.Result(
                each(request.partitions, asked -> new OffsetCommit.Committed(asked.partition, error)));
    }

    private static ApiMessage ofConfigs(AlterConfigs.Request request, Optional<RpcError> error) {
        return new AlterConfigs.Result(
                each(request.topics, asked -> new NamedOutcome(asked.name, error)),
                each(
                        request.brokers,
                        asked -> new NamedOutcome(
                                asked.id.isPresent() ? Integer.toString(asked.id.getAsInt()) : "", error)),
                each(request.groups, asked -> new NamedOutcome(asked.name, error)));
    }

    private static <E, T> List<T> each(List<E> elements, Function<E, T> failed) {
        return elements.stream().map(failed).toList();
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
