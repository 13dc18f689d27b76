package io.minikafka.test;

import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.Responder;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import io.minikafka.wire.message.OffsetCommitResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * A request that a fault hits. One of the methods decides what becomes of it. On the client's event loop.
 *
 * @param handler serves the request
 * @param held keeps what is answered later
 */
record HitRequest<R>(Object request, Exchange<R> exchange, Consumer<Exchange<R>> handler, HeldAnswers held) {
    /** Does nothing, and answers the error for each element of the request. */
    @SuppressWarnings("unchecked") // the answer is of the class that belongs to the request
    void fail(KafkaError error) {
        BrokerException failure = new BrokerException(ErrorCode.of(error.code()), "this test wants " + error);
        if (exchange.method().equals("metadata")) {
            failTopics(RpcError.of(failure));
        } else {
            FailedResults.of(request, RpcError.of(failure))
                    .ifPresentOrElse(result -> exchange.reply((R) result), () -> exchange.failAsScripted(failure));
        }
    }

    /** Clients ignore metadata without brokers, so the answer has them, and the error for each topic. */
    private void failTopics(RpcError error) {
        serve(result -> FailedResults.ofTopics(result, error), failure -> {});
    }

    /** Serves a commit, and runs {@code onExpired} before an answer which says that the member is not in its group. */
    void commit(Runnable onExpired) {
        Consumer<ErrorCode> check = code -> {
            if (code == ErrorCode.UNKNOWN_MEMBER_ID) {
                onExpired.run();
            }
        };
        serve(
                result -> {
                    if (result instanceof OffsetCommitResponse response) {
                        response.topics.forEach(
                                topic -> topic.partitions.forEach(each -> check.accept(ErrorCode.of(each.errorCode))));
                    } else if (result instanceof ApiMessage message) {
                        message.firstError().ifPresent(check);
                    }
                    return result;
                },
                check);
    }

    /** Serves a request whose result has no records, and answers what {@code onResult} returns. */
    private void serve(UnaryOperator<Object> onResult, Consumer<ErrorCode> onError) {
        handler.accept(exchange.answeredTo(new Responder<>() {
            @Override
            @SuppressWarnings("unchecked") // the same class
            public Optional<ErrorCode> result(R result, List<LogRegion> regions) {
                exchange.reply((R) onResult.apply(result));
                return Optional.empty();
            }

            @Override
            public void error(BrokerException failure) {
                onError.accept(failure.code());
                exchange.fail(failure);
            }

            @Override
            public void none() {
                exchange.abandon();
            }
        }));
    }

    /** Does nothing, and closes the connection. */
    void disconnect() {
        exchange.client().channel().close();
        exchange.abandon();
    }

    /** Serves the request, and closes the connection in place of the answer. */
    void loseAnswer() {
        handler.accept(exchange.answeredTo(inPlaceOfAnswer(this::disconnect)));
    }

    /** Serves the request twice. The client gets the second answer, as after a retry. */
    void repeat() {
        handler.accept(exchange.answeredTo(inPlaceOfAnswer(() -> {})));
        handler.accept(exchange);
    }

    private Responder<R> inPlaceOfAnswer(Runnable action) {
        return new Responder<>() {
            @Override
            public Optional<ErrorCode> result(R result, List<LogRegion> regions) {
                regions.forEach(LogRegion::close);
                action.run();
                return Optional.empty();
            }

            @Override
            public void error(BrokerException failure) {
                action.run();
            }

            @Override
            public void none() {
                action.run();
            }
        };
    }

    /** Serves the request at once, so that those after it keep their order, and answers later. */
    void delay(Duration delay) {
        handler.accept(exchange.answeredTo(new Responder<>() {
            @Override
            public Optional<ErrorCode> result(R result, List<LogRegion> regions) {
                later(() -> exchange.reply(result, regions));
                return Optional.empty();
            }

            @Override
            public void error(BrokerException failure) {
                later(() -> exchange.fail(failure));
            }

            @Override
            public void none() {
                exchange.abandon();
            }

            private void later(Runnable answer) {
                Runnable held = held().hold(exchange.client(), answer);
                exchange.client().channel().eventLoop().schedule(held, delay.toMillis(), TimeUnit.MILLISECONDS);
            }
        }));
    }

    /** Answers a heartbeat as if nothing had changed, and does not tell the group of it. */
    @SuppressWarnings("unchecked") // the answer is of the class that belongs to the request
    void ignoreHeartbeat() {
        Heartbeats.unchanged(request)
                .ifPresentOrElse(answer -> exchange.reply((R) answer), () -> handler.accept(exchange));
    }

    /** Does nothing, and never answers. */
    void hang() {
        held.hold(exchange.client(), this::disconnect);
    }
}
