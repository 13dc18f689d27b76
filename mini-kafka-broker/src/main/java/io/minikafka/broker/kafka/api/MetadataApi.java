package io.minikafka.broker.kafka.api;

import static io.minikafka.broker.kafka.Messages.each;

import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaErrors;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.storage.TopicIds;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.WireReader;
import io.minikafka.wire.message.MetadataRequest;
import io.minikafka.wire.message.MetadataRequest.MetadataRequestTopic;
import io.minikafka.wire.message.MetadataResponse;
import io.minikafka.wire.message.MetadataResponse.MetadataResponseBroker;
import io.minikafka.wire.message.MetadataResponse.MetadataResponsePartition;
import io.minikafka.wire.message.MetadataResponse.MetadataResponseTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Metadata: translates to the method {@code metadata} of JSON-RPC and back. */
record MetadataApi(TopicRegistry topics) {
    void addTo(KafkaHandlers handlers) {
        handlers.add(MetadataRequest.API, this::metadata);
    }

    private void metadata(MetadataRequest request, KafkaCall<MetadataResponse> call) {
        boolean all = request.topics == null || (call.version() == 0 && request.topics.isEmpty());
        List<String> names = new ArrayList<>();
        Access access = call.client().access();
        List<MetadataResponseTopic> withoutNames = new ArrayList<>();
        if (!all) {
            for (MetadataRequestTopic topic : request.topics) {
                boolean byId = topic.name == null || !topic.topicId.equals(WireReader.ZERO_UUID);
                Optional<String> name = byId ? topics.topicName(topic.topicId) : Optional.of(topic.name);
                if (name.isEmpty()) {
                    withoutNames.add(withoutName(topic.topicId, ErrorCode.UNKNOWN_TOPIC_ID, call));
                } else if (byId && !access.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, name.get())) {
                    withoutNames.add(withoutName(topic.topicId, ErrorCode.TOPIC_AUTHORIZATION_FAILED, call));
                } else {
                    names.add(name.get());
                }
            }
        }
        boolean autoCreate = call.version() < 4 || request.allowAutoTopicCreation;
        call.ask(
                ApiMethod.METADATA,
                new Metadata.Request(all ? Optional.empty() : Optional.of(names), autoCreate),
                result -> answer(request, result, withoutNames, call));
    }

    private static MetadataResponseTopic withoutName(UUID topicId, ErrorCode error, KafkaCall<?> call) {
        MetadataResponseTopic answer = new MetadataResponseTopic();
        answer.name = call.version() >= 12 ? null : "";
        answer.topicId = topicId;
        answer.errorCode = call.code(error);
        return answer;
    }

    private static MetadataResponse answer(
            MetadataRequest request,
            Metadata.Result result,
            List<MetadataResponseTopic> withoutNames,
            KafkaCall<?> call) {
        MetadataResponse answer = new MetadataResponse();
        answer.clusterId = result.clusterId;
        answer.controllerId = result.controllerId;
        answer.brokers = each(result.brokers, MetadataResponseBroker::new, (broker, part) -> {
            part.nodeId = broker.id;
            part.host = broker.host;
            part.port = broker.port;
            part.rack = broker.rack.isEmpty() ? null : broker.rack;
        });
        answer.topics = new ArrayList<>(withoutNames);
        result.topics.forEach(topic -> answer.topics.add(topic(topic, call)));
        if (request.includeClusterAuthorizedOperations) {
            answer.clusterAuthorizedOperations =
                    AuthorizedOperations.ofCluster(call.client().access());
        }
        if (request.includeTopicAuthorizedOperations) {
            Access access = call.client().access();
            answer.topics.stream()
                    .filter(topic -> topic.errorCode == KafkaErrors.NONE)
                    .forEach(topic ->
                            topic.topicAuthorizedOperations = AuthorizedOperations.ofTopic(access, topic.name));
        }
        return answer;
    }

    private static MetadataResponseTopic topic(Metadata.Topic topic, KafkaCall<?> call) {
        MetadataResponseTopic answer = new MetadataResponseTopic();
        answer.name = topic.name;
        answer.topicId = topic.topicId.map(TopicIds::uuid).orElse(WireReader.ZERO_UUID);
        answer.errorCode = call.code(topic.error);
        answer.isInternal = topic.internal;
        answer.partitions = each(topic.partitions, MetadataResponsePartition::new, (partition, part) -> {
            part.partitionIndex = partition.partition;
            part.errorCode = errorCode(partition);
            part.leaderId = partition.leader;
            part.leaderEpoch = partition.leaderEpoch;
            part.replicaNodes = ints(partition.replicas);
            part.isrNodes = ints(partition.isr);
            part.offlineReplicas = ints(partition.offlineReplicas);
        });
        return answer;
    }

    static short errorCode(Metadata.Partition partition) {
        return partition.leader == Metadata.NO_LEADER
                ? KafkaErrors.code(ErrorCode.LEADER_NOT_AVAILABLE)
                : KafkaErrors.NONE;
    }

    static int[] ints(List<Integer> numbers) {
        return numbers.stream().mapToInt(Integer::intValue).toArray();
    }
}
