package io.minikafka.broker.network;

import io.minikafka.broker.connection.ProtocolService;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.AbstractEventExecutorGroup;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The event loops, of which a new connection gets one that does not wait for a hanging disk. If there is none, or the broker refuses
 * clients, it gets a spare loop. That serves only HTTP and never appends, so health probes and metrics keep answering.
 *
 * <p>Threads: the accepting one registers connections; any may call the rest.
 */
public final class UnblockedLoops extends AbstractEventExecutorGroup implements EventLoopGroup {
    /** Of a connection that is for the spare loop. */
    static final AttributeKey<Boolean> SPARE = AttributeKey.valueOf(UnblockedLoops.class, "spare");

    private final EventLoopGroup loops;
    private final FileSystem files;
    private final Supplier<EventLoopGroup> newSpare;
    private volatile EventLoopGroup spare; // null until it is needed; written by the accepting thread

    public UnblockedLoops(EventLoopGroup loops, FileSystem files, Supplier<EventLoopGroup> newSpare) {
        this.loops = loops;
        this.files = files;
        this.newSpare = newSpare;
    }

    public static boolean isOnSpareLoop(Channel channel) {
        return channel.hasAttr(SPARE);
    }

    /** The same protocol, but its connections on the spare loop are closed, so that their clients try another broker. */
    public static ProtocolService notOnSpareLoop(ProtocolService protocol) {
        return (channel, peer, memory) -> {
            if (isOnSpareLoop(channel)) {
                throw new BrokerException(ErrorCode.LEADER_NOT_AVAILABLE, "the disk of the broker hangs");
            }
            return protocol.open(channel, peer, memory);
        };
    }

    @Override
    public ChannelFuture register(Channel channel) {
        return choose(channel).register(channel);
    }

    @Override
    public ChannelFuture register(ChannelPromise promise) {
        return choose(promise.channel()).register(promise);
    }

    @Override
    @Deprecated
    public ChannelFuture register(Channel channel, ChannelPromise promise) {
        return choose(channel).register(promise);
    }

    private EventLoop choose(Channel channel) {
        if (!isOnSpareLoop(channel)) {
            for (Iterator<EventExecutor> each = loops.iterator(); each.hasNext(); each.next()) {
                EventLoop loop = loops.next();
                if (channel.parent() == null || !isBlocked(loop)) {
                    return loop;
                }
            }
        }
        channel.attr(SPARE).set(true);
        if (spare == null) {
            spare = newSpare.get();
        }
        return (EventLoop) spare.iterator().next(); // always the same one
    }

    /** A loop may also wait for a lock whose holder waits for the disk. */
    private boolean isBlocked(EventLoop loop) {
        return files.blocks(any -> true)
                && (files.blocks(loop::inEventLoop)
                        || (loop instanceof SingleThreadEventExecutor thread
                                && thread.threadProperties().state() != Thread.State.RUNNABLE));
    }

    @Override
    public EventLoop next() {
        return loops.next();
    }

    @Override
    public Iterator<EventExecutor> iterator() {
        return loops.iterator();
    }

    @Override
    public Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
        if (spare != null) {
            spare.shutdownGracefully(quietPeriod, timeout, unit).awaitUninterruptibly(timeout, unit);
        }
        return loops.shutdownGracefully(quietPeriod, timeout, unit);
    }

    @Override
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // Netty has deprecated it
    public void shutdown() {
        shutdownGracefully();
    }

    @Override
    public Future<?> terminationFuture() {
        return loops.terminationFuture();
    }

    @Override
    public boolean isShuttingDown() {
        return loops.isShuttingDown();
    }

    @Override
    public boolean isShutdown() {
        return loops.isShutdown();
    }

    @Override
    public boolean isTerminated() {
        return loops.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return loops.awaitTermination(timeout, unit);
    }
}
