package io.minikafka.broker.http;

import io.minikafka.broker.connection.ClientName;
import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.Linger;
import io.minikafka.broker.connection.ListenerScope;
import io.minikafka.broker.connection.LoopShare;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.ServedConnection;
import io.minikafka.broker.overload.Busy;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.ClientLogin;
import io.minikafka.broker.request.RequestLog;
import io.minikafka.broker.security.SaslConfig;
import io.minikafka.common.error.BrokerException;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP connection of one client. It processes one request at a time. Pipelined requests wait in the inbox, and the socket is
 * not read while the inbox has any, so it holds at most the result of one read.
 *
 * <p>Threads: the channel's event loop owns everything. {@link #onLoop} and {@link #ended} may be called from any thread.
 */
final class HttpConnection extends ChannelInboundHandlerAdapter implements ServedConnection {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

    private final Channel channel;
    private final Peer peer;
    private final ConnectionMemory memory;
    private final Router router;
    private final HttpConfig config;
    private final HttpResponses responses;
    private final RequestDeadline deadline;
    private final LoopShare loopShare;
    private final Promise<Void> ended;
    private final HttpBytes bytes = new HttpBytes(this::read);
    private final HttpInbox inbox;
    private HttpCall current; // null between requests
    private boolean draining;
    private boolean closing;

    HttpConnection(
            Channel channel,
            Peer peer,
            ConnectionMemory memory,
            Router router,
            HttpConfig config,
            InstantSource clock) {
        this.channel = channel;
        this.peer = peer;
        this.memory = memory;
        this.router = router;
        this.config = config;
        this.responses = new HttpResponses(channel, clock);
        this.deadline = new RequestDeadline(config.requestTimeout(), this::refuseSlow);
        this.ended = channel.eventLoop().newPromise();
        this.loopShare = LoopShare.of(channel);
        this.inbox = new HttpInbox(bytes, loopShare, memory, this::mayTake, part -> {
            take(part);
            return current != null && !current.isReceived();
        });
        loopShare.onSlice(() -> {
            loopShare.runWaiting();
            takeNext();
        });
    }

    /** Whether another broker sends the requests, which are those of its clients. */
    boolean isFromBroker() {
        return peer.initialAccess().isBroker();
    }

    SaslConfig sasl() {
        return peer.listener().logins().sasl();
    }

    /** Represents the client of one request. */
    Client newClient() {
        return Client.ofRequest(channel, peer, loopShare);
    }

    RequestDeadline deadline() {
        return deadline;
    }

    /** The handler before the codec. */
    HttpBytes bytes() {
        return bytes;
    }

    Channel channel() {
        return channel;
    }

    boolean isDraining() {
        return draining;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (closing) {
            ReferenceCountUtil.release(message);
            return;
        }
        inbox.add((HttpObject) message);
        read();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        if (closing) {
            loopShare.dropped(memory);
        }
    }

    private void read() {
        if (closing) {
            inbox.clear();
        } else {
            takeNext();
            inbox.countWaiting();
        }
    }

    /** Responses to requests that came together leave together. */
    private void takeNext() {
        if (inbox.take()) {
            channel.flush();
            updateReading();
        }
    }

    private boolean mayTake() {
        if (!channel.isWritable()) {
            channel.flush(); // many responses are waiting for that
        }
        return !closing
                && (current == null ? channel.isWritable() && !draining : !current.isReceived() && !current.logsIn());
    }

    private void updateReading() {
        // Also read while a request is processed, or nobody would notice that the client has disconnected.
        memory.read(closing || (inbox.isEmpty() && !draining));
    }

    private void take(HttpObject part) {
        if (part.decoderResult().isFailure()) {
            refuseIncomplete(BrokenRequest.refusal(part.decoderResult().cause(), config));
            return;
        }
        try {
            if (part instanceof HttpRequest head) {
                begin(head);
            }
            if (part instanceof HttpContent content && current != null) {
                addToBody(content);
            }
        } catch (HttpRefusal e) {
            refuse(e);
        } catch (BrokerException e) { // caught here, because in a later turn nobody else would
            refuse(withoutMemory(e));
        }
        if (part instanceof LastHttpContent && current != null && !closing) {
            serve();
        }
    }

    Optional<HttpApi> apiOf(HttpCall call) {
        return router.apiOf(call);
    }

    private void begin(HttpRequest head) {
        deadline.begun();
        current = new HttpCall(this, head);
        if (RequestLog.isOn()) {
            RequestLog.request(channel, current.title());
        }
        peer.requested();
        current.header(HttpHeaderNames.USER_AGENT).ifPresent(agent -> peer.named(ClientName.ofId(agent)));
        if (peer.scope() != ListenerScope.ALL && !isForMonitoring(current)) {
            throw new HttpRefusal(
                    HttpResponseStatus.FORBIDDEN, ListenerScope.refusal(HttpRefusal.shortened(current.path())));
        }
        current.routeTo(router.route(current));
        current.route().route().handler().check(current);
        long announced = HttpUtil.getContentLength(head, -1L);
        if (announced > maxBodyBytes()) {
            throw BrokenRequest.tooLarge("is " + announced, maxBodyBytes());
        }
        if (current.route().route().needsLogin() && logsIn(current)) {
            logIn(current, router.logins().orElseThrow());
        } else {
            askForBody(current);
        }
    }

    private static boolean isForMonitoring(HttpCall call) {
        return List.of("/health/live", "/health/ready", "/health/in-sync", "/health/can-stop", "/metrics")
                .contains(call.path());
    }

    /** With a certificate, a client can send requests of others, as a proxy does: then their permissions count. */
    private boolean logsIn(HttpCall call) {
        return router.logins()
                .filter(logins -> peer.mustLogIn() || isFromBroker() || (peer.mayLogIn() && logins.isNamedIn(call)))
                .isPresent();
    }

    /** Finds out who sends the call. Its body waits until then, so that strangers get no memory. */
    private void logIn(HttpCall call, HttpLogins logins) {
        CompletableFuture<Sender> sender = logins.senderOf(call);
        call.beginLogin();
        sender.whenComplete((proved, failure) -> onLoop(() -> {
            if (call != current || closing) {
                return; // the client has gone, or was too slow
            }
            if (failure == null) {
                call.endLogin(proved);
                peer.loggedIn(proved.access());
                askForBody(call);
                takeNext();
            } else {
                refuse(HttpLogins.refusal(call, BrokerException.of(failure)));
            }
        }));
    }

    private void askForBody(HttpCall call) {
        if (HttpUtil.is100ContinueExpected(call.head())) {
            responses.goOn();
        }
    }

    private void addToBody(HttpContent content) {
        int already = current.body().readableBytes();
        if (already + content.content().readableBytes() > maxBodyBytes()) {
            throw BrokenRequest.tooLarge("has more than " + maxBodyBytes(), maxBodyBytes());
        }
        if (content.content().isReadable()) {
            current.addToBody(content.content(), maxBodyBytes(), memory);
        }
    }

    /** Strangers get little memory. */
    private int maxBodyBytes() {
        boolean isForStrangers = peer.mustLogIn() && !current.route().route().needsLogin();
        return isForStrangers ? Math.min(ClientLogin.MAX_FRAME_BYTES, config.maxBodyBytes()) : config.maxBodyBytes();
    }

    private void serve() {
        HttpCall call = current;
        call.received();
        deadline.met();
        try {
            call.route().route().handler().handle(call);
        } catch (HttpRefusal e) {
            answer(call, e.answer(call));
        } catch (Throwable t) { // errors too: after an OutOfMemoryError the next request may succeed
            LOG.error("{} failed", call, t);
            answer(call, HttpRefusal.internal(t).answer(call));
        }
    }

    /** The call that a refusal answers. */
    private HttpCall refusedCall() {
        if (current == null) { // not even its first line could be parsed
            current = HttpCall.unreadable(this);
        }
        return current;
    }

    private void refuse(HttpRefusal refusal) {
        if (!refusedCall().hasBodyAhead()) {
            current.received();
            deadline.met();
        }
        answer(current, refusal.answer(current));
    }

    private static HttpRefusal withoutMemory(BrokerException e) {
        return new HttpRefusal(HttpResponseStatus.SERVICE_UNAVAILABLE, e.getMessage());
    }

    private void refuseIncomplete(HttpRefusal refusal) {
        HttpCall call = refusedCall();
        answer(call, refusal.answer(call));
    }

    private void refuseSlow() {
        if (!closing) {
            refuseIncomplete(BrokenRequest.tooSlow(config));
        }
    }

    /** Takes ownership of the body. Sends nothing if the call is answered already or the client has disconnected. */
    void answer(HttpCall call, HttpAnswer answer) {
        if (call != current || !channel.isActive()) {
            answer.body().release();
            finish(call, false);
            return;
        }
        boolean keepAlive = keepsAlive(call);
        responses.write(call, answer, keepAlive);
        finish(call, keepAlive);
    }

    /** A connection can only be reused if the whole request was read. */
    private boolean keepsAlive(HttpCall call) {
        return call.isReceived() && !draining && HttpUtil.isKeepAlive(call.head());
    }

    /** See {@link HttpCall#begin}. */
    void begin(HttpCall call, HttpAnswer head) {
        responses.begin(call, head, !call.isHttp10() && keepsAlive(call));
    }

    void writeBody(ByteBuf part) {
        responses.write(part);
    }

    void end(HttpCall call) {
        boolean there = call == current && channel.isActive();
        if (there) {
            responses.end();
        }
        finish(call, there && !call.isHttp10() && keepsAlive(call));
    }

    private void finish(HttpCall call, boolean keepAlive) {
        if (call != current) {
            return;
        }
        boolean received = call.isReceived();
        current = null;
        call.release();
        if (!channel.isActive()) {
            ended.trySuccess(null);
        } else if (keepAlive) {
            deadline.next();
            takeNext();
        } else {
            closeAfterAnswer(received);
        }
    }

    /** Closing a socket with unread bytes resets the connection, and the client may never see the response. */
    private void closeAfterAnswer(boolean received) {
        closing = true;
        inbox.clear();
        updateReading();
        channel.writeAndFlush(channel.alloc().buffer(0))
                .addListener(received ? ChannelFutureListener.CLOSE : written -> Linger.close(channel));
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (channel.isWritable()) {
            if (current != null) {
                current.ongoing().ifPresent(Ongoing::writable);
            }
            takeNext();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        inbox.clear();
        HttpCall call = current;
        if (call == null) {
            ended.trySuccess(null);
        } else if (!call.isReceived()) {
            finish(call, false);
        } else {
            call.ongoing().ifPresent(Ongoing::gone);
        }
        ctx.fireChannelInactive();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof IdleStateEvent && !(isServing() && channel.isWritable())) {
            peer.closingIdle();
            ctx.close();
        }
    }

    /** Whether a complete request waits for its response. */
    private boolean isServing() {
        return current != null && current.isReceived();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable thrown) {
        if (thrown instanceof BrokerException noMemory && !isServing()) {
            refuse(withoutMemory(noMemory));
            return;
        }
        if (!(thrown instanceof IOException)) { // the client may reset its connection
            peer.closing(thrown.toString());
        }
        closing = true; // drops what comes with the same read
        ctx.close();
    }

    void onLoop(Runnable task) {
        onLoop(0, task);
    }

    /** The same for a task that sends so many bytes. Thousands of clients may get the same long answer together. */
    void onLoop(int bytes, Runnable task) {
        if (channel.eventLoop().inEventLoop()) {
            task.run();
            return;
        }
        if (!Busy.offer(channel.eventLoop(), () -> loopShare.run(bytes, task))) {
            LOG.debug("The network has ended before an answer to {}", channel.remoteAddress());
        }
    }

    @Override
    public void drain() {
        draining = true;
        if (closing) {
            return;
        }
        if (!isServing()) {
            closeAfterAnswer(true); // the previous response may not be sent yet
            return;
        }
        updateReading();
        current.ongoing().ifPresent(Ongoing::drain);
    }

    @Override
    public Future<Void> ended() {
        return ended;
    }
}
