package io.minikafka.broker.connection;

import io.minikafka.broker.connection.ReadGate.Reason;
import io.minikafka.broker.overload.ClientKey;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.ReadBuffers;
import io.minikafka.common.rpc.ReceiveMemory;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.CompositeByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Backpressure: one connection's account in the {@link MemoryBudget}. It reserves memory for a request until that is served, and counts
 * responses that the client does not read. While there is no memory for more, it pauses the {@link ReadGate}. It stands before the
 * handlers of the protocol.
 *
 * <p>Threads: the channel's event loop; {@link #granted} and {@link #check} are for any thread.
 */
public final class ConnectionMemory extends ChannelInboundHandlerAdapter implements ReceiveMemory {
    /**
     * Bytes that were read before the connection had to wait may exceed the limit for requests, by a quarter for new
     * clients and by half for those that have got a response before.
     */
    private static final int RESERVE_FRACTION = 4;

    /** Requests that need at least this much more memory at once count as long. */
    private static final int MIN_LONG_BYTES = 1 << 20;

    /**
     * If a check runs later than this, the event loop was busy. Then the client may have sent bytes that were not read
     * yet.
     */
    private static final long MAX_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(MemoryPool.WATCH_MS / 4);

    /** At so many checks, a client that has got a response before may have paused: on a busy machine, it may get no processor. */
    private static final int MAX_PAUSES = 2;

    /** A client can keep a slow request in flight while it sends nothing. After 30 s, Kafka's clients have given up anyway. */
    private static final long MAX_EXCUSED_CHECKS = 30_000 / MemoryPool.WATCH_MS;

    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long NOT_SEEN = Long.MIN_VALUE;

    /** Thousands of connections may have a few requests that wait, in a small buffer. */
    public static final int MAX_UNCOUNTED_BYTES = 4 << 10;

    private final Channel channel;
    private final Peer peer;
    private final MemoryBudget budget;
    private final ClientKey address;
    private final ReadBuffers buffers;
    private final ReadGate gate;
    private final AtomicInteger served = new AtomicInteger(); // complete requests that still have their memory
    private volatile long slowUntilNanos; // if one has kept it for long, the same time again
    private long fromShort; // of the request that has begun
    private long fromLong;
    private long unreadResponses; // with those that wait for an earlier one
    private long unreadSinceNanos;
    private long queuedResponses;
    private long queuedRequests; // complete ones that are not served yet
    private long encrypted; // bytes that have to wait
    private MemoryPool.Wait wait; // null unless the request waits for memory
    private long movedAtCheck = NOT_SEEN;
    private long ownMsAtCheck; // by a clock that stands still while the client waits for the broker
    private int excusedChecks; // since it was last fast enough
    private int slowChecks; // one after the other, until the latest one

    /** For a channel that has not read anything yet. */
    public ConnectionMemory(Channel channel, Peer peer, MemoryBudget budget) {
        this.channel = channel;
        this.peer = peer;
        this.budget = budget;
        this.address = ClientKey.of(channel.remoteAddress());
        this.buffers = ReadBuffers.installOn(channel, this);
        this.gate = new ReadGate(channel, peer, buffers);
        this.slowUntilNanos = nanoTime();
    }

    /** See {@link MemoryBudget#maxFetchBytes}. */
    public static int maxFetchBytes(Channel channel) {
        ConnectionMemory memory = channel.pipeline().get(ConnectionMemory.class); // null once it is closed
        return memory == null
                ? Integer.MAX_VALUE
                : memory.budget.maxFetchBytes(channel.pipeline().get(EncryptedOutbox.class) != null);
    }

    /** Whose clients have memory together. */
    public ClientKey address() {
        return address;
    }

    /** The buffers into which the channel reads. */
    public ReadBuffers buffers() {
        return buffers;
    }

    /** Says whether the protocol wants more requests. The {@link ReadGate} may have other reasons not to read. */
    public void read(boolean wanted) {
        gate.setPaused(Reason.PROTOCOL, !wanted);
    }

    ReadGate gate() {
        return gate;
    }

    /**
     * Counts what cannot be decrypted yet.
     *
     * @throws BrokerException if even the reserve for this is used up
     */
    public void keepEncrypted(long bytes) {
        assert loop().inEventLoop();
        long counted = bytes <= MAX_UNCOUNTED_BYTES ? 0 : bytes;
        if (counted > encrypted) {
            takeReserved(counted - encrypted);
        } else if (counted < encrypted) {
            budget.shortRequests().free(this, encrypted - counted);
        }
        boolean isFree = counted == 0 && encrypted > 0;
        encrypted = counted;
        if (isFree) {
            removeIfNothingHeld();
        }
    }

    @Override
    public boolean take(int bytes) {
        assert loop().inEventLoop();
        MemoryPool pool = poolFor(bytes);
        if (bytes > pool.limit()) {
            throw new BrokerException(
                    ErrorCode.MESSAGE_TOO_LARGE,
                    "a request needs " + bytes + " bytes of memory; allowed: " + pool.limit()
                            + " (queued.max.request.bytes)");
        }
        if (!pool.take(this, bytes)) {
            return false;
        }
        took(bytes);
        return true;
    }

    private MemoryPool poolFor(long bytes) {
        return bytes < MIN_LONG_BYTES ? budget.shortRequests() : budget.longRequests();
    }

    private void took(long bytes) {
        if (bytes < MIN_LONG_BYTES) {
            fromShort += bytes;
        } else {
            fromLong += bytes;
        }
        poolFor(bytes).add(this);
    }

    @Override
    public void takeForRead(int bytes) {
        assert loop().inEventLoop();
        takeReserved(bytes);
        fromShort += bytes;
    }

    private void takeReserved(long bytes) {
        MemoryPool pool = budget.shortRequests();
        long reserve = pool.limit() / RESERVE_FRACTION * (isNew() ? 1 : 2);
        requireShort(pool.held() + bytes <= pool.limitFor(this, bytes) + reserve);
        pool.takeAnyway(this, bytes);
        pool.add(this);
    }

    private void requireShort(boolean fits) {
        if (!fits) {
            long limit = budget.shortRequests().limit();
            throw closing("the memory for short requests is used up: " + limit
                    + " bytes, a quarter of queued.max.request.bytes; try again later");
        }
    }

    /** Counts the buffers with requests that were read and are queued. To be called after each. */
    public void keepQueued() {
        keepQueued(buffers.keptBytes());
    }

    /**
     * Counts queued requests of so many bytes. They only get half of the memory, so that others can send requests.
     *
     * @throws BrokerException if that is used up
     */
    public void keepQueued(long bytes) {
        assert loop().inEventLoop();
        if (bytes > Math.max(queuedRequests, MAX_UNCOUNTED_BYTES)) {
            long more = bytes - queuedRequests;
            long half = budget.shortRequests().limit() / 2;
            requireShort(budget.queuedRequests.get() + more <= half);
            takeReserved(more);
            budget.queuedRequests.addAndGet(more);
            queuedRequests = bytes;
        }
    }

    /** No request is queued any more. */
    public void noneQueued() {
        assert loop().inEventLoop();
        buffers.allServed();
        if (queuedRequests > 0) {
            budget.queuedRequests.addAndGet(-queuedRequests);
            budget.shortRequests().free(this, queuedRequests);
            queuedRequests = 0;
            removeIfNothingHeld();
        }
    }

    private void removeIfNothingHeld() {
        if (fromShort + queuedRequests + encrypted == 0) {
            budget.shortRequests().remove(this);
        }
    }

    /** Whether requests may wait although the client has disconnected: not if others need the memory. */
    public boolean outlivesClient() {
        MemoryPool pool = budget.shortRequests();
        return pool.held() - queuedRequests <= pool.limit() / 4;
    }

    @Override
    public void await(int bytes, Runnable taken) {
        stopWaiting();
        MemoryPool pool = poolFor(bytes);
        if (bytes >= MIN_LONG_BYTES) { // it needs no more of the other pool, where others may wait for it
            budget.shortRequests().received(this);
        }
        wait = new MemoryPool.Wait(this, pool, bytes, taken);
        LoopShare.of(channel).beginWait();
        gate.pause(Reason.MEMORY);
        pool.add(wait);
        budget.responses().watch(this); // a client that does not read them may hold the memory
    }

    /** The pool has reserved the bytes for which this connection has waited. */
    void granted(MemoryPool.Wait served) {
        loop().execute(() -> {
            if (served == wait) {
                wait = null;
                LoopShare.of(channel).endWait();
                took(served.bytes);
                try {
                    served.taken.run();
                } finally {
                    gate.setPaused(Reason.MEMORY, wait != null); // the next request may wait already
                }
            } else { // the request has ended meanwhile
                served.pool.free(this, served.bytes);
            }
        });
    }

    @Override
    public ByteBuf complete(ByteBuf message) {
        long shortBytes = fromShort;
        long longBytes = fromLong;
        forgetRequest();
        if (queuedRequests == 0) { // what was read until now is in this message, and would count twice
            buffers.allServed();
        }
        served.incrementAndGet();
        budget.shortRequests().serve(shortBytes);
        budget.longRequests().serve(longBytes);
        long startNanos = nanoTime();
        return new Counted(message, () -> endServing(shortBytes, longBytes, startNanos));
    }

    private void endServing(long shortBytes, long longBytes, long startNanos) {
        long now = nanoTime();
        slowUntilNanos = now - startNanos > SLOW_NANOS ? now + (now - startNanos) : now;
        served.decrementAndGet();
        budget.shortRequests().endServing(this, shortBytes); // both: the next request may wait for either
        budget.longRequests().endServing(this, longBytes);
    }

    @Override
    public void abandon() {
        long shortBytes = fromShort;
        long longBytes = fromLong;
        forgetRequest();
        budget.shortRequests().free(this, shortBytes);
        if (longBytes > 0) {
            budget.longRequests().free(this, longBytes);
        }
    }

    private void forgetRequest() {
        assert loop().inEventLoop();
        if (stopWaiting()) {
            gate.resume(Reason.MEMORY);
        }
        budget.shortRequests().received(this);
        if (fromLong > 0) {
            budget.longRequests().received(this);
            budget.longRequests().remove(this);
        }
        fromShort = 0;
        fromLong = 0;
        removeIfNothingHeld();
        movedAtCheck = NOT_SEEN;
    }

    private boolean stopWaiting() {
        boolean waits = wait != null;
        if (waits) {
            wait.pool.remove(wait);
            wait = null;
            LoopShare.of(channel).endWait();
        }
        return waits;
    }

    /** A message that frees its memory when nobody needs it any more. */
    private static final class Counted extends CompositeByteBuf {
        private final Runnable free;

        Counted(ByteBuf message, Runnable free) {
            super(message.alloc(), message.isDirect(), 1);
            this.free = free;
            addComponent(true, message);
        }

        @Override
        protected void deallocate() {
            super.deallocate();
            free.run();
        }
    }

    /** Netty tells when more bytes wait for the peer than {@link SendBuffers} allows, and when half of them are gone. */
    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        countResponses();
        ctx.fireChannelWritabilityChanged();
    }

    /** Responses of so many bytes wait for an earlier one. */
    public void responsesQueued(long bytes) {
        queuedResponses = bytes <= MAX_UNCOUNTED_BYTES ? 0 : bytes;
        countResponses();
    }

    /** Must be called after each response to a client that does not read its responses. */
    public void countResponses() {
        assert loop().inEventLoop();
        ChannelOutboundBuffer out = channel.unsafe().outboundBuffer();
        long unread = queuedResponses + (out == null || channel.isWritable() ? 0 : out.totalPendingWriteBytes());
        MemoryPool pool = budget.responses();
        long before = unreadResponses;
        unreadResponses = unread;
        if (unread > before) {
            unreadSinceNanos = before == 0 ? nanoTime() : unreadSinceNanos;
            pool.takeForResponses(this, unread - before);
        } else if (unread < before) {
            pool.free(this, before - unread);
        }
        if (unread == 0 && before > 0) {
            pool.remove(this);
            movedAtCheck = NOT_SEEN;
        }
    }

    long unreadResponses() {
        return unreadResponses;
    }

    long unreadSinceNanos() {
        return unreadSinceNanos;
    }

    /** Other brokers call for many clients, and for the replicas of all topics. */
    boolean mayLoseResponses() {
        return !peer.isBroker();
    }

    /** Closes the connection, and frees the memory of its responses at once. */
    void dropResponses() {
        closing("it did not read " + unreadResponses
                + " bytes of answers, and others need the memory (queued.max.request.bytes)");
        SocketState.reset(channel);
        responsesQueued(0);
    }

    /** Whether one of its requests is complete and still has its memory. On any thread. */
    boolean isServed() {
        return served.get() > 0;
    }

    /** Whether its latest request has kept its memory for long, so that others come first. On any thread. */
    boolean isSlow() {
        return slowUntilNanos - nanoTime() > 0;
    }

    private long nanoTime() {
        return loop().ticker().nanoTime();
    }

    /** Whether the peer has not got a response yet. */
    boolean isNew() {
        return !peer.isAnswered();
    }

    EventExecutor loop() {
        return channel.eventLoop();
    }

    /**
     * Other connections wait for memory. Closes this one if its client has disconnected, or is so slow that it would hold its memory
     * for more than {@code patienceMs}. Time in which the broker itself was too busy for the client does not count.
     */
    void check(long nowNanos, long patienceMs) {
        loop().execute(() -> {
            long holding = fromShort + fromLong + queuedRequests + encrypted + unreadResponses;
            if (holding == 0 || !channel.isOpen() || (wait != null && unreadResponses == 0)) {
                movedAtCheck = NOT_SEEN;
                return;
            }
            if (SocketState.hasHungUp(channel)) {
                closing("it has hung up, and others need the memory of its last requests (queued.max.request.bytes)");
                channel.close();
                return;
            }
            countResponses();
            long ownMs = TimeUnit.NANOSECONDS.toMillis(nanoTime() - LoopShare.waitedNanos(channel));
            boolean hasWaited = channel.isWritable() && ownMs - ownMsAtCheck < MemoryPool.WATCH_MS / 2;
            excusedChecks = movedAtCheck == NOT_SEEN ? 0 : excusedChecks;
            if (movedAtCheck != NOT_SEEN && hasWaited && excusedChecks++ < MAX_EXCUSED_CHECKS) {
                return;
            }
            ownMsAtCheck = ownMs;
            long moved = buffers.bytesRead() - unreadResponses;
            long before = movedAtCheck;
            movedAtCheck = moved;
            slowChecks = before == NOT_SEEN ? 0 : slowChecks;
            if (before == NOT_SEEN || System.nanoTime() - nowNanos > MAX_DELAY_NANOS) {
                return;
            }
            boolean isAhead = moved > before && unreadResponses == 0 && buffers.wasFilled(); // of the broker's reads
            boolean isSlow = !isAhead && (moved - before) * patienceMs <= holding * MemoryPool.WATCH_MS;
            slowChecks = isSlow ? slowChecks + 1 : 0;
            excusedChecks = isSlow ? excusedChecks : 0;
            if (slowChecks > (isNew() ? 0 : MAX_PAUSES)) {
                end();
            }
        });
    }

    private void end() {
        if (unreadResponses > 0) {
            dropResponses();
        } else {
            String reason = fromShort + fromLong + encrypted > 0
                    ? "the request came too slowly"
                    : "its requests came faster than they are answered";
            channel.pipeline()
                    .fireExceptionCaught(closing(reason + ", and others need its memory (queued.max.request.bytes)"));
        }
    }

    private BrokerException closing(String reason) {
        budget.closing(channel.remoteAddress(), reason);
        return new BrokerException(ErrorCode.THROTTLING_QUOTA_EXCEEDED, reason);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        countResponses();
        abandon();
        ctx.fireChannelInactive();
    }
}
