package io.minikafka.compatibility.suite;

import io.minikafka.broker.Broker;
import io.minikafka.broker.BrokerConfig;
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
    private static final long STOP_TIME_MS = 200;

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

    /**
     * Stops the node in the middle of a test. Tests rely on the time that Kafka's broker needs for that: the other brokers learn
     * of it meanwhile, and the reconnect backoff of the clients ends before a restart.
     */
    void stopSlowly() {
        stop();
        try {
            Thread.sleep(STOP_TIME_MS);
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
