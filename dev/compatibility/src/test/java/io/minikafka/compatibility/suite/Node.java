package io.minikafka.compatibility.suite;

import io.minikafka.broker.Broker;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.topic.TopicRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.condition.OS;

/** A broker or a controller of a {@link MiniCluster}, in this process. It keeps its ports and its data when it is stopped. */
final class Node {
    private static final long STOP_TIME_MS = 100;
    private static final long START_TIME_MS = 500;

    final int id;
    final boolean isBroker;
    final boolean isController;
    /** By the name of the listener. */
    final Map<String, Integer> ports = new LinkedHashMap<>();

    final Map<String, String> settings = new HashMap<>();

    private final List<Socket> reservations = new ArrayList<>();
    private volatile Broker running;

    Node(int id, boolean isBroker, boolean isController) {
        this.id = id;
        this.isBroker = isBroker;
        this.isController = isController;
    }

    /** Chooses a free port. On Linux, a socket that is bound but does not listen keeps the system from giving it to others. */
    void addListener(String name) throws IOException {
        Socket reservation = new Socket();
        reservations.add(reservation);
        reservation.setReuseAddress(true);
        reservation.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        ports.put(name, reservation.getLocalPort());
        if (!OS.LINUX.isCurrentOs()) {
            reservation.close();
        }
    }

    String address(String listener) {
        return "localhost:" + ports.get(listener);
    }

    /** Fails if the settings are refused. The other nodes would wait for this one. */
    void check() {
        BrokerConfig.of(settings);
    }

    synchronized void start() {
        try {
            if (running == null) {
                running = Broker.start(BrokerConfig.of(settings));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    synchronized void stop() {
        if (running != null) {
            running.close();
            running = null;
        }
    }

    /** For the middle of a test. While Kafka's broker stops, the other brokers learn of it, and tests rely on that. */
    void stopSlowly() {
        stop();
        pause(STOP_TIME_MS);
    }

    /** For the middle of a test. While Kafka's broker starts, the reconnect backoff of the clients ends, and tests rely on that. */
    void startSlowly() {
        start();
        pause(START_TIME_MS);
    }

    private static void pause(long ms) {
        try {
            Thread.sleep(ms);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    Optional<Broker> running() {
        return Optional.ofNullable(running);
    }

    /** Empty while the node is stopped. */
    Optional<TopicRegistry> topics() {
        return running().map(broker -> broker.state().registry());
    }

    void releasePorts() throws IOException {
        for (Socket reservation : reservations) {
            reservation.close();
        }
    }
}
