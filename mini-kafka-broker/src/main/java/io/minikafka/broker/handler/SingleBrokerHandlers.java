package io.minikafka.broker.handler;

import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.ElectLeaders;
import io.minikafka.common.api.PartitionOutcomes;
import io.minikafka.common.api.ReassignPartitions;
import io.minikafka.common.api.RemoveBroker;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import java.util.List;
import java.util.Optional;

/** The methods that change a cluster, for a broker without one: it leads everything, and nothing can move. */
public record SingleBrokerHandlers(int brokerId, TopicRegistry topics) implements HandlerSet {
    @Override
    public void addTo(Dispatcher dispatcher) {
        Handler<ElectLeaders.Request, PartitionOutcomes> elect =
                (request, exchange) -> exchange.reply(new PartitionOutcomes(request.partitions.stream()
                        .map(partition -> outcome(exchange, partition, () -> {
                            throw refusal(ErrorCode.ELECTION_NOT_NEEDED, "this broker leads " + partition);
                        }))
                        .toList()));
        Handler<ReassignPartitions.Request, PartitionOutcomes> reassign =
                (request, exchange) -> exchange.reply(new PartitionOutcomes(request.partitions.stream()
                        .map(move -> outcome(exchange, move.partition, () -> checkMove(move)))
                        .toList()));
        Handler<RemoveBroker.Request, RemoveBroker.Result> remove = (request, exchange) -> exchange.fail(refusal(
                request.brokerId == brokerId ? ErrorCode.KAFKA_INVALID_REQUEST : ErrorCode.BROKER_ID_NOT_REGISTERED,
                "broker " + brokerId + " is the only one, and belongs to no cluster"));
        dispatcher
                .with(ApiMethod.ELECT_LEADERS, elect)
                .with(ApiMethod.REASSIGN_PARTITIONS, reassign)
                .with(ApiMethod.REMOVE_BROKER, remove);
    }

    private PartitionOutcomes.Outcome outcome(Exchange<?> exchange, TopicPartition partition, Runnable check) {
        try {
            topics.partition(exchange.client().access().ofCluster(AclOperation.ALTER), AclOperation.ALTER, partition);
            check.run();
            return new PartitionOutcomes.Outcome(partition, Optional.empty());
        } catch (BrokerException e) {
            return new PartitionOutcomes.Outcome(partition, Optional.of(RpcError.of(e)));
        }
    }

    private void checkMove(ReassignPartitions.Partition move) {
        if (move.replicas.isEmpty()) {
            throw refusal(ErrorCode.NO_REASSIGNMENT_IN_PROGRESS, move.partition + " does not move");
        }
        if (!move.replicas.equals(List.of(brokerId))) {
            throw refusal(
                    ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                    "replicas " + move.replicas + " for " + move.partition + "; allowed: [" + brokerId
                            + "], the only broker");
        }
    }

    private static BrokerException refusal(ErrorCode code, String message) {
        return BrokerException.ofElement(code, message);
    }
}
