package io.minikafka.broker.feature.schema.api;

import io.minikafka.broker.cluster.forward.Brokers;
import io.minikafka.broker.cluster.forward.JsonResult;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Forwarding.Forwarded;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.SchemaVersion;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/**
 * Has the leader of {@code __schemas} serve one request, and waits for a leader, since the clients of a registry seldom try again.
 * While none is known this broker is asked, which creates the topic.
 *
 * <p>Threads: the client's event loop.
 */
public record SchemaRouting(PartitionLeaders leaders, Brokers brokers, ApiMethod method, JsonObject params)
        implements Forwarded {
    private static final Duration MAX_WAIT = Duration.ofSeconds(5);
    private static final Duration BACKOFF = Duration.ofMillis(100);

    @Override
    public CompletableFuture<JsonResult> ask(Client client, Runnable waits) {
        CompletableFuture<JsonResult> result = new CompletableFuture<>();
        ask(client, System.nanoTime() + MAX_WAIT.toNanos(), result);
        return result;
    }

    private void ask(Client client, long deadlineNanos, CompletableFuture<JsonResult> result) {
        OptionalInt leader = leaders.of(new TopicPartition(TopicNames.SCHEMAS, 0));
        brokers.ask(client, leader.orElse(brokers.self()), method, params)
                .whenComplete((answer, failure) -> client.onLoop(() -> {
                    if (failure == null) {
                        result.complete(new JsonResult(answer));
                    } else if (mayRepeat(BrokerException.of(failure).code(), leader.isPresent())
                            && client.isOpen()
                            && System.nanoTime() - deadlineNanos < 0) {
                        client.later(() -> ask(client, deadlineNanos, result), BACKOFF.toNanos());
                    } else {
                        result.completeExceptionally(BrokerException.of(failure));
                    }
                }));
    }

    /** A leader that fails may have served the request. To delete the latest version again would delete another one. */
    private boolean mayRepeat(ErrorCode code, boolean hadLeader) {
        return switch (code) {
            case COORDINATOR_LOAD_IN_PROGRESS, LEADER_NOT_AVAILABLE -> true;
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, NETWORK_EXCEPTION -> !hadLeader || !deletesLatest();
            default -> false;
        };
    }

    private boolean deletesLatest() {
        return method == ApiMethod.DELETE_SCHEMAS
                && params.has("version")
                && params.int32("version") == SchemaVersion.LATEST;
    }
}
