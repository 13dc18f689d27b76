package io.minikafka.broker.kafka;

import io.minikafka.broker.connection.ClientName;
import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.connection.ListenerScope;
import io.minikafka.broker.health.OncePerMinute;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.request.AnswerWriter;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.ClientLogin;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.FrameService;
import io.minikafka.broker.request.RequestFlow;
import io.minikafka.broker.request.RequestKind;
import io.minikafka.broker.request.RequestLog;
import io.minikafka.broker.request.WhenServed;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.BrokerResponse;
import io.minikafka.wire.WireWriter;
import io.minikafka.wire.message.ApiVersionsResponse;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kafka's protocol on one connection. Requests are served as they come, also while answers to earlier ones wait; the
 * answers leave in the order of the requests. On the event loop.
 */
public final class KafkaConnection implements FrameService<ByteBuf> {
    private static final Logger LOG = LoggerFactory.getLogger(KafkaConnection.class);

    private static final ByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);

    /** The answer to a listing can need as much of the heap as a request of this size. */
    private static final int LISTING_BYTES = 64 << 10;

    private final Channel channel;
    private final Client client;
    private final KafkaHandlers handlers;
    private final RequestFlow<ByteBuf> flow;
    private final AnswerQueue answers;
    private final ClientId clientId = new ClientId();
    private final FetchSession fetchSession;
    private final KafkaFrames frames;
    private boolean bareTokens; // whether frames are tokens of a login without a head

    public KafkaConnection(
            Channel channel,
            Client client,
            KafkaHandlers handlers,
            SessionBudget sessions,
            KafkaFrames frames,
            RequestFlow<ByteBuf> flow) {
        this.channel = channel;
        this.client = client;
        this.handlers = handlers;
        this.fetchSession = new FetchSession(sessions);
        this.frames = frames;
        this.flow = flow;
        this.answers = new AnswerQueue(bytes -> flow.responsesQueued(bytes));
    }

    /** The next frames are tokens of a login without a head, as clients send them after SaslHandshake in version 0. */
    void expectBareTokens() {
        bareTokens = true;
        frames.limit(1, ClientLogin.MAX_FRAME_BYTES);
    }

    Dispatcher dispatcher() {
        return handlers.dispatcher();
    }

    OncePerMinute unhandledErrors() {
        return handlers.unhandledErrors();
    }

    FetchSession fetchSession() {
        return fetchSession;
    }

    @Override
    public int sizeInBytes(ByteBuf frame) {
        return Integer.BYTES + frame.readableBytes();
    }

    /** Records take less time than lists of as many bytes, and a short request can ask for the metadata of all topics. */
    @Override
    public boolean needsMuchTime(ByteBuf frame) {
        return frame.readableBytes() > Cost.MAX_LIGHT_REQUEST_BYTES
                ? !isFor(KafkaApi.PRODUCE, frame)
                : isFor(KafkaApi.METADATA, frame);
    }

    @Override
    public boolean outlivesSender(ByteBuf frame) {
        KafkaApi api = frame.readableBytes() > KafkaFrames.MIN_LENGTH
                ? KafkaApi.of(frame.getShort(frame.readerIndex()))
                : null;
        return api != null && api.whenServed == WhenServed.AFTER_DISCONNECT;
    }

    private static boolean isFor(KafkaApi api, ByteBuf frame) {
        return frame.readableBytes() > KafkaFrames.MIN_LENGTH && frame.getShort(frame.readerIndex()) == api.key;
    }

    @Override
    public void discard(ByteBuf frame) {
        frame.release();
    }

    @Override
    public boolean hasRoom() {
        return answers.hasRoom();
    }

    @Override
    public void serve(ByteBuf frame) {
        if (!answers.isEmpty()) {
            client.inFlight().answerWaiting(); // the answer to this request has to wait for theirs
        }
        AnswerQueue.Turn turn = answers.next();
        if (bareTokens) {
            checkToken(frame, turn);
            return;
        }
        if (frame.readableBytes() < KafkaFrames.MIN_LENGTH) { // it came while it could still be a token
            frame.release();
            turn.answer(flow::close);
            return;
        }
        RequestHead head = RequestHead.read(frame);
        KafkaApi api = KafkaApi.of(head.apiKey());
        if (api != null && api.dependsOn == KafkaApi.DependsOn.MEMBERS) {
            turn.waitsForMembers();
        }
        if (client.mustLogIn() && (api == null || api.whenServed != WhenServed.BEFORE_LOGIN)) {
            clientId.readIfThere(frame);
            frame.release();
            logRefusal(head, "closes the connection");
            turn.answer(this::refuseStranger);
            return;
        }
        if (isLoginOverdue() && (api == null || api.whenServed != WhenServed.BEFORE_LOGIN)) {
            frame.release();
            turn.answer(() -> disconnect(head, "the client has not logged in again within connections.max.reauth.ms"));
            return;
        }
        boolean isWithheld = api != null && !api.isOfferedIn(client.scope());
        if (api != null && !isWithheld && api.serves(head.version())) {
            if (KafkaCall.isLarge(api, frame)) {
                serveLarge(handlers.of(api), head, turn, frame);
            } else {
                serve(handlers.of(api), head, turn, frame, null);
            }
            return;
        }
        clientId.readIfThere(frame);
        nameClient();
        frame.release();
        dispatcher().requests().unreadable().refused(ErrorCode.UNSUPPORTED_VERSION);
        if (api == KafkaApi.API_VERSIONS) { // version 0 of the answer is the one that every client can read
            logRefusal(head, "UNSUPPORTED_VERSION");
            RequestHead oldest = new RequestHead(head.apiKey(), 0, head.correlationId());
            ApiVersionsResponse offer = ApiVersionsApi.offer(ErrorCode.UNSUPPORTED_VERSION, client.scope());
            turn.answer(() -> send(oldest, offer, List.of()));
        } else if (isWithheld) {
            turn.answer(() -> disconnect(head, ListenerScope.refusal("it")));
        } else {
            turn.answer(() -> disconnect(head, "the broker does not offer this API in this version"));
        }
    }

    /** As in Kafka, no timer closes the connection: clients only log in again when they have a request to send. */
    private boolean isLoginOverdue() {
        return client.mayLogIn() && client.login().isOverdue();
    }

    /** Has another thread read the request. */
    private <Q, R extends BrokerResponse> void serveLarge(
            ApiHandler<Q, R> handler, RequestHead head, AnswerQueue.Turn turn, ByteBuf frame) {
        int leastBytes = handler.api().kind == RequestKind.LISTING ? LISTING_BYTES : 0;
        int bytes = Math.max(frame.readableBytes(), leastBytes);
        dispatcher().offload().read(client, bytes, handler.api().maxElements(), () -> {
            if (!client.isOpen() && !outlivesSender(frame)) {
                return () -> {
                    frame.release();
                    turn.answer(this::sendNothing);
                };
            }
            Supplier<Q> request = KafkaCall.readEarly(handler, head, frame);
            return () -> {
                if (client.mustLogIn() && handler.api().whenServed != WhenServed.BEFORE_LOGIN) { // its login has ended
                    frame.release();
                    turn.answer(flow::close);
                } else {
                    serve(handler, head, turn, frame, request);
                }
            };
        });
    }

    /** @param early gives the request if it was read before; otherwise null */
    private <Q, R extends BrokerResponse> void serve(
            ApiHandler<Q, R> handler, RequestHead head, AnswerQueue.Turn turn, ByteBuf frame, Supplier<Q> early) {
        KafkaCall<R> call = new KafkaCall<>(this, head, turn);
        dispatcher().serve(client, handlers.stats(handler.api()), frame, call, exchange -> {
            clientId.read(frame);
            nameClient();
            head.skipTags(handler.api(), frame);
            call.serve(handler, clientId.toString(), frame, early, exchange);
        });
    }

    /** By its client id, unless it has said which software it is, as newer clients do. */
    private void nameClient() {
        if (client.name().isEmpty() && !clientId.isEmpty()) {
            client.named(ClientName.ofId(clientId.toString()));
        }
    }

    /** Closes the connection, because there is no answer that says why. */
    private void refuseStranger() {
        handlers.strangers()
                .say(unsaid -> LOG.warn(
                        "Closing the connection of {}, client id \"{}\", which does not log in; set"
                                + " security.protocol=SASL_SSL and sasl.jaas.config in the client{}",
                        channel.remoteAddress(),
                        ClientName.shown(clientId.toString()),
                        OncePerMinute.more(unsaid, "such connections")));
        flow.close();
    }

    private void checkToken(ByteBuf frame, AnswerQueue.Turn turn) {
        byte[] token = ByteBufUtil.getBytes(frame);
        frame.release();
        client.login()
                .next(token)
                .whenComplete((answer, failure) -> turn.answer(() -> {
                    if (failure != null) { // there is no answer that says so
                        flow.close();
                        return;
                    }
                    bareTokens = answer.login().isEmpty();
                    flow.answer(to -> {
                        ByteBuf out = to.alloc().buffer(Integer.BYTES + answer.token().length);
                        out.writeInt(answer.token().length).writeBytes(answer.token());
                        int bytes = out.readableBytes();
                        to.write(out, to.voidPromise());
                        return bytes;
                    });
                }));
    }

    /** Closes the connection once all answers are sent. */
    void hangUp() {
        flow.drain();
    }

    /** Answers one request. Takes over the regions. */
    void send(RequestHead head, BrokerResponse answer, List<LogRegion> regions) {
        flow.answer(to -> AnswerWriter.write(
                to, regions, (allocator, recordBytes) -> write(allocator, recordBytes, head, answer)));
    }

    /** Writes an answer without records, on any thread. If it is not sent, nobody has to release it. */
    static ByteBuf write(RequestHead head, BrokerResponse answer) {
        return write(HEAP, 0, head, answer).bytes();
    }

    /** Answers one request with what was written before. */
    void send(ByteBuf written) {
        flow.answer(to ->
                AnswerWriter.write(to, List.of(), (allocator, recordBytes) -> AnswerWriter.Frame.before(written)));
    }

    private static AnswerWriter.Frame write(
            ByteBufAllocator allocator, long recordBytes, RequestHead head, BrokerResponse answer) {
        ByteBuf out = allocator.buffer(256);
        try {
            out.writeInt(0).writeInt(head.correlationId());
            if (KafkaApi.of(head.apiKey()).hasTagsInAnswerHead(head.version())) {
                out.writeByte(0);
            }
            WireWriter wire = new WireWriter(out);
            answer.write(wire, head.version());
            out.setInt(0, Math.toIntExact(out.readableBytes() - Integer.BYTES + recordBytes));
            List<WireWriter.Cut> cuts = wire.cuts();
            return new AnswerWriter.Frame(out, region -> cuts.get(region).position());
        } catch (Throwable t) {
            out.release();
            throw t;
        }
    }

    /** Ends one request that has no answer. */
    void sendNothing() {
        flow.finished();
    }

    /** Closes the connection, because there is no answer that the client could read. Ends the request. */
    void disconnect(RequestHead head, String reason) {
        logRefusal(head, "closes the connection");
        KafkaApi api = KafkaApi.of(head.apiKey());
        flow.close("API " + (api == null ? head.apiKey() : api.spec.name()) + " in version " + head.version() + ": "
                + reason);
    }

    private void logRefusal(RequestHead head, String outcome) {
        if (RequestLog.isOn()) {
            RequestLog.response(channel, head.title() + outcome);
        }
    }

    /** There is no answer that the client could read: it only sees that the connection is closed. */
    @Override
    public void refuse(BrokerException failure) {
        flow.finished();
    }

    @Override
    public void gone() {
        fetchSession.close();
        answers.end();
    }
}
