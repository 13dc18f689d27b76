package io.minikafka.broker.kafka.api;

import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.request.BrokerAddresses;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.DescribeCluster;
import io.minikafka.common.api.QuorumState;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.message.DescribeQuorumRequest;
import io.minikafka.wire.message.DescribeQuorumResponse;
import java.util.List;

/** DescribeQuorum: who keeps the metadata, and how far each broker has applied them. A single broker is the only voter. */
record QuorumApi(BrokerAddresses addresses) {
    /** Kafka's name for the metadata log, which has one partition. */
    private static final String TOPIC = "__cluster_metadata";

    /** The name that Kafka's tools show beside the address of a voter. */
    private static final String LISTENER = "CONTROLLER";

    private static final int FIRST_WITH_NODES = 2;

    void addTo(KafkaHandlers handlers) {
        handlers.add(DescribeQuorumRequest.API, this::describe);
    }

    private void describe(DescribeQuorumRequest request, KafkaCall<DescribeQuorumResponse> call) {
        call.client().access().requireCluster(AclOperation.DESCRIBE);
        if (!asksForMetadataLog(request)) {
            throw BrokerException.ofElement(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "only " + TOPIC + "-0 has a quorum");
        }
        if (addresses.isCluster()) {
            call.ask(
                    ApiMethod.DESCRIBE_CLUSTER, new DescribeCluster.Request(true), cluster -> ofCluster(cluster, call));
            return;
        }
        int id = addresses.brokerId();
        QuorumState.Replica self = new QuorumState.Replica(id, 0, QuorumState.UNKNOWN, QuorumState.UNKNOWN);
        List<DescribeQuorumResponse.Node> nodes = addresses.all(call.client()).stream()
                .map(broker -> node(id, broker.host, broker.port))
                .toList();
        call.reply(answer(new QuorumState(id, 0, 0, List.of(self), List.of()), nodes, call));
    }

    private static boolean asksForMetadataLog(DescribeQuorumRequest request) {
        return request.topics.size() == 1
                && request.topics.get(0).topicName.equals(TOPIC)
                && request.topics.get(0).partitions.size() == 1
                && request.topics.get(0).partitions.get(0).partitionIndex == 0;
    }

    private static DescribeQuorumResponse ofCluster(DescribeCluster.Result cluster, KafkaCall<?> call) {
        if (cluster.quorum.isEmpty()) {
            return call.setError(
                    new DescribeQuorumResponse(),
                    BrokerException.ofElement(ErrorCode.NOT_LEADER_OR_FOLLOWER, "the cluster has no controller now"));
        }
        List<DescribeQuorumResponse.Node> nodes = cluster.brokers.stream()
                .filter(broker -> cluster.voters.contains(broker.id))
                .map(broker -> node(broker.id, broker.host, broker.port))
                .toList();
        return answer(cluster.quorum.get(), nodes, call);
    }

    private static DescribeQuorumResponse answer(
            QuorumState quorum, List<DescribeQuorumResponse.Node> nodes, KafkaCall<?> call) {
        DescribeQuorumResponse.PartitionData partition = new DescribeQuorumResponse.PartitionData();
        partition.leaderId = quorum.leaderId;
        partition.leaderEpoch = (int) quorum.leaderEpoch;
        partition.highWatermark = quorum.highWatermark;
        partition.currentVoters = quorum.voters.stream().map(QuorumApi::replica).toList();
        partition.observers = quorum.observers.stream().map(QuorumApi::replica).toList();
        DescribeQuorumResponse.TopicData topic = new DescribeQuorumResponse.TopicData();
        topic.topicName = TOPIC;
        topic.partitions = List.of(partition);
        DescribeQuorumResponse answer = new DescribeQuorumResponse();
        answer.topics = List.of(topic);
        answer.nodes = call.version() >= FIRST_WITH_NODES ? nodes : List.of();
        return answer;
    }

    private static DescribeQuorumResponse.ReplicaState replica(QuorumState.Replica replica) {
        DescribeQuorumResponse.ReplicaState state = new DescribeQuorumResponse.ReplicaState();
        state.replicaId = replica.id;
        state.logEndOffset = replica.logEndOffset;
        state.lastFetchTimestamp = replica.lastFetchMs;
        state.lastCaughtUpTimestamp = replica.lastCaughtUpMs;
        return state;
    }

    private static DescribeQuorumResponse.Node node(int id, String host, int port) {
        DescribeQuorumResponse.Listener listener = new DescribeQuorumResponse.Listener();
        listener.name = LISTENER;
        listener.host = host;
        listener.port = port;
        DescribeQuorumResponse.Node node = new DescribeQuorumResponse.Node();
        node.nodeId = id;
        node.listeners = List.of(listener);
        return node;
    }
}
