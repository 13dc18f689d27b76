package io.minikafka.broker.request;

import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.Linger;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.ServedConnection;
import io.minikafka.broker.security.LoginEvent;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The requests of one connection on their way through the broker, whatever protocol they have. It stops reading while the
 * peer has too many unanswered requests or does not read its answers, sends answers together, and ends the connection
 * when everything is answered.
 *
 * <p>Threads: the channel's event loop; {@link #ended} is for any thread.
 */
public final class RequestFlow<F> extends ChannelInboundHandlerAdapter implements ServedConnection {
    /** Unanswered requests at which the connection is no longer read. */
    private static final int MAX_IN_FLIGHT = 1000;

    /**
     * After so many bytes of requests the answers are sent at once: the peer prepares its next requests while the broker
     * goes on. Otherwise the two would wait for each other alternately. With 32 KiB, each answer to a request of 60 KiB woke
     * the peer: 1.8 million records of 1 KiB a second instead of 2.1.
     */
    private static final int FLUSH_AFTER_BYTES = 128 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(RequestFlow.class);

    private final Channel channel;
    private final Peer peer;
    private final ConnectionMemory memory;
    private final Client client;
    private final FrameService<F> service;
    private final Inbox<F> inbox;
    private final Promise<Void> ended;
    private int inFlight;
    private boolean flushNeeded;
    private long bytesSinceFlush; // of requests
    private boolean servedInSlice; // whether a request was
    private boolean broken;
    private boolean gone;

    /** @param service makes the protocol's part, which answers through this flow */
    public RequestFlow(
            Channel channel,
            Peer peer,
            ConnectionMemory memory,
            Client client,
            Function<RequestFlow<F>, FrameService<F>> service) {
        this.channel = channel;
        this.peer = peer;
        this.memory = memory;
        this.client = client;
        this.service = service.apply(this);
        this.inbox = new Inbox<>(() -> mayServe() && hasTime(), this::serve, this.service::discard);
        this.ended = channel.eventLoop().newPromise();
        client.loopShare().onSlice(this::resume);
        client.inFlight().onResume(this::serveNext);
    }

    @Override
    @SuppressWarnings("unchecked") // the protocol's decoder stands before this handler
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        F frame = (F) message;
        if (client.inFlight().isDraining()) {
            service.discard(frame);
            return;
        }
        beginSlice();
        if (service.needsMuchTime(frame)) {
            client.loopShare().expectMuch();
        }
        inbox.add(frame);
        if (!inbox.isEmpty() && inFlight + inbox.size() > 1) { // it has not waited for answers
            memory.keepQueued();
        }
        updateReading();
    }

    /** Of a client that has gone, only those requests are left that need no answer. */
    private boolean mayServe() {
        return client.inFlight().makeWay() && (gone || mayRead());
    }

    /** While a request is served, the broker reads on, or it would not notice that the client disconnects. */
    private boolean mayRead() {
        return inFlight < MAX_IN_FLIGHT
                && client.inFlight().admitsNext()
                && !client.isLoggingIn()
                && channel.isWritable()
                && service.hasRoom();
    }

    /** Requests that are read together have one time slice. So have those of them that are left for later. */
    private void beginSlice() {
        if (!client.inFlight().isInRead()) {
            client.loopShare().begin();
            client.inFlight().beginRead();
            servedInSlice = false;
        }
    }

    private void endSlice() {
        if (client.inFlight().isInRead()) {
            try {
                client.inFlight().endRead();
                if (flushNeeded) {
                    flush();
                }
            } finally {
                client.loopShare().end();
            }
        }
    }

    /** What had to wait for this time slice is done, and answered together. */
    private void resume() {
        beginSlice();
        try {
            client.loopShare().runWaiting();
            serveNext();
        } finally {
            endSlice();
        }
    }

    /** Whether the time slice has time for one more request. Does not read the clock for a request that came alone. */
    private boolean hasTime() {
        return servedInSlice ? client.loopShare().hasTime() : client.loopShare().mayBegin();
    }

    private void serve(F frame) {
        servedInSlice = true;
        int bytes = service.sizeInBytes(frame);
        inFlight++;
        peer.requested();
        peer.received(bytes);
        client.requested(bytes);
        bytesSinceFlush += bytes;
        service.serve(frame);
    }

    /**
     * Ends one request with an answer.
     *
     * @param answer writes it to the channel, without a flush, and returns its size in bytes
     */
    public void answer(ToLongFunction<Channel> answer) {
        try {
            long bytes = answer.applyAsLong(channel);
            peer.sent(bytes);
            flush();
            if (!channel.isWritable()) {
                memory.countResponses();
            }
        } catch (Throwable t) { // errors too: memory outside the heap runs out with one
            LOG.error("An answer to {} could not be written: {}", channel.remoteAddress(), t.getMessage(), t);
            channel.close(); // or the peer would wait for it for ever
        }
        finished(); // last: it serves the next requests, whose answers must not overtake this one
    }

    /** Whether a request has not ended yet. */
    public boolean hasRequests() {
        return inFlight > 0 || !inbox.isEmpty();
    }

    /** Answers of so many bytes are ready, and wait for an earlier one. */
    public void responsesQueued(long bytes) {
        memory.responsesQueued(bytes);
    }

    /** Ends one request, without an answer if {@link #answer} does not call it. */
    public void finished() {
        client.assertOnLoop();
        inFlight--;
        serveNext();
        closeIfAnswered();
        endIfDone();
    }

    /** Ends one request, and the connection with it, because there is no answer that the client could read. */
    public void close(String reason) {
        peer.closing(reason);
        close();
    }

    /** The same without a line in the log. */
    public void close() {
        channel.flush(); // of earlier answers
        channel.close();
        finished();
    }

    /** The protocol may have room for one more request. */
    public void serveNext() {
        if (client.inFlight().isInRead()) {
            inbox.serve();
        } else if (!inbox.isEmpty() && client.loopShare().mayResume()) {
            beginSlice();
            try {
                inbox.serve();
            } finally {
                endSlice();
            }
        }
        updateReading();
    }

    private void endIfDone() {
        if (!channel.isOpen() && inFlight == 0 && inbox.isEmpty()) {
            ended.trySuccess(null);
        }
    }

    @Override
    public Future<Void> ended() {
        return ended;
    }

    /**
     * Answers to small requests that were read together leave together. Fetches that wait for the records of these requests
     * are woken first: that takes less time than sending.
     */
    private void flush() {
        if (client.inFlight().isInRead() && bytesSinceFlush < FLUSH_AFTER_BYTES) {
            flushNeeded = true;
        } else {
            flushNeeded = false;
            bytesSinceFlush = 0;
            client.inFlight().runAfterRead();
            channel.flush();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        endSlice();
        if (broken) {
            client.loopShare().dropped(memory);
        }
    }

    private void updateReading() {
        if (inbox.isEmpty()) {
            memory.noneQueued();
        }
        // What follows a broken frame is read and dropped: closing a socket with unread bytes resets the connection,
        // and the peer might never see the reason.
        memory.read(
                broken || (inbox.isEmpty() && mayRead() && !client.inFlight().isDraining()));
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        client.inFlight().responsesRead();
        serveNext();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        gone = true;
        boolean mayStay = memory.outlivesClient();
        inbox.retain(frame -> mayStay && service.outlivesSender(frame));
        endSlice();
        client.inFlight().disconnected();
        service.gone();
        serveNext();
        endIfDone();
        ctx.fireChannelInactive();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event == LoginEvent.ENDED) {
            client.loggedOut();
            drain();
        }
        if (!(event instanceof IdleStateEvent)) {
            return;
        }
        if (inFlight == 0) { // a client that waits for an answer is not idle
            peer.closingIdle();
            ctx.close();
        } else if (!channel.config().isAutoRead()) { // the end of the connection may come behind the requests that wait
            client.inFlight().answerWaiting();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof BrokerException failure && channel.isActive()) {
            if (failure.code() == ErrorCode.THROTTLING_QUOTA_EXCEEDED) { // MemoryBudget logs those
                inbox.retain(frame -> false); // to free their memory
            } else {
                peer.closing(failure.getMessage());
            }
            inFlight++; // the broken frame, which ends like a request
            broken = true;
            service.refuse(failure);
            drain(); // the requests before it are still answered
        } else if (channel.isOpen()) { // otherwise an answer came too late, which needs no log line
            if (!(cause instanceof IOException)) { // the client may reset its connection
                peer.closing(cause.toString());
            }
            ctx.close();
        }
    }

    @Override
    public void drain() {
        client.inFlight().drain();
        updateReading();
        channel.flush();
        closeIfAnswered();
    }

    private void closeIfAnswered() {
        if (!client.inFlight().isDraining() || inFlight > 0 || !inbox.isEmpty() || !channel.isActive()) {
            return;
        }
        channel.writeAndFlush(channel.alloc().buffer(0)) // it goes after all that is not written yet
                .addListener(broken ? written -> Linger.close(channel) : ChannelFutureListener.CLOSE);
    }
}
