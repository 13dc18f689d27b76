package io.minikafka.it.clients;

import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.StablePort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A broker as users start it, on a folder and a port that stay the same through restarts. */
public final class RestartedBroker implements AutoCloseable {
    private final Path data;
    private final List<String> words = new ArrayList<>();
    private final int port;
    private BrokerProcess process;

    /** {@code settings} are of the form {@code key=value}. */
    public RestartedBroker(Path folder, String... settings) throws IOException {
        this(folder, 1, freePort(), List.of(settings));
    }

    /** One broker of several, which have to know each other's ports. */
    public RestartedBroker(Path folder, int id, int port, List<String> settings) {
        this.data = folder.resolve("data");
        this.port = port;
        words.addAll(List.of("--broker-id", Integer.toString(id), "--port", Integer.toString(port)));
        for (String setting : settings) {
            words.addAll(List.of("--set", setting));
        }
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
        close(); // reports a failed assertion of the previous process
        long began = System.nanoTime();
        try {
            process = BrokerProcess.start(data, words.toArray(new String[0]));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Duration.ofNanos(System.nanoTime() - began).toMillis();
    }

    public String address() {
        return "127.0.0.1:" + port;
    }

    /** kill -9. */
    public void kill() {
        process.kill();
    }

    /** SIGTERM: a clean stop. Returns its exit status. */
    public int stop() {
        return process.terminate();
    }

    @Override
    public void close() {
        if (process != null) {
            process.close();
        }
    }
}
