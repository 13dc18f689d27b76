package io.minikafka.common.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.minikafka.common.tls.ClientTls;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.LeakPresenceDetector;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;

/** A port at which a test plays the broker, and the event loop of its clients. */
final class ScriptedPeer implements Closeable {
    enum Transport {
        PLAINTEXT,
        TLS
    }

    /** Both ends of a connection. */
    record Link(Connection client, Socket broker) {}

    private static final int RECEIVE_BUFFER_BYTES = 64 << 10;

    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final List<Socket> accepted = new ArrayList<>();
    private final ServerSocket server;
    private final Optional<ClientTls> tls;

    ScriptedPeer(Transport transport) throws IOException {
        if (transport == Transport.TLS) {
            JdkSslContext context =
                    (JdkSslContext) SslContextBuilder.forServer(file("ec.pem"), file("ec-pkcs12.key"), "secret")
                            .sslProvider(SslProvider.JDK)
                            .build();
            server = context.context().getServerSocketFactory().createServerSocket();
            tls = Optional.of(ClientTls.of(
                    SslContextBuilder.forClient().trustManager(file("ec.pem")).build()));
        } else {
            server = new ServerSocket();
            tls = Optional.empty();
        }
        server.setReceiveBufferSize(RECEIVE_BUFFER_BYTES);
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    private static InputStream file(String name) {
        return ClientTls.class.getResourceAsStream(name);
    }

    Link connect() throws Exception {
        CompletableFuture<Connection> client = Connection.open(
                group.next(),
                (InetSocketAddress) server.getLocalSocketAddress(),
                Duration.ofSeconds(30),
                64 << 20,
                tls,
                (method, params) -> {});
        Socket broker = accept();
        return new Link(client.get(), broker);
    }

    Socket accept() throws IOException {
        Socket socket = server.accept();
        accepted.add(socket);
        socket.setTcpNoDelay(true);
        if (socket instanceof SSLSocket encrypted) {
            encrypted.startHandshake();
        }
        return socket;
    }

    static void readFrame(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        in.readNBytes(in.readInt());
    }

    static byte[] frame(String envelope) {
        byte[] bytes = envelope.getBytes(UTF_8);
        return ByteBuffer.allocate(8 + bytes.length)
                .putInt(4 + bytes.length)
                .putInt(bytes.length)
                .put(bytes)
                .array();
    }

    /** The answer to {@code initProducerId}. */
    static byte[] answer(long id) {
        return frame("{\"jsonrpc\":\"2.0\",\"id\":" + id + ",\"result\":{\"producerId\":7,\"producerEpoch\":0}}");
    }

    @Override
    public void close() throws IOException {
        group.shutdownGracefully(0, 5, TimeUnit.SECONDS).syncUninterruptibly();
        for (Socket socket : accepted) {
            socket.close();
        }
        server.close();
        LeakPresenceDetector.check();
    }
}
