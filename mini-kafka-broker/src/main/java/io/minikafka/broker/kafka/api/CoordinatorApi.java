package io.minikafka.broker.kafka.api;

import io.minikafka.broker.handler.CoordinatorFinder;
import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.FindCoordinator;
import io.minikafka.common.api.InitProducerId;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Futures;
import io.minikafka.wire.message.FindCoordinatorRequest;
import io.minikafka.wire.message.FindCoordinatorResponse;
import io.minikafka.wire.message.FindCoordinatorResponse.Coordinator;
import io.minikafka.wire.message.InitProducerIdRequest;
import io.minikafka.wire.message.InitProducerIdResponse;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** FindCoordinator and InitProducerId: who serves a group or a transactional id, and which id a producer has. */
record CoordinatorApi(CoordinatorFinder finder) {
    /** From this version on a request names several keys. */
    private static final int SEVERAL_KEYS = 4;

    private static final int GROUP = 0;

    private static final int TRANSACTION = 1;

    /** Kafka's brokers use it to find the coordinator that stores the state of a share partition. */
    private static final int SHARE = 2;

    void addTo(KafkaHandlers handlers) {
        handlers.add(
                FindCoordinatorRequest.API,
                (request, call) -> call.run(call.cost(), () -> findCoordinator(request, call)),
                CoordinatorApi::notFound);
        handlers.add(InitProducerIdRequest.API, CoordinatorApi::initProducerId);
    }

    private void findCoordinator(FindCoordinatorRequest request, KafkaCall<FindCoordinatorResponse> call) {
        if (request.keyType == SHARE) {
            throw new BrokerException(
                    ErrorCode.KAFKA_INVALID_REQUEST,
                    "key type 2 asks for a share coordinator, and there is none: the group coordinator stores the state of"
                            + " share groups; allowed: 0 for groups, 1 for transactions");
        }
        if (request.keyType != GROUP && request.keyType != TRANSACTION) {
            throw new BrokerException(
                    ErrorCode.KAFKA_INVALID_REQUEST,
                    "key type " + request.keyType + "; allowed: 0 for groups, 1 for transactions");
        }
        String keyType = request.keyType == GROUP ? "group" : "transaction";
        if (call.version() < SEVERAL_KEYS) {
            call.replyWith(finder.find(keyType, request.key, call.client()), found -> {
                FindCoordinatorResponse answer = new FindCoordinatorResponse();
                answer.errorMessage = "NONE"; // as Apache Kafka; clients expect this or null
                answer.nodeId = found.brokerId;
                answer.host = found.host;
                answer.port = found.port;
                return answer;
            });
            return;
        }
        List<CompletableFuture<Coordinator>> coordinators = request.coordinatorKeys.stream()
                .map(key -> finder.find(keyType, key, call.client())
                        .handle((found, failure) -> failure == null
                                ? coordinator(key, found)
                                : none(key, call, BrokerException.of(failure))))
                .toList();
        call.replyWith(Futures.results(coordinators), all -> {
            FindCoordinatorResponse answer = new FindCoordinatorResponse();
            answer.coordinators = all;
            return answer;
        });
    }

    private static Coordinator coordinator(String key, FindCoordinator.Result found) {
        Coordinator coordinator = new Coordinator();
        coordinator.key = key;
        coordinator.nodeId = found.brokerId;
        coordinator.host = found.host;
        coordinator.port = found.port;
        return coordinator;
    }

    private static Coordinator none(String key, KafkaCall<?> call, BrokerException failure) {
        Coordinator coordinator = new Coordinator();
        coordinator.key = key;
        call.setError(coordinator, failure);
        coordinator.nodeId = -1;
        coordinator.port = -1;
        return coordinator;
    }

    private static FindCoordinatorResponse notFound(
            FindCoordinatorRequest request, KafkaCall<FindCoordinatorResponse> call, BrokerException failure) {
        FindCoordinatorResponse answer = new FindCoordinatorResponse();
        if (call.version() < SEVERAL_KEYS) {
            call.setError(answer, failure);
            answer.nodeId = -1;
            answer.port = -1;
        } else {
            answer.coordinators = request.coordinatorKeys.stream()
                    .map(key -> none(key, call, failure))
                    .toList();
        }
        return answer;
    }

    private static void initProducerId(InitProducerIdRequest request, KafkaCall<InitProducerIdResponse> call) {
        InitProducerId.Request asked = new InitProducerId.Request(
                Optional.ofNullable(request.transactionalId),
                request.transactionTimeoutMs,
                request.producerId,
                request.producerEpoch);
        call.ask(ApiMethod.INIT_PRODUCER_ID, asked, given -> {
            InitProducerIdResponse answer = new InitProducerIdResponse();
            answer.producerId = given.producerId;
            answer.producerEpoch = (short) given.producerEpoch;
            return answer;
        });
    }
}
