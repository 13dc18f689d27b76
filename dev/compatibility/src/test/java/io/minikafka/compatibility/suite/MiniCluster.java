package io.minikafka.compatibility.suite;

import static java.util.stream.Collectors.joining;
import static org.apache.kafka.test.TestUtils.waitForCondition;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import kafka.server.ControllerServer;
import kafka.server.KafkaBroker;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.GroupProtocol;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.test.ClusterInstance;
import org.apache.kafka.common.test.api.ClusterConfig;
import org.apache.kafka.common.test.api.Type;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.fault.FaultHandlerException;

/** Mini Kafka behind the interface through which Kafka's tests get their brokers. */
final class MiniCluster implements ClusterInstance {
    private static final long DEADLINE_MS = 180_000;

    private final Type type;
    private final ClusterConfig config;
    private List<Node> nodes = List.of();
    private Path directory;
    private volatile boolean isStarted;
    private volatile boolean isStopped;

    MiniCluster(Type type, ClusterConfig config) {
        this.type = type;
        this.config = config;
    }

    void prepare(Path dataDirectory) throws IOException {
        directory = dataDirectory;
        nodes = Layout.nodes(type, config, directory);
    }

    /** Stops the nodes, and removes all that they have left. */
    void delete() throws IOException {
        try {
            stop();
        } finally {
            for (Node node : nodes) {
                node.releasePorts();
            }
            Utils.delete(directory.toFile());
        }
    }

    @Override
    public void start() {
        if (isStarted) {
            return;
        }
        isStarted = true;
        nodes.forEach(Node::check);
        try {
            // The first start of a node waits for the others.
            CompletableFuture.allOf(nodes.stream()
                            .map(node -> CompletableFuture.runAsync(
                                    node::start, task -> new Thread(task, "start of node " + node.id).start()))
                            .toArray(CompletableFuture<?>[]::new))
                    .get(DEADLINE_MS, TimeUnit.MILLISECONDS);
            waitForReadyBrokers();
        } catch (ExecutionException | InterruptedException | TimeoutException e) {
            throw new IllegalStateException("the cluster did not start: " + e, e);
        }
    }

    @Override
    public void stop() {
        isStopped = true;
        nodes.stream().filter(node -> !node.isController).forEach(Node::stop);
        nodes.forEach(Node::stop);
    }

    @Override
    public boolean started() {
        return isStarted;
    }

    @Override
    public boolean stopped() {
        return isStopped;
    }

    @Override
    public void shutdownBroker(int id) {
        if (nodes.size() == 1) {
            node(id).stop();
        } else {
            node(id).stopSlowly();
        }
    }

    @Override
    public void startBroker(int id) {
        node(id).startSlowly();
    }

    @Override
    public void restartBroker(int id, Map<String, Object> overrides) {
        throw new UnsupportedOperationException("no test of the suite restarts a broker with other settings");
    }

    @Override
    public void restartBrokersWithSwappedClientListenerPorts(int first, int second) {
        throw new UnsupportedOperationException("no test of the suite swaps the ports of brokers");
    }

    @Override
    public Map<String, Object> setClientSslConfig(Map<String, Object> configs) {
        return configs; // no listener has TLS
    }

    @Override
    public void waitForReadyBrokers() throws InterruptedException {
        if (nodes.size() == 1) {
            return;
        }
        for (Node node : brokerNodes().toList()) {
            try (Admin admin = admin(Map.of(
                    AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG,
                    node.address(clientListener().value())))) {
                waitForCondition(
                        () -> admin.describeCluster().nodes().get().size() == config.numBrokers(),
                        DEADLINE_MS,
                        "broker " + node.id + " does not know all brokers");
            }
        }
    }

    @Override
    public void waitTopicCreation(String topic, int partitions) throws InterruptedException {
        waitForCondition(
                () -> {
                    InternalTopics.create(this, topic);
                    return allBrokersHave(topic, partitions);
                },
                DEADLINE_MS,
                "not all brokers have the " + partitions + " partitions of " + topic);
    }

    @Override
    public void waitTopicDeletion(String topic) throws InterruptedException {
        waitForCondition(() -> allBrokersHave(topic, 0), DEADLINE_MS, "a broker still has the topic " + topic);
    }

    @Override
    public void ensureConsistentMetadata() {
        if (nodes.size() > 1) { // a single broker has applied a change when it responds
            throw StandIns.internals("the offset of the metadata log");
        }
    }

    @Override
    public void waitAcls(AclBindingFilter filter, Collection<AccessControlEntry> entries) throws InterruptedException {
        try (Admin admin = admin()) {
            waitForCondition(
                    () -> Set.copyOf(entries)
                            .equals(Set.copyOf(admin.describeAcls(filter).values().get().stream()
                                    .map(AclBinding::entry)
                                    .toList())),
                    DEADLINE_MS,
                    "the ACLs are not " + entries);
        }
    }

    @Override
    public Admin admin(Map<String, Object> configs, boolean usingBootstrapControllers) {
        if (usingBootstrapControllers) {
            return ClusterInstance.super.admin(configs, true);
        }
        Map<String, Object> all = new HashMap<>(setClientSaslConfig(configs));
        all.putIfAbsent(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers());
        return new InternalTopics.LenientAdmin(all);
    }

    @Override
    public <K, V> Consumer<K, V> consumer() {
        return InternalTopics.isCheckingShareState()
                ? InternalTopics.shareStateReader()
                : ClusterInstance.super.consumer();
    }

    @Override
    public Set<GroupProtocol> supportedGroupProtocols() {
        return Set.of(GroupProtocol.CLASSIC, GroupProtocol.CONSUMER);
    }

    @Override
    public Type type() {
        return type;
    }

    @Override
    public ClusterConfig config() {
        return config;
    }

    @Override
    public Map<Integer, KafkaBroker> brokers() {
        Map<Integer, KafkaBroker> brokers = new TreeMap<>();
        brokerNodes().forEach(node -> brokers.put(node.id, StandIns.broker(this, node)));
        return brokers;
    }

    @Override
    public Map<Integer, ControllerServer> controllers() {
        Map<Integer, ControllerServer> controllers = new TreeMap<>();
        controllerNodes().forEach(node -> controllers.put(node.id, StandIns.controller(this, node)));
        return controllers;
    }

    @Override
    public Set<Integer> controllerIds() {
        return controllers().keySet();
    }

    @Override
    public ListenerName clientListener() {
        return config.brokerListenerName();
    }

    @Override
    public ListenerName controllerListenerName() {
        return config.controllerListenerName();
    }

    @Override
    public String bootstrapServers() {
        return brokerNodes().map(node -> node.address(clientListener().value())).collect(joining(","));
    }

    @Override
    public String bootstrapControllers() {
        return controllerNodes()
                .map(node -> node.address(controllerListenerName().value()))
                .collect(joining(","));
    }

    @Override
    public String clusterId() {
        return nodes.stream()
                .flatMap(node -> node.running().stream())
                .findFirst()
                .orElseThrow()
                .clusterId();
    }

    @Override
    public Optional<FaultHandlerException> firstFatalException() {
        throw StandIns.internals("the fault handlers");
    }

    @Override
    public Optional<FaultHandlerException> firstNonFatalException() {
        throw StandIns.internals("the fault handlers");
    }

    private boolean allBrokersHave(String topic, int partitions) {
        return brokerNodes()
                .flatMap(node -> node.topics().stream())
                .allMatch(topics -> topics.partitionCount(topic) == partitions);
    }

    private Node node(int id) {
        return nodes.stream().filter(node -> node.id == id).findFirst().orElseThrow();
    }

    private Stream<Node> brokerNodes() {
        return nodes.stream().filter(node -> node.isBroker);
    }

    private Stream<Node> controllerNodes() {
        return nodes.stream().filter(node -> node.isController);
    }
}
