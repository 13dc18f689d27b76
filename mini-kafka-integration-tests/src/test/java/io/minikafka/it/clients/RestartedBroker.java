package io.minikafka.it.clients;

import io.minikafka.doubles.ProcessCluster;
import io.minikafka.doubles.StablePort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A broker as users start it, on a folder and a port that stay the same through restarts. */
public final class RestartedBroker implements AutoCloseable {
    private final ProcessCluster broker;

    /** {@code settings} are of the form {@code key=value}. */
    public RestartedBroker(Path folder, String... settings) throws IOException {
        broker = new ProcessCluster(folder, List.of(freePort())).set(settings);
        broker.node(1).data(folder.resolve("data"));
    }

    private static int freePort() throws IOException {
        try (ServerSocket free = StablePort.bind(0, RestartedBroker::listen)) {
            return free.getLocalPort();
        }
    }

    private static ServerSocket listen(InetSocketAddress address) throws IOException {
        return new ServerSocket(address.getPort(), 1, InetAddress.getLoopbackAddress());
    }

    /** Returns the milliseconds until it said that it is ready. */
    public long start() {
        long began = System.nanoTime();
        broker.start(1);
        return Duration.ofNanos(System.nanoTime() - began).toMillis();
    }

    public String address() {
        return broker.addresses();
    }

    /** kill -9. */
    public void kill() {
        broker.killAll();
    }

    /** SIGTERM: a clean stop. Returns its exit status. */
    public int stop() {
        return broker.process(1).terminate();
    }

    @Override
    public void close() {
        broker.close();
    }
}
