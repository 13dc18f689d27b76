package io.minikafka.doubles;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Brokers in processes of their own, with ids from 1 on. Each keeps its address and its data directory through restarts.
 *
 * <p>Threads: different threads may start and end different brokers.
 */
public final class ProcessCluster implements AutoCloseable {
    private final Path folder;
    private final List<Integer> founders;
    private final List<Node> nodes = new ArrayList<>();
    private final Map<Integer, BrokerProcess> processes = new ConcurrentSkipListMap<>();

    /** How one broker is started. A change applies from its next start. */
    public static final class Node {
        private final int port;
        private final Map<String, String> settings = new TreeMap<>();
        private final List<String> flags = new ArrayList<>();
        private List<String> program = BrokerProcess.classPathAndMain();
        private List<String> wrapper = List.of();
        private String host = "127.0.0.1";
        private Path data;

        private Node(int port, Path data) {
            this.port = port;
            this.data = data;
        }

        /** Sets what {@code java} needs to run the broker, in place of this class path. */
        public Node program(List<String> words) {
            program = words;
            return this;
        }

        /** Sets the program that runs {@code java} and becomes it, as {@code ip netns exec} does. */
        public Node wrapper(List<String> words) {
            wrapper = words;
            return this;
        }

        public Node host(String address) {
            host = address;
            flags.addAll(List.of("--host", address));
            return this;
        }

        public Node data(Path directory) {
            data = directory;
            return this;
        }

        /** Takes settings of the form {@code name=value}. */
        public Node set(String... assignments) {
            for (String assignment : assignments) {
                String[] parts = assignment.split("=", 2);
                settings.put(parts[0], parts[1]);
            }
            return this;
        }

        public Node unset(String name) {
            settings.remove(name);
            return this;
        }

        public Node flag(String flag) {
            flags.add(flag);
            return this;
        }
    }

    /** All brokers found the cluster. With only one port, the broker runs without a cluster. */
    public ProcessCluster(Path folder, List<Integer> ports) {
        this(folder, ports, ports.size());
    }

    /** The first {@code founderCount} brokers found the cluster, and the others can join it. */
    public ProcessCluster(Path folder, List<Integer> ports, int founderCount) {
        this.folder = folder;
        this.founders = IntStream.rangeClosed(1, founderCount).boxed().toList();
        for (int port : ports) {
            nodes.add(new Node(port, folder.resolve("broker-" + (nodes.size() + 1))));
        }
    }

    public Node node(int id) {
        return nodes.get(id - 1);
    }

    /** Gives all brokers these settings of the form {@code name=value}. */
    public ProcessCluster set(String... assignments) {
        nodes.forEach(node -> node.set(assignments));
        return this;
    }

    /** Starts these brokers together, and returns when they are ready. */
    public void start(int... ids) {
        launch(ids);
        awaitReady(ids);
    }

    /** Starts these brokers together with another {@linkplain Node#program program}, and returns when they are ready. */
    public void start(List<String> program, int... ids) {
        IntStream.of(ids).forEach(id -> node(id).program(program));
        start(ids);
    }

    /** Starts these brokers and waits for nothing. Fails if an assertion has failed in the previous process of one. */
    public void launch(int... ids) {
        for (int id : ids) {
            if (processes.containsKey(id)) {
                kill(id);
            }
            Node node = node(id);
            try {
                Files.createDirectories(folder);
                processes.put(id, BrokerProcess.launch(node.wrapper, node.program, folder, options(id)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private List<String> options(int id) {
        Node node = node(id);
        List<String> words = new ArrayList<>(List.of("--broker-id", "" + id, "--data-dir", node.data.toString()));
        words.addAll(List.of("--port", "" + node.port));
        if (nodes.size() > 1) {
            words.addAll(List.of("--cluster", addresses()));
        }
        node.settings.forEach((name, value) -> words.addAll(List.of("--set", name + "=" + value)));
        words.addAll(node.flags);
        return words;
    }

    /** A broker waits for the others, so a failure kills all and shows their logs. */
    public void awaitReady(int... ids) {
        try {
            IntStream.of(ids).forEach(id -> process(id).awaitReady());
        } catch (AssertionError e) {
            StringBuilder logs = new StringBuilder("the cluster did not start");
            processes.forEach((id, process) -> logs.append("\nbroker " + id + ": " + process.err()));
            killAll();
            throw new AssertionError(logs.toString(), e);
        }
    }

    /** Returns the process of one of the {@link #started} brokers. */
    public BrokerProcess process(int id) {
        return processes.get(id);
    }

    /** The brokers that were started, and not ended with {@link #stop} or {@link #kill}. */
    public Set<Integer> started() {
        return processes.keySet();
    }

    /** SIGTERM. Fails unless the broker stops cleanly. */
    public void stop(int id) {
        try (BrokerProcess process = processes.remove(id)) {
            int status = process.terminate();
            if (status != 143) {
                throw new AssertionError("broker " + id + " ended with " + status + ": " + process.err());
            }
        }
    }

    /** SIGKILL. */
    public void kill(int id) {
        processes.remove(id).close();
    }

    public int port(int id) {
        return node(id).port;
    }

    public Path data(int id) {
        return node(id).data;
    }

    /** The addresses of the founders. */
    public String addresses() {
        return addresses(founders);
    }

    public String addresses(Collection<Integer> ids) {
        return ids.stream().map(id -> node(id).host + ":" + port(id)).collect(Collectors.joining(","));
    }

    /** Kills all brokers at once. Their processes are checked at the next start, or by {@link #close}. */
    public void killAll() {
        processes.values().forEach(BrokerProcess::kill);
    }

    @Override
    public void close() {
        killAll();
        processes.values().forEach(BrokerProcess::close); // last, because it may throw
    }
}
