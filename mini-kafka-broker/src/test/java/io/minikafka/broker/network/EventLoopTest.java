package io.minikafka.broker.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.connection.SocketState;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

final class EventLoopTest {
    private final EventLoopGroup loops =
            NetworkServer.newLoops(new NetworkConfig(1, 1 << 20, -1, 100, 100, Duration.ofMinutes(10)));
    private final CompletableFuture<Integer> tasksBeforeAccept = new CompletableFuture<>();
    private int tasks; // of the event loop since the client has connected

    @Test
    void newClientsDoNotWaitForTheEndOfAllTasks() throws IOException {
        try (Socket client = new Socket()) {
            SocketAddress address = listen(channel -> tasksBeforeAccept.complete(tasks));
            EventExecutor loop = loops.next();

            loop.execute(() -> {
                connect(client, address);
                stayBusy(loop);
            });

            assertThat(tasksBeforeAccept.join()).isLessThan(200);
        }
    }

    /** Answers that other threads have made would wait, too. */
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "it needs epoll")
    @DisabledIfSystemProperty(
            named = "io.netty.transport.noNative",
            matches = "true",
            disabledReason = "it needs epoll")
    void tasksDoNotWaitUntilThousandsOfClientsAreRead() throws IOException {
        int clients = 1000;
        AtomicInteger read = new AtomicInteger();
        CompletableFuture<Integer> readBeforeTask = new CompletableFuture<>();
        EventLoop loop = loops.next();
        SocketAddress address = listen(channel -> channel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext ctx, Object bytes) {
                ReferenceCountUtil.release(bytes);
                if (read.incrementAndGet() == 1) {
                    loop.execute(() -> readBeforeTask.complete(read.get()));
                }
            }
        }));
        List<Socket> connected = new ArrayList<>();
        try {
            for (int i = 0; i < clients; i++) {
                Socket client = new Socket();
                client.connect(address);
                connected.add(client);
            }
            loop.submit(
                            () -> { // all have sent something before the loop looks at any of them
                                for (Socket client : connected) {
                                    client.getOutputStream().write(1);
                                }
                                return null;
                            })
                    .syncUninterruptibly();

            assertThat(readBeforeTask.join()).isLessThan(clients / 2);
        } finally {
            for (Socket client : connected) {
                client.close();
            }
        }
    }

    /** What such clients have sent before is worth no time of the event loop, or no memory that others need. */
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "it needs epoll")
    @DisabledIfSystemProperty(
            named = "io.netty.transport.noNative",
            matches = "true",
            disabledReason = "it needs epoll")
    void whoHasGoneIsKnownBeforeAllIsReadThatHeHasSent() throws InterruptedException, IOException {
        BlockingQueue<String> states = new LinkedBlockingQueue<>();
        SocketAddress address = listen(channel ->
                states.add("reset " + SocketState.isReset(channel) + ", gone " + SocketState.hasHungUp(channel)));
        try (Socket staying = new Socket()) {
            loops.next()
                    .submit(() -> {
                        try (Socket leaving = new Socket()) {
                            leaving.connect(address);
                            leaving.getOutputStream().write(1);
                            leaving.setSoLinger(true, 0);
                        }
                        try (Socket leaving = new Socket()) {
                            leaving.connect(address);
                            leaving.getOutputStream().write(1);
                        }
                        staying.connect(address);
                        return null;
                    })
                    .syncUninterruptibly();

            assertThat(List.of(states.take(), states.take(), states.take()))
                    .containsExactly("reset true, gone true", "reset false, gone true", "reset false, gone false");
        }
    }

    @AfterEach
    void stop() {
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private SocketAddress listen(Consumer<Channel> accepted) {
        return new ServerBootstrap()
                .group(loops)
                .channel(Transport.BEST.listener())
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accepted.accept(channel);
                    }
                })
                .bind(InetAddress.getLoopbackAddress(), 0)
                .syncUninterruptibly()
                .channel()
                .localAddress();
    }

    private static void connect(Socket client, SocketAddress address) {
        try {
            client.connect(address);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Each task takes a millisecond, and is followed by the next one. */
    private void stayBusy(EventExecutor loop) {
        if (!tasksBeforeAccept.isDone()) {
            tasks++;
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            loop.execute(() -> stayBusy(loop));
        }
    }
}
