package io.minikafka.common.client;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoop;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** The event loop of a client. Its thread is a daemon, so that an application can end without closing the client. */
@SuppressWarnings("deprecation") // the successors of Netty's NIO loops are missing in 4.1, which Spring Boot 3 brings
public final class ClientThread implements AutoCloseable {
    private final EventLoopGroup group;
    private final NioEventLoop loop;

    public ClientThread(String name) {
        this.group = new NioEventLoopGroup(1, new DefaultThreadFactory(name, true));
        this.loop = (NioEventLoop) group.next();
    }

    public EventLoop loop() {
        return loop;
    }

    /** Ends the thread after its current task, and closes its connections. Waits for the end, unless called on the thread itself. */
    @Override
    public void close() {
        try {
            loop.addShutdownHook(this::closeChannels);
        } catch (RejectedExecutionException e) {
            return; // it has ended already
        }
        var ended = group.shutdownGracefully(0, 5, TimeUnit.SECONDS);
        if (!loop.inEventLoop()) {
            ended.awaitUninterruptibly(10, TimeUnit.SECONDS);
        }
    }

    /** Netty 4.2 leaves them open if the shutdown begins while the loop runs its tasks. */
    private void closeChannels() {
        loop.registeredChannelsIterator().forEachRemaining(Channel::close);
    }
}
