package org.springframework.kafka.test;

import io.minikafka.bridge.spring.EmbeddedCluster;
import io.minikafka.bridge.spring.EmbeddedMiniKafka;
import io.minikafka.test.bridge.KafkaSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import java.util.regex.Pattern;

/** Mini Kafka in place of Spring's class of this name. Tests may extend it. */
public class EmbeddedKafkaKraftBroker extends EmbeddedMiniKafka {
    private static final Pattern FIXED_PORT = Pattern.compile("(?<=:)[1-9]\\d{0,4}(?=\\s*(,|$))");

    /** Prepares {@code count} brokers, and topics with so many partitions and a replica on each broker. */
    public EmbeddedKafkaKraftBroker(int count, int partitions, String... topics) {
        super(count, partitions, topics);
    }

    @Override
    public EmbeddedKafkaKraftBroker kafkaPorts(int... ports) {
        super.kafkaPorts(ports);
        return this;
    }

    /** The brokers, which a test can stop and start. */
    public EmbeddedCluster getCluster() {
        return cluster();
    }

    /** Spring's class ignores fixed ports, so tests that ask for the same one must not fail. */
    @Override
    protected void complete(Map<String, String> settings, int index, int port) {
        settings.putIfAbsent("offsets.topic.replication.factor", Integer.toString(count()));
        settings.putIfAbsent("default.replication.factor", "1");
        boolean isOfFirstBroker = index > 0 && settings.containsKey("listeners");
        String wanted = settings.getOrDefault("listeners", "EXTERNAL://localhost:" + port);
        String possible = FIXED_PORT
                .matcher(wanted)
                .replaceAll(fixed -> !isOfFirstBroker && isFree(Integer.parseInt(fixed.group())) ? fixed.group() : "0");
        if (!possible.equals(wanted)) {
            KafkaSettings.warn("A port of " + wanted + (isOfFirstBroker ? " belongs to broker 0" : " is taken")
                    + ", so broker " + index + " listens at a free one");
            settings.remove("advertised.listeners");
        }
        settings.put("listeners", possible);
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}
