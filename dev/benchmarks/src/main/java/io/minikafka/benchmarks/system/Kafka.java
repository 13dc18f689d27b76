package io.minikafka.benchmarks.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.utils.internals.AppInfoParser;

/**
 * Apache Kafka as a single KRaft node that is controller and broker. It has the Java options of Kafka's own start
 * script ({@code kafka-run-class.sh}).
 */
public final class Kafka implements BrokerSystem {
    /** {@code KAFKA_JVM_PERFORMANCE_OPTS}. */
    static final List<String> SCRIPT_OPTIONS = List.of(
            "-server",
            "-XX:+UseG1GC",
            "-XX:MaxGCPauseMillis=20",
            "-XX:InitiatingHeapOccupancyPercent=35",
            "-XX:+ExplicitGCInvokesConcurrent",
            "-Djava.awt.headless=true");
    /** {@code KAFKA_HEAP_OPTS} of {@code kafka-server-start.sh}. */
    private static final List<String> SCRIPT_HEAP = List.of("-Xmx1G", "-Xms1G");

    private static final String CLUSTER_ID = "bWluaS1rYWZrYS1iZW5jaA";

    private final boolean syncs;

    public Kafka() {
        this(false);
    }

    private Kafka(boolean syncs) {
        this.syncs = syncs;
    }

    /** With {@code log.flush.interval.messages=1}. */
    public static Kafka synced() {
        return new Kafka(true);
    }

    @Override
    public boolean syncs() {
        return syncs;
    }

    @Override
    public String id() {
        return syncs ? clients() + "-synced" : clients();
    }

    @Override
    public String clients() {
        return "kafka";
    }

    @Override
    public String name() {
        return syncs ? "Apache Kafka, synced" : "Apache Kafka";
    }

    @Override
    public Optional<String> version() {
        return Optional.of(AppInfoParser.getVersion());
    }

    @Override
    public boolean ours() {
        return false;
    }

    @Override
    public void prepare(Path folder) {
        format(new Node(1, folder.resolve("data"), 0, Ports.free()).configure(Map.of()));
    }

    @Override
    public Server start(Path folder, Map<String, String> settings, List<String> jvm) {
        Node node = new Node(1, folder.resolve("data"), Ports.free(), Ports.free());
        return start(node, node.configure(withPolicy(settings)), jvm);
    }

    @Override
    public List<Server> startCluster(Path folder, Map<String, String> settings) {
        List<Integer> ports = Ports.free(6);
        List<Node> nodes = IntStream.range(0, 3)
                .mapToObj(i -> new Node(i + 1, folder.resolve("data-" + i), ports.get(i), ports.get(3 + i)))
                .toList();
        Map<String, String> all = new TreeMap<>(Map.of(
                "controller.quorum.voters",
                nodes.stream().map(Node::voter).collect(Collectors.joining(",")),
                "default.replication.factor",
                "3",
                "offsets.topic.replication.factor",
                "3",
                "share.coordinator.state.topic.replication.factor",
                "3",
                "share.coordinator.state.topic.min.isr",
                "2",
                "min.insync.replicas",
                "2"));
        all.put("transaction.state.log.replication.factor", "3");
        all.put("transaction.state.log.min.isr", "2");
        all.putAll(withPolicy(settings));
        return nodes.stream()
                .map(node -> {
                    Path properties = node.configure(all);
                    format(properties);
                    return start(node, properties, List.of());
                })
                .toList();
    }

    private Map<String, String> withPolicy(Map<String, String> settings) {
        Map<String, String> all = new TreeMap<>(settings);
        if (syncs) {
            all.put("log.flush.interval.messages", "1");
        }
        return all;
    }

    /** A process that is broker and controller. */
    private record Node(int id, Path data, int port, int controllerPort) {
        String voter() {
            return id + "@127.0.0.1:" + controllerPort;
        }

        /** Writes the file with its settings. */
        Path configure(Map<String, String> settings) {
            Map<String, String> all = new TreeMap<>(Map.of(
                    "process.roles", "broker,controller",
                    "node.id", Integer.toString(id),
                    "controller.quorum.voters", voter(),
                    "controller.listener.names", "CONTROLLER",
                    "listeners", "PLAINTEXT://127.0.0.1:" + port + ",CONTROLLER://127.0.0.1:" + controllerPort,
                    "log.dirs", data.toString(),
                    "offsets.topic.replication.factor", "1",
                    "transaction.state.log.replication.factor", "1",
                    "transaction.state.log.min.isr", "1",
                    "share.coordinator.state.topic.replication.factor", "1"));
            all.put("share.coordinator.state.topic.min.isr", "1");
            all.putAll(settings);
            List<String> lines = all.entrySet().stream()
                    .map(entry -> entry.getKey() + "=" + entry.getValue())
                    .toList();
            try {
                return Files.write(data.resolveSibling(data.getFileName() + ".properties"), lines);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static Server start(Node node, Path properties, List<String> jvm) {
        List<String> command = new ArrayList<>();
        command.add(Home.java());
        command.addAll(SCRIPT_HEAP);
        command.addAll(SCRIPT_OPTIONS);
        command.addAll(jvm);
        command.addAll(List.of("-cp", Home.classPath(), "kafka.Kafka", properties.toString()));
        return new Server(new ProcessBuilder(command), node.port, Path.of(properties + ".log"));
    }

    private static void format(Path properties) {
        Path log = Path.of(properties + ".format.log");
        try {
            Process format = new ProcessBuilder(
                            Home.java(),
                            "-cp",
                            Home.classPath(),
                            "kafka.tools.StorageTool",
                            "format",
                            "-t",
                            CLUSTER_ID,
                            "-c",
                            properties.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            if (format.waitFor() != 0) {
                throw new IllegalStateException("Kafka's folder could not be formatted; see " + log);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public String described() {
        if (syncs) {
            return "the same with `log.flush.interval.messages=1`. It acknowledges a record that is synced to disk";
        }
        return "one KRaft node that is broker and controller, with the Java options of its start script: `"
                + String.join(" ", SCRIPT_OPTIONS)
                + "`; replication factor 1 outside a cluster, `min.insync.replicas=2` in a cluster, otherwise the default settings. It acknowledges a record that is in the page cache";
    }
}
