package io.minikafka.benchmarks.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** RabbitMQ from Debian's package. It reads no file of the installed service, and all its ports are on loopback. */
public final class RabbitMq implements BrokerSystem {
    /** The script behind {@code /usr/sbin/rabbitmq-server}, which would change to the user and the folders of the service. */
    private static final Path SCRIPT = Path.of("/usr/lib/rabbitmq/bin/rabbitmq-server");

    private Server portMapper; // Erlang's epmd. It ends with this process

    @Override
    public String id() {
        return "rabbit";
    }

    @Override
    public String name() {
        return "RabbitMQ";
    }

    @Override
    public Optional<String> version() {
        try { // the script is a link into the folder rabbitmq_server-VERSION
            Matcher version = Pattern.compile("rabbitmq_server-([^/]+)")
                    .matcher(SCRIPT.toRealPath().toString());
            return version.find() ? Optional.of(version.group(1)) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean syncs() {
        return true;
    }

    @Override
    public boolean ours() {
        return false;
    }

    @Override
    public Optional<String> missing() {
        return Files.isExecutable(SCRIPT)
                ? Optional.empty()
                : Optional.of("there is no " + SCRIPT + "; install the package rabbitmq-server");
    }

    @Override
    public void prepare(Path folder) {} // an empty folder is enough

    @Override
    public Server start(Path folder, Map<String, String> settings, List<String> jvm) {
        return startNodes(folder, 1, settings).get(0);
    }

    @Override
    public List<Server> startCluster(Path folder, Map<String, String> settings) {
        return startNodes(folder, 3, settings);
    }

    private List<Server> startNodes(Path folder, int count, Map<String, String> settings) {
        List<Integer> ports = Ports.free(2 * count);
        List<String> lines = new ArrayList<>();
        settings.forEach((name, value) -> lines.add(name + " = " + value));
        for (int i = 0; i < count; i++) {
            lines.add("cluster_formation.classic_config.nodes." + (i + 1) + " = " + nodeName(ports.get(i)));
        }
        List<Server> nodes = new ArrayList<>();
        for (int i = 0; i < count; i++) { // one after the other, or they may form several clusters
            Path data = folder.toAbsolutePath().resolve(count == 1 ? "data" : "data-" + i);
            nodes.add(startNode(data, ports.get(i), ports.get(count + i), lines).awaitListening());
        }
        return nodes;
    }

    private Server startNode(Path data, int port, int peerPort, List<String> lines) {
        Path config = data.resolve("rabbitmq.conf");
        try {
            Files.createDirectories(data);
            Files.write(config, lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ProcessBuilder command = new ProcessBuilder(SCRIPT.toString()).directory(data.toFile());
        command.environment()
                .putAll(Map.ofEntries(
                        Map.entry("HOME", data.getParent().toString()), // the nodes share the cookie there
                        Map.entry(
                                "RUNNING_UNDER_SYSTEMD",
                                "true"), // the script then becomes the server, with its process id
                        Map.entry("ERL_EPMD_ADDRESS", "127.0.0.1"),
                        Map.entry(
                                "ERL_EPMD_PORT",
                                Integer.toString(portMapper(data.getParent()).port())),
                        Map.entry("RABBITMQ_NODENAME", nodeName(port)),
                        Map.entry("RABBITMQ_NODE_IP_ADDRESS", "127.0.0.1"),
                        Map.entry("RABBITMQ_NODE_PORT", Integer.toString(port)),
                        Map.entry("RABBITMQ_DIST_PORT", Integer.toString(peerPort)),
                        Map.entry("RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", "-kernel inet_dist_use_interface {127,0,0,1}"),
                        Map.entry(
                                "RABBITMQ_CONF_ENV_FILE",
                                data.resolve("rabbitmq-env.conf").toString()),
                        Map.entry("RABBITMQ_CONFIG_FILE", config.toString()),
                        Map.entry(
                                "RABBITMQ_ENABLED_PLUGINS_FILE",
                                data.resolve("enabled_plugins").toString()),
                        Map.entry("RABBITMQ_MNESIA_BASE", data.toString()),
                        Map.entry("RABBITMQ_LOG_BASE", data.toString())));
        return new Server(command, port, Path.of(data + ".log"));
    }

    private static String nodeName(int port) {
        return "bench" + port + "@localhost";
    }

    /** Without it, RabbitMQ starts one that stays after its end. */
    private Server portMapper(Path folder) {
        if (portMapper == null || !portMapper.isAlive()) {
            int port = Ports.free();
            ProcessBuilder command =
                    new ProcessBuilder("epmd", "-address", "127.0.0.1", "-port", Integer.toString(port));
            portMapper = new Server(command, port, folder.resolve("epmd.log")).awaitListening();
        }
        return portMapper;
    }

    @Override
    public String described() {
        return "Debian's `rabbitmq-server` with the default settings, quorum queues and its Java client. It confirms a record that is synced to disk";
    }
}
