package io.minikafka.broker.kafka.api;

import static io.minikafka.broker.kafka.Messages.byTopic;
import static io.minikafka.broker.kafka.Messages.each;
import static io.minikafka.broker.kafka.Messages.partitions;

import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.ElectLeaders;
import io.minikafka.common.api.ReassignPartitions;
import io.minikafka.common.api.RemoveBroker;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.message.AlterPartitionReassignmentsRequest;
import io.minikafka.wire.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.minikafka.wire.message.AlterPartitionReassignmentsResponse;
import io.minikafka.wire.message.AlterPartitionReassignmentsResponse.ReassignablePartitionResponse;
import io.minikafka.wire.message.AlterPartitionReassignmentsResponse.ReassignableTopicResponse;
import io.minikafka.wire.message.ElectLeadersRequest;
import io.minikafka.wire.message.ElectLeadersResponse;
import io.minikafka.wire.message.ElectLeadersResponse.PartitionResult;
import io.minikafka.wire.message.ElectLeadersResponse.ReplicaElectionResult;
import io.minikafka.wire.message.UnregisterBrokerRequest;
import io.minikafka.wire.message.UnregisterBrokerResponse;
import java.util.List;
import java.util.stream.IntStream;

/** ElectLeaders, AlterPartitionReassignments and UnregisterBroker. Any broker has the controller decide. */
final class ClusterChangesApi {
    private static final int UNCLEAN = 1;

    private ClusterChangesApi() {}

    static void addTo(KafkaHandlers handlers) {
        handlers.add(ElectLeadersRequest.API, ClusterChangesApi::elect, ClusterChangesApi::notElected);
        handlers.add(AlterPartitionReassignmentsRequest.API, ClusterChangesApi::reassign);
        handlers.add(
                UnregisterBrokerRequest.API,
                (request, call) -> call.ask(
                        ApiMethod.REMOVE_BROKER,
                        new RemoveBroker.Request(request.brokerId).withRequireOtherCopies(true),
                        removed -> new UnregisterBrokerResponse()));
    }

    private static void elect(ElectLeadersRequest request, KafkaCall<ElectLeadersResponse> call) {
        boolean unclean = request.electionType == UNCLEAN;
        List<TopicPartition> partitions = request.topicPartitions == null
                ? List.of() // all that need it
                : partitions(request.topicPartitions, topic -> topic.topic, topic -> topic.partitions);
        call.ask(
                ApiMethod.ELECT_LEADERS,
                new ElectLeaders.Request(partitions, /* preferred= */ !unclean, /* forwarded= */ false),
                result -> new ElectLeadersResponse(each(
                        byTopic(result.partitions, outcome -> outcome.partition),
                        ReplicaElectionResult::new,
                        (name, outcomes, topic) -> {
                            topic.topic = name;
                            topic.partitionResult = each(outcomes, PartitionResult::new, (outcome, one) -> {
                                one.partitionId = outcome.partition.partition();
                                call.setError(one, outcome.error);
                            });
                        })));
    }

    /** Version 0 has errors of partitions only. */
    private static ElectLeadersResponse notElected(
            ElectLeadersRequest request, KafkaCall<ElectLeadersResponse> call, BrokerException failure) {
        ElectLeadersResponse answer = new ElectLeadersResponse();
        if (call.version() > 0) {
            answer.errorCode = call.code(failure.code());
        }
        List<ElectLeadersRequest.TopicPartitions> asked =
                request.topicPartitions == null ? List.of() : request.topicPartitions;
        answer.replicaElectionResults = each(asked, ReplicaElectionResult::new, (topic, one) -> {
            one.topic = topic.topic;
            one.partitionResult = each(topic.partitions, PartitionResult::new, (partition, result) -> {
                result.partitionId = partition;
                call.setError(result, failure);
            });
        });
        return answer;
    }

    private static void reassign(
            AlterPartitionReassignmentsRequest request, KafkaCall<AlterPartitionReassignmentsResponse> call) {
        List<ReassignPartitions.Partition> moves = request.topics.stream()
                .flatMap(topic -> topic.partitions.stream().map(partition -> move(topic.name, partition)))
                .toList();
        call.ask(
                ApiMethod.REASSIGN_PARTITIONS,
                new ReassignPartitions.Request(moves)
                        .withAllowReplicationFactorChange(request.allowReplicationFactorChange),
                result -> {
                    AlterPartitionReassignmentsResponse answer = new AlterPartitionReassignmentsResponse();
                    answer.errorMessage = null;
                    answer.allowReplicationFactorChange = request.allowReplicationFactorChange;
                    answer.responses = each(
                            byTopic(result.partitions, outcome -> outcome.partition),
                            ReassignableTopicResponse::new,
                            (name, outcomes, topic) -> {
                                topic.name = name;
                                topic.partitions =
                                        each(outcomes, ReassignablePartitionResponse::new, (outcome, one) -> {
                                            one.partitionIndex = outcome.partition.partition();
                                            call.setError(one, outcome.error);
                                        });
                            });
                    return answer;
                });
    }

    private static ReassignPartitions.Partition move(String topic, ReassignablePartition asked) {
        TopicPartition id = new TopicPartition(topic, asked.partitionIndex);
        if (asked.replicas == null) {
            return new ReassignPartitions.Partition(id, List.of()); // takes back a move
        }
        if (asked.replicas.length == 0) {
            throw new BrokerException(
                    ErrorCode.INVALID_REPLICA_ASSIGNMENT, "no replicas for " + id + "; allowed: at least one broker");
        }
        return new ReassignPartitions.Partition(
                id, IntStream.of(asked.replicas).boxed().toList());
    }
}
