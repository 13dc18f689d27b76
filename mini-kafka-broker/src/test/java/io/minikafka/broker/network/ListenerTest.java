package io.minikafka.broker.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.testing.FreePorts;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
final class ListenerTest {
    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final AtomicBoolean heapIsFull = new AtomicBoolean();
    private final List<Channel> listening = new CopyOnWriteArrayList<>();
    private final Listener listener = new Listener(new ServerBootstrap()
            .group(loops)
            .channelFactory(() -> {
                ServerChannel channel = new FailingServerSocket(heapIsFull);
                listening.add(channel);
                return channel;
            })
            .childHandler(new ChannelInboundHandlerAdapter()));

    /** Throws what the JVM throws when there is no memory for an accepted connection. */
    private static final class FailingServerSocket extends NioServerSocketChannel {
        private final AtomicBoolean fails;

        FailingServerSocket(AtomicBoolean fails) {
            this.fails = fails;
        }

        @Override
        protected int doReadMessages(List<Object> accepted) throws Exception {
            if (fails.get()) {
                throw new OutOfMemoryError("Java heap space");
            }
            return super.doReadMessages(accepted);
        }
    }

    @AfterEach
    void stop() {
        listener.close();
        loops.shutdownGracefully(0, 5, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    @Test
    void thePortIsOpenAgainAfterALackOfMemoryHasClosedIt() throws IOException {
        InetSocketAddress address = listener.open("127.0.0.1", 0);
        closeByLackOfMemory(address);

        assertThat(listener.ensureOpen()).isEmpty();

        new Socket(address.getAddress(), address.getPort()).close();
        assertThat(listening).hasSize(2);
    }

    @Test
    void aPortThatSomebodyElseHasTakenIsNamed() throws IOException {
        InetSocketAddress address = listener.open("127.0.0.1", 0);
        closeByLackOfMemory(address);

        try (ServerSocket other = new ServerSocket()) {
            other.bind(address);

            assertThat(listener.ensureOpen())
                    .hasValueSatisfying(problem -> assertThat(problem)
                            .startsWith("port " + address.getPort() + " is closed; cannot listen at 127.0.0.1:"));
        }

        assertThat(listener.ensureOpen()).isEmpty();
    }

    @Test
    void whatIsClosedOnPurposeStaysClosed() throws IOException {
        listener.open("127.0.0.1", 0);

        listener.close();

        assertThat(listener.ensureOpen()).isEmpty();
        assertThat(listening).hasSize(1).noneMatch(Channel::isOpen);
    }

    @Test
    void aScriptThatWaitsForThePortCannotConnectDuringTheCheck() throws Exception {
        int port = FreePorts.choose(1).get(0);
        FutureTask<Void> checks = new FutureTask<>(() -> {
            for (int i = 0; i < 5000; i++) {
                Listener.requireFree("127.0.0.1", port);
            }
            return null;
        });
        new Thread(checks).start();

        int connections = 0;
        while (!checks.isDone()) {
            connections += accepts(port) ? 1 : 0;
        }

        checks.get();
        assertThat(connections).isZero();
    }

    @Test
    void aPortIsFreeAlthoughTheLastServerHasJustClosedAConnection() throws IOException {
        int port = FreePorts.choose(1).get(0);
        try (ServerSocket server = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
                Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
            server.accept().close(); // the side that closes first keeps the connection in TIME_WAIT
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }

        assertThatCode(() -> Listener.requireFree("127.0.0.1", port)).doesNotThrowAnyException();
    }

    @Test
    void theAdviceForAnUnknownHostIsAboutTheHost() {
        assertThatThrownBy(() -> Listener.requireFree("[unknown]", 0)) // Java asks no resolver for this name
                .hasMessageEndingWith("unknown host")
                .isInstanceOfSatisfying(
                        ListenException.class, e -> assertThat(e.advice()).startsWith("Set host"));
    }

    @Test
    void theAdviceIsAboutThePortOnlyForAnAddressOfThisMachine() {
        assertThat(advice("203.0.113.77", 9092)).startsWith("Set host");
        assertThat(advice("0.0.0.0", 9092)).isEqualTo("Try another --port, or stop the program that uses it.");
        assertThat(advice("127.0.0.1", 443)).endsWith("A port below 1024 may need privileges.");
    }

    private static boolean accepts(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    private static String advice(String host, int port) {
        return new ListenException("", new InetSocketAddress(host, port)).advice();
    }

    private void closeByLackOfMemory(InetSocketAddress address) throws IOException {
        heapIsFull.set(true);
        new Socket(address.getAddress(), address.getPort()).close();
        await().until(() -> !listening.get(0).isOpen());
        // The port is free only when the selector has noticed that the channel is closed.
        await().ignoreException(BindException.class)
                .untilAsserted(() -> new ServerSocket(address.getPort(), 1, address.getAddress()).close());
        heapIsFull.set(false);
    }
}
