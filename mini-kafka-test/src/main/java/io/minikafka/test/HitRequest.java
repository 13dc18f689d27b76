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
import java.util.function.BiConsumer;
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
    @SuppressWarnings("unchecked") // the same class
    private void serve(UnaryOperator<Object> onResult, Consumer<ErrorCode> onError) {
        intercept(
                (result, regions) -> exchange.reply((R) onResult.apply(result)),
                failure -> {
                    onError.accept(failure.code());
                    exchange.fail(failure);
                },
                exchange::abandon);
    }

    /** Serves the request, and passes the outcome to one of these in place of the client. {@code onResult} owns the regions. */
    private void intercept(
            BiConsumer<R, List<LogRegion>> onResult, Consumer<BrokerException> onError, Runnable onNone) {
        handler.accept(exchange.answeredTo(new Responder<>() {
            @Override
            public Optional<ErrorCode> result(R result, List<LogRegion> regions) {
                onResult.accept(result, regions);
                return Optional.empty();
            }

            @Override
            public void error(BrokerException failure) {
                onError.accept(failure);
            }

            @Override
            public void none() {
                onNone.run();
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
        serveWithoutAnswer(this::disconnect);
    }

    /** Serves the request twice. The client gets the second answer, as after a retry. */
    void repeat() {
        serveWithoutAnswer(() -> {});
        handler.accept(exchange);
    }

    private void serveWithoutAnswer(Runnable instead) {
        intercept(
                (result, regions) -> {
                    regions.forEach(LogRegion::close);
                    instead.run();
                },
                failure -> instead.run(),
                instead);
    }

    /** Serves the request at once, so that those after it keep their order, and answers later. */
    void delay(Duration delay) {
        Consumer<Runnable> later = answer -> {
            Runnable release = held.hold(exchange.client(), answer);
            exchange.client().channel().eventLoop().schedule(release, delay.toMillis(), TimeUnit.MILLISECONDS);
        };
        intercept(
                (result, regions) -> later.accept(() -> exchange.reply(result, regions)),
                failure -> later.accept(() -> exchange.fail(failure)),
                exchange::abandon);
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
