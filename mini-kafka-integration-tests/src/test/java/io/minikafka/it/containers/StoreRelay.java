package io.minikafka.it.containers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;

/** A process on the host of an {@link Engine} through which containers reach the Unix socket of the test's S3 store. */
final class StoreRelay implements AutoCloseable {
    private static final String BRIDGE = "10.0.0.1";
    private static final int PORT = 9000;

    private final Process process;

    StoreRelay(Engine engine, Path socket) throws IOException {
        List<String> java = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx32m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                StoreRelay.class.getName(),
                socket.getFileName().toString()); // the path of a socket must be short
        process = Engine.withTools(engine.onHost(java))
                .directory(socket.getParent().toFile())
                .start();
        assertThat(process.inputReader(UTF_8).readLine()).isEqualTo("up");
    }

    String endpoint() {
        return "http://" + BRIDGE + ":" + PORT;
    }

    public static void main(String[] args) throws IOException {
        try (ServerSocketChannel server = ServerSocketChannel.open().bind(new InetSocketAddress(BRIDGE, PORT))) {
            System.out.println("up");
            while (true) {
                SocketChannel client = server.accept();
                SocketChannel store = SocketChannel.open(UnixDomainSocketAddress.of(args[0]));
                new Thread(() -> copy(client, store)).start();
                new Thread(() -> copy(store, client)).start();
            }
        }
    }

    private static void copy(SocketChannel from, SocketChannel to) {
        ByteBuffer buffer = ByteBuffer.allocate(64 * 1024);
        try (from;
                to) {
            while (from.read(buffer.clear()) >= 0) {
                to.write(buffer.flip());
            }
        } catch (IOException e) {
            // The other direction has closed both connections.
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
