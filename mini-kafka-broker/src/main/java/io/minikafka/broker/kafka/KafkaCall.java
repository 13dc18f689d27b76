package io.minikafka.broker.kafka;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.health.OncePerMinute;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.RedactedJson;
import io.minikafka.broker.request.RequestLog;
import io.minikafka.broker.request.Responder;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.CurrentLeader;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import io.minikafka.wire.BrokerResponse;
import io.minikafka.wire.MalformedMessageException;
import io.minikafka.wire.WireReader;
import io.minikafka.wire.WithError;
import io.minikafka.wire.message.FetchResponse;
import io.minikafka.wire.message.ProduceRequest;
import io.minikafka.wire.message.ProduceResponse;
import io.minikafka.wire.message.ShareFetchResponse;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One request of Kafka's protocol, as its handler sees it.
 *
 * <p>Threads: the client's event loop. {@link #reply}, {@link #replyWith}, {@link #ask} and {@link #fail} are for any
 * thread, and so is {@link #code} while one thread makes the answer.
 */
public final class KafkaCall<R extends BrokerResponse> implements Responder<R> {
    private static final Logger LOG = LoggerFactory.getLogger(KafkaCall.class);

    /** Requests without records take several times their size in the heap. */
    private static final int MAX_BYTES = 16 << 20;

    private final KafkaConnection connection;
    private final RequestHead head;
    private final AnswerQueue.Turn turn;
    private Function<BrokerException, R> failureAnswer; // null until the request is read
    private Exchange<R> exchange; // null until the request is served
    private ByteBuf written; // the answer, if it was not made on the event loop; otherwise null
    private String clientId = "";
    private Optional<ErrorCode> firstError = Optional.empty();

    /** With {@code acks=0} the client wants no answer. If the request fails, its connection is closed. */
    private boolean silent;

    KafkaCall(KafkaConnection connection, RequestHead head, AnswerQueue.Turn turn) {
        this.connection = connection;
        this.head = head;
        this.turn = turn;
    }

    /** The leader that a failure names, with its address for this client. On any thread. */
    public Optional<CurrentLeader> leaderIn(BrokerException failure) {
        return failure.currentLeader()
                .flatMap(leader -> dispatcher().forwarding().addresses().leader(leader, client()));
    }

    /**
     * Whether {@link #readEarly} has to read the request on another thread. Not a login: it may wait for seconds, and would keep the
     * room for large requests from others.
     */
    static boolean isLarge(KafkaApi api, ByteBuf frame) {
        int bytes = frame.readableBytes();
        return bytes > (api == KafkaApi.FETCH ? Cost.MAX_INLINE_FETCH_BYTES : Cost.MAX_INLINE_REQUEST_BYTES)
                && bytes <= MAX_BYTES
                && api != KafkaApi.PRODUCE
                && api != KafkaApi.SASL_AUTHENTICATE;
    }

    /** Reads a request from {@code frame}, a borrow that is not changed. Returns what gives it, or throws what is wrong with it. */
    static <Q> Supplier<Q> readEarly(ApiHandler<Q, ?> handler, RequestHead head, ByteBuf frame) {
        ByteBuf own = frame.duplicate();
        try {
            new ClientId().read(own);
            head.skipTags(handler.api(), own);
            Q request = read(handler, head, own);
            return () -> request;
        } catch (Throwable t) { // errors too: memory that ran out for one request is there for the next
            BrokerException failure = BrokerException.of(t);
            return () -> {
                throw failure;
            };
        }
    }

    private static <Q> Q read(ApiHandler<Q, ?> handler, RequestHead head, ByteBuf frame) {
        try {
            return handler.reader().read(new WireReader(frame, handler.api().maxElements()), head.version());
        } catch (MalformedMessageException e) {
            throw new BrokerException(ErrorCode.KAFKA_INVALID_REQUEST, e.getMessage(), e);
        }
    }

    /**
     * Reads the request from {@code frame}, a borrow, and has it served.
     *
     * @param early gives the request if it was read before; otherwise null
     */
    <Q> void serve(ApiHandler<Q, R> handler, String sender, ByteBuf frame, Supplier<Q> early, Exchange<R> served) {
        clientId = sender;
        exchange = served;
        if (handler.api() != KafkaApi.PRODUCE && frame.readableBytes() > MAX_BYTES) {
            throw new BrokerException(
                    ErrorCode.KAFKA_INVALID_REQUEST,
                    "a request of " + frame.readableBytes() + " bytes; allowed, but for Produce: " + MAX_BYTES);
        }
        Q request = early == null ? read(handler, head, frame) : early.get();
        if (RequestLog.isOn()) {
            RequestLog.request(client().channel(), head.title() + RedactedJson.of(new MessageJson(request)));
        }
        failureAnswer = failure -> handler.failure().answer(request, this, failure);
        if (request instanceof ProduceRequest produce) { // its records are a part of the frame
            silent = produce.acks == 0;
            served.client().requested(0); // its records take no heap
        } else {
            served.releaseAttachment();
        }
        dispatcher()
                .run(
                        sender,
                        request,
                        served,
                        handler.api().kind,
                        handler.api().throttling,
                        by -> handler.handler().handle(request, by == served ? this : answering(by)));
    }

    /** The same request with another exchange. */
    private KafkaCall<R> answering(Exchange<R> other) {
        KafkaCall<R> call = new KafkaCall<>(connection, head, turn);
        call.clientId = clientId;
        call.exchange = other;
        return call;
    }

    public AnswerQueue.Turn turn() {
        return turn;
    }

    public int version() {
        return head.version();
    }

    public Client client() {
        return exchange.client();
    }

    /** The client id of this request; empty if it has none. */
    public String clientId() {
        return clientId;
    }

    /** The partitions that the client fetches. */
    public FetchSession fetchSession() {
        return connection.fetchSession();
    }

    /** From now on, frames are tokens of a login without a head. */
    public void expectBareTokens() {
        connection.expectBareTokens();
    }

    /** Closes the connection once all answers are sent. */
    public void hangUp() {
        connection.hangUp();
    }

    /** What all requests pass, for its statistics and the audit log. */
    public Dispatcher dispatcher() {
        return connection.dispatcher();
    }

    /** The exchange, for code that serves all protocols. */
    public Exchange<R> exchange() {
        return exchange;
    }

    /**
     * Kafka's number for an error inside the response, or for its substitute if clients do not handle it in this API. The first one is
     * counted as the outcome of the request.
     */
    public short code(ErrorCode error) {
        return codeAsIn(KafkaApi.of(head.apiKey()), error);
    }

    /** The same for a part of the response that clients handle as one of another API, which has the same versions. */
    public short codeAsIn(KafkaApi api, ErrorCode error) {
        ErrorCode sent = exchange.hasScriptedFailure() ? error : forClients(api, error);
        if (firstError.isEmpty()) {
            firstError = Optional.of(sent);
        }
        return KafkaErrors.code(sent);
    }

    private ErrorCode forClients(KafkaApi api, ErrorCode error) {
        Optional<ErrorCode> handled = HandledErrors.forClients(api, version(), error);
        if (handled.isEmpty()) {
            connection
                    .unhandledErrors()
                    .say(unsaid -> LOG.error(
                            "A response has an error that Kafka's clients do not handle there: {} in {} version {}. This is a bug of the broker{}",
                            error,
                            api.spec.name(),
                            version(),
                            OncePerMinute.more(unsaid, "such responses")));
        }
        return handled.orElse(error);
    }

    /** The same for an element of a result, which may have no error. */
    public short code(Optional<RpcError> error) {
        return error.map(failure -> code(failure.code)).orElse(KafkaErrors.NONE);
    }

    /** Sets the code and the message of a response, or of a part of it, and returns {@code part}. */
    public <P extends WithError> P setError(P part, BrokerException failure) {
        part.setError(code(failure.code()), failure.getMessage());
        return part;
    }

    /** Without an error, the message becomes null. */
    public <P extends WithError> P setError(P part, Optional<RpcError> error) {
        part.setError(code(error), error.map(failure -> failure.message).orElse(null));
        return part;
    }

    public void reply(R answer) {
        exchange.reply(answer);
    }

    /** Answers with the result of the future, converted by {@code translation}, or with its failure. */
    public <T> void replyWith(CompletableFuture<T> future, Function<T, R> translation) {
        if (cost().isInline()) {
            exchange.replyWith(future.thenApply(translation));
        } else {
            replyOffloadedWith(future, translation);
        }
    }

    /** As {@link #replyWith}, for a response that may be large: it is made and written where that does not delay others. */
    public <T> void replyOffloadedWith(CompletableFuture<T> future, Function<T, R> translation) {
        dispatcher().offload().replyWith(exchange, future, translation.andThen(this::written));
    }

    /** Takes over the regions, and answers with what {@code conversion} makes of them where that does not delay others. */
    public void replyConverted(
            Cost cost, R answer, List<LogRegion> regions, UnaryOperator<List<LogRegion>> conversion) {
        dispatcher().offload().replyConverted(exchange, cost, answer, regions, conversion);
    }

    public void fail(BrokerException failure) {
        exchange.fail(failure);
    }

    /** Runs {@code work}, which answers the request: inline if its cost is low, or else on a thread where it does not delay others. */
    public void run(Cost cost, Runnable work) {
        dispatcher().offload().run(exchange, cost, work);
    }

    /** The cost of work that takes a microsecond for each element of this request. */
    public Cost cost() {
        return Cost.ofRequest(client().requestBytes());
    }

    /** The request has a regular expression, which may take a millisecond for each of thousands of names. */
    public void expectLongWork() {
        Cost.LONG.announceTo(client().loopShare().readCost());
    }

    /**
     * Lets the handler of a JSON-RPC method serve the request, and answers with its result, converted by {@code
     * translation}.
     */
    public <M extends ApiMessage> void ask(ApiMethod method, ApiRequest<M> request, Function<M, R> translation) {
        dispatcher().handle(method, request, exchange.translated(result -> written(translation.apply(result))));
    }

    /** What another thread answers is often large, so that it writes the answer, too. */
    private R written(R answer) {
        if (!client().channel().eventLoop().inEventLoop()) {
            written = KafkaConnection.write(head, answer);
        }
        return answer;
    }

    @Override
    public Optional<ErrorCode> result(R answer, List<LogRegion> regions) {
        if (answer instanceof ProduceResponse produced) {
            produced.throttleTimeMs = Math.max(produced.throttleTimeMs, client().throttleMs());
        } else if (answer instanceof FetchResponse fetched) {
            fetched.throttleTimeMs = client().throttleMs();
        } else if (head.apiKey() == KafkaApi.SHARE_FETCH.key) { // instanceof would load the class
            ((ShareFetchResponse) answer).throttleTimeMs = client().throttleMs();
        }
        if (RequestLog.isOn() && !silent) {
            RequestLog.response(client().channel(), head.title() + RedactedJson.of(new MessageJson(answer)));
        }
        if (written == null && !silent && regions.isEmpty() && turn.hasToWait()) {
            written = KafkaConnection.write(head, answer); // which takes less memory than its objects
        }
        if (written != null) {
            turn.answer(written.readableBytes(), () -> connection.send(written));
        } else if (!silent) {
            turn.answer(turn.hasToWait() ? bytesInMemory(regions) : 0, () -> connection.send(head, answer, regions));
        } else if (firstError.isEmpty()) {
            turn.answer(connection::sendNothing);
        } else {
            turn.answer(() -> connection.disconnect(head, "a request without an answer failed: " + firstError.get()));
        }
        return firstError;
    }

    private static int bytesInMemory(List<LogRegion> regions) {
        return regions.stream()
                .filter(LogRegion::isInMemory)
                .mapToInt(LogRegion::sizeInBytes)
                .sum();
    }

    @Override
    public void error(BrokerException failure) {
        if (failureAnswer == null) {
            turn.answer(() -> connection.disconnect(head, failure.getMessage()));
        } else {
            result(failureAnswer.apply(failure), List.of());
        }
    }

    @Override
    public void none() {
        turn.answer(connection::sendNothing);
    }
}
