package io.minikafka.common.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.logging.LogLevel;
import io.netty.handler.logging.LoggingHandler;
import io.netty.resolver.AbstractAddressResolver;
import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The addresses of the host differ in their ports here, because not every system has several loopback addresses. */
@Timeout(60)
final class DialerTest {
    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Socket refusing = new Socket();

    @BeforeEach
    void bindWithoutListening() throws IOException {
        refusing.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    @AfterEach
    void stop() throws IOException {
        refusing.close();
        group.shutdownGracefully(0, 5, TimeUnit.SECONDS).syncUninterruptibly();
    }

    @Test
    void connectsToTheAddressThatAcceptsWithKeepalive() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            SocketAddress closed = refusing.getLocalSocketAddress();

            Channel channel =
                    dial(closed, closed, server.getLocalSocketAddress()).sync().channel();

            assertThat(channel.remoteAddress()).isEqualTo(server.getLocalSocketAddress());
            assertThat(channel.config().getOption(ChannelOption.SO_KEEPALIVE)).isTrue();
            assertThat(channel.config().getOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE)))
                    .isEqualTo(3);
            channel.close().sync();
        }
    }

    @Test
    void doesNotWaitForAnAddressThatDropsPackets() throws Exception {
        try (ServerSocket full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket first = new Socket();
                Socket second = new Socket();
                ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            first.connect(full.getLocalSocketAddress());
            second.connect(full.getLocalSocketAddress()); // Linux drops further ones, because the backlog is full

            Channel channel = dial(full.getLocalSocketAddress(), server.getLocalSocketAddress())
                    .sync()
                    .channel();

            assertThat(channel.remoteAddress()).isEqualTo(server.getLocalSocketAddress());
            channel.close().sync();
        }
    }

    @Test
    void failsIfNoAddressAccepts() throws Exception {
        SocketAddress closed = refusing.getLocalSocketAddress();

        assertThat(dial(closed, closed).cause()).isInstanceOf(ConnectException.class);
    }

    private ChannelFuture dial(SocketAddress... addresses) throws Exception {
        Bootstrap bootstrap = new Bootstrap()
                .group(group)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, 0)
                .resolver(resolvingTo(List.of(addresses)))
                .handler(new LoggingHandler(LogLevel.TRACE));
        CompletableFuture<ChannelFuture> result = new CompletableFuture<>();
        new Dialer(bootstrap, result::complete).connect(InetSocketAddress.createUnresolved("broker.invalid", 1));
        return result.get();
    }

    private static AddressResolverGroup<SocketAddress> resolvingTo(List<SocketAddress> addresses) {
        return new AddressResolverGroup<>() {
            @Override
            protected AddressResolver<SocketAddress> newResolver(EventExecutor loop) {
                return new AbstractAddressResolver<>(loop, SocketAddress.class) {
                    @Override
                    protected boolean doIsResolved(SocketAddress address) {
                        return addresses.contains(address);
                    }

                    @Override
                    protected void doResolve(SocketAddress host, Promise<SocketAddress> promise) {
                        promise.setSuccess(addresses.get(0));
                    }

                    @Override
                    protected void doResolveAll(SocketAddress host, Promise<List<SocketAddress>> promise) {
                        promise.setSuccess(addresses);
                    }
                };
            }
        };
    }
}
