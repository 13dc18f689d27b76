package io.minikafka.broker.handler;

import io.minikafka.broker.coordinator.CoordinatorRuntime;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.request.BrokerAddresses;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.Handler;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.FindCoordinator;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * {@code findCoordinator}: the leader of the partition that keeps what is known of the group or the transactional id.
 *
 * @param transactionState creates {@code __transaction_state} for the first transactional id, unless it exists
 */
public record CoordinatorFinder(
        PartitionLeaders leaders, BrokerAddresses addresses, Supplier<CompletableFuture<Void>> transactionState)
        implements Handler<FindCoordinator.Request, FindCoordinator.Result> {
    @Override
    public void handle(FindCoordinator.Request request, Exchange<FindCoordinator.Result> exchange) {
        exchange.replyWith(find(request.keyType, request.key, exchange.client()));
    }

    /** Fails with COORDINATOR_NOT_AVAILABLE while no broker can be the coordinator. */
    public CompletableFuture<FindCoordinator.Result> find(String keyType, String key, Client client) {
        boolean isGroup = keyType.equals("group");
        if (!isGroup && !keyType.equals("transaction")) {
            return refused(
                    ErrorCode.INVALID_PARAMS,
                    "params.keyType is \"" + keyType + "\"; allowed: \"group\" or \"transaction\"");
        }
        if (isGroup && key.isBlank() && !key.isEmpty()) {
            return refused(ErrorCode.INVALID_GROUP_ID, "group id \"" + key + "\"; allowed: text that is not all blank");
        }
        ResourceType type = isGroup ? ResourceType.GROUP : ResourceType.TRANSACTIONAL_ID;
        if (!client.access().allows(AclOperation.DESCRIBE, type, key)) {
            return CompletableFuture.failedFuture(client.access().refusal(AclOperation.DESCRIBE, type, key));
        }
        if (!leaders.isCluster()) {
            return result(OptionalInt.of(leaders.brokerId()), key, client);
        }
        if (isGroup) {
            return result(CoordinatorRuntime.coordinatorOf(leaders, TopicNames.CONSUMER_OFFSETS, key), key, client);
        }
        CompletableFuture<Void> topic = leaders.partitionCount(TopicNames.TRANSACTION_STATE) > 0
                ? CompletableFuture.completedFuture(null)
                : transactionState.get();
        return topic.handle((created, failure) ->
                        CoordinatorRuntime.coordinatorOf(leaders, TopicNames.TRANSACTION_STATE, key))
                .thenCompose(leader -> result(leader, key, client));
    }

    private CompletableFuture<FindCoordinator.Result> result(OptionalInt leader, String key, Client client) {
        Optional<Metadata.Broker> broker =
                leader.isPresent() ? addresses.of(leader.getAsInt(), client) : Optional.empty();
        return broker.map(found ->
                        CompletableFuture.completedFuture(new FindCoordinator.Result(found.id, found.host, found.port)))
                .orElseGet(() ->
                        refused(ErrorCode.COORDINATOR_NOT_AVAILABLE, "no broker coordinates \"" + key + "\" now"));
    }

    private static CompletableFuture<FindCoordinator.Result> refused(ErrorCode code, String message) {
        return CompletableFuture.failedFuture(new BrokerException(code, message));
    }
}
