package org.springframework.kafka.test;

import io.minikafka.bridge.spring.EmbeddedMiniKafka;
import io.minikafka.bridge.spring.EmbeddedServer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.kafka.test.core.BrokerAddress;

/** Mini Kafka in place of the class of this name in Spring Kafka 3. There is no ZooKeeper, so its settings have no effect. Tests may extend it. */
public class EmbeddedKafkaZKBroker extends EmbeddedMiniKafka {
    public static final String SPRING_EMBEDDED_ZOOKEEPER_CONNECT = "spring.embedded.zookeeper.connect";
    public static final int DEFAULT_ZK_SESSION_TIMEOUT = 18_000;
    public static final int DEFAULT_ZK_CONNECTION_TIMEOUT = 18_000;

    private static final int DEFAULT_PARTITIONS = 2;

    private final boolean controlledShutdown;
    private int zkPort;

    public EmbeddedKafkaZKBroker(int count) {
        this(count, false);
    }

    public EmbeddedKafkaZKBroker(int count, boolean controlledShutdown, String... topics) {
        this(count, controlledShutdown, DEFAULT_PARTITIONS, topics);
    }

    /** Prepares {@code count} brokers, and topics with so many partitions and a replica on each broker. */
    public EmbeddedKafkaZKBroker(int count, boolean controlledShutdown, int partitions, String... topics) {
        super(count, partitions, topics);
        this.controlledShutdown = controlledShutdown;
    }

    @Override
    protected void complete(Map<String, String> settings, int index, int port) {
        settings.putIfAbsent("listeners", "PLAINTEXT://" + LOOPBACK + ":" + port);
        settings.putIfAbsent("controlled.shutdown.enable", Boolean.toString(controlledShutdown));
        settings.putIfAbsent("default.replication.factor", Integer.toString(count()));
    }

    @Override
    public EmbeddedKafkaZKBroker kafkaPorts(int... ports) {
        super.kafkaPorts(ports);
        return this;
    }

    @Override
    public void afterPropertiesSet() {
        super.afterPropertiesSet();
        System.setProperty(SPRING_EMBEDDED_ZOOKEEPER_CONNECT, getZookeeperConnectionString());
    }

    /** Also removes the system properties. */
    @Override
    public void destroy() {
        addressProperties().forEach(System::clearProperty);
        System.clearProperty(SPRING_EMBEDDED_ZOOKEEPER_CONNECT);
        super.destroy();
    }

    public List<EmbeddedServer> getKafkaServers() {
        return List.copyOf(cluster().brokers().values());
    }

    public EmbeddedServer getKafkaServer(int index) {
        return getKafkaServers().get(index);
    }

    /** Also works while the brokers do not run, if their ports are fixed. */
    @Override
    public String getBrokersAsString() {
        return isRunning()
                ? super.getBrokersAsString()
                : Arrays.stream(ports()).mapToObj(port -> LOOPBACK + ":" + port).collect(Collectors.joining(","));
    }

    public BrokerAddress[] getBrokerAddresses() {
        return Arrays.stream(getBrokersAsString().split(",", -1))
                .map(BrokerAddress::fromAddress)
                .toArray(BrokerAddress[]::new);
    }

    public BrokerAddress getBrokerAddress(int index) {
        return getBrokerAddresses()[index];
    }

    /** Stops the broker at this address until {@link #restart}. */
    public void bounce(BrokerAddress address) {
        BrokerAddress[] all = getBrokerAddresses();
        for (int index = 0; index < all.length; index++) {
            if (all[index].getPort() == address.getPort()) {
                getKafkaServer(index).shutdown();
            }
        }
    }

    /**
     * Starts a stopped broker.
     *
     * @throws Exception declared because callers of Spring's method catch it
     */
    public void restart(int index) throws Exception {
        getKafkaServer(index).startup();
    }

    public EmbeddedKafkaZKBroker zkPort(int port) {
        zkPort = port;
        return this;
    }

    public void setZkPort(int port) {
        zkPort(port);
    }

    public int getZkPort() {
        return zkPort;
    }

    public EmbeddedKafkaZKBroker zkConnectionTimeout(int timeoutMs) {
        return this;
    }

    public EmbeddedKafkaZKBroker zkSessionTimeout(int timeoutMs) {
        return this;
    }

    /** For configurations that still have a placeholder for it. Nothing listens there. */
    public String getZookeeperConnectionString() {
        return LOOPBACK + ":" + zkPort;
    }

    /** Always throws. */
    public Object getZookeeper() {
        throw new UnsupportedOperationException(
                "Mini Kafka has no ZooKeeper. Use an admin client, or run this test with spring-kafka-test");
    }

    /** Always throws. */
    public Object getZooKeeperClient() {
        return getZookeeper();
    }
}
