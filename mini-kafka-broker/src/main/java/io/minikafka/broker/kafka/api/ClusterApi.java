package io.minikafka.broker.kafka.api;

import static io.minikafka.broker.kafka.Messages.each;
import static java.util.stream.Collectors.flatMapping;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.request.BrokerAddresses;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.DescribeCluster;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.message.DescribeClusterRequest;
import io.minikafka.wire.message.DescribeClusterResponse;
import io.minikafka.wire.message.DescribeClusterResponse.DescribeClusterBroker;
import io.minikafka.wire.message.ListPartitionReassignmentsRequest;
import io.minikafka.wire.message.ListPartitionReassignmentsResponse;
import io.minikafka.wire.message.ListPartitionReassignmentsResponse.OngoingPartitionReassignment;
import io.minikafka.wire.message.ListPartitionReassignmentsResponse.OngoingTopicReassignment;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** DescribeCluster, and ListPartitionReassignments: which partitions move to other brokers. */
record ClusterApi(BrokerAddresses addresses) {
    private static final int BROKERS = 1;
    private static final int CONTROLLERS = 2;

    void addTo(KafkaHandlers handlers) {
        handlers.add(DescribeClusterRequest.API, this::describeCluster);
        handlers.add(ListPartitionReassignmentsRequest.API, ClusterApi::listReassignments);
    }

    private void describeCluster(DescribeClusterRequest request, KafkaCall<DescribeClusterResponse> call) {
        boolean wantsControllers =
                request.endpointType == CONTROLLERS && call.client().listener().isForControllers();
        if (request.endpointType != BROKERS && !wantsControllers) {
            throw new BrokerException(
                    ErrorCode.MISMATCHED_ENDPOINT_TYPE,
                    "endpoint type " + request.endpointType + "; allowed: " + BROKERS + ", or " + CONTROLLERS
                            + " at a listener of controller.listener.names. Use bootstrap.servers here, not bootstrap.controllers");
        }
        List<Metadata.Broker> controllers = wantsControllers ? addresses.controllers(call.client()) : List.of();
        call.ask(ApiMethod.METADATA, new Metadata.Request(Optional.of(List.of()), false), cluster -> {
            DescribeClusterResponse answer = new DescribeClusterResponse();
            answer.clusterId = cluster.clusterId;
            answer.endpointType = request.endpointType;
            if (wantsControllers) {
                answer.controllerId = addresses.controller().orElse(DescribeCluster.Result.NO_CONTROLLER);
                answer.brokers =
                        controllers.stream().map(node -> broker(node, false)).toList();
            } else {
                answer.controllerId = cluster.controllerId;
                List<Metadata.Broker> fenced =
                        request.includeFencedBrokers ? addresses.fenced(call.client()) : List.of();
                answer.brokers = Stream.concat(
                                cluster.brokers.stream().map(broker -> broker(broker, false)),
                                fenced.stream().map(broker -> broker(broker, true)))
                        .toList();
            }
            if (request.includeClusterAuthorizedOperations) {
                answer.clusterAuthorizedOperations =
                        AuthorizedOperations.ofCluster(call.client().access());
            }
            return answer;
        });
    }

    private static DescribeClusterBroker broker(Metadata.Broker broker, boolean isFenced) {
        DescribeClusterBroker answer = new DescribeClusterBroker();
        answer.brokerId = broker.id;
        answer.host = broker.host;
        answer.port = broker.port;
        answer.rack = broker.rack.isEmpty() ? null : broker.rack;
        answer.isFenced = isFenced;
        return answer;
    }

    private static void listReassignments(
            ListPartitionReassignmentsRequest request, KafkaCall<ListPartitionReassignmentsResponse> call) {
        call.client().access().requireCluster(AclOperation.DESCRIBE);
        Optional<Map<String, Set<Integer>>> asked = Optional.ofNullable(request.topics)
                .map(topics -> topics.stream()
                        .collect(groupingBy(
                                topic -> topic.name,
                                flatMapping(
                                        topic -> Arrays.stream(topic.partitionIndexes)
                                                .boxed(),
                                        toSet()))));
        Optional<List<String>> names = asked.map(topics -> List.copyOf(topics.keySet()));
        call.ask(ApiMethod.METADATA, new Metadata.Request(names, false), cluster -> {
            ListPartitionReassignmentsResponse answer = new ListPartitionReassignmentsResponse();
            answer.errorMessage = null;
            answer.topics = cluster.topics.stream()
                    .map(topic -> reassignments(
                            topic,
                            partition -> asked.isEmpty()
                                    || asked.get().get(topic.name).contains(partition.partition)))
                    .filter(topic -> !topic.partitions.isEmpty())
                    .toList();
            return answer;
        });
    }

    private static OngoingTopicReassignment reassignments(Metadata.Topic topic, Predicate<Metadata.Partition> asked) {
        OngoingTopicReassignment answer = new OngoingTopicReassignment();
        answer.name = topic.name;
        List<Metadata.Partition> moving = topic.partitions.stream()
                .filter(partition -> !partition.special.adding.isEmpty() || !partition.special.removing.isEmpty())
                .filter(asked)
                .toList();
        answer.partitions = each(moving, OngoingPartitionReassignment::new, (partition, move) -> {
            move.partitionIndex = partition.partition;
            move.replicas = MetadataApi.ints(partition.replicas);
            move.addingReplicas = MetadataApi.ints(partition.special.adding);
            move.removingReplicas = MetadataApi.ints(partition.special.removing);
        });
        return answer;
    }
}
