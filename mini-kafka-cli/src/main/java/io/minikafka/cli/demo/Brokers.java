package io.minikafka.cli.demo;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The broker of the demo, or the three brokers of its cluster. Threads: the main thread. */
final class Brokers {
    private static final Duration START_LIMIT = Duration.ofMinutes(2); // a new cluster grows first
    private static final int LOOK_MS = 10;
    private static final Pattern READY = Pattern.compile("mini-kafka ready: ");

    /** The demo avoids ephemeral ports, because the system could give one to another program before the broker binds it. */
    private static final int FIRST_PORT = 10_000;

    private static final int LAST_PORT = 10_999;
    private static final int PORT_ATTEMPTS = 1_000;

    private final Workspace workspace;
    private final List<String> java;
    private final Map<Integer, Child> running = new TreeMap<>();
    private final List<Integer> ports;

    /**
     * @param java the command of a broker, without its arguments
     * @param count of brokers; more than one form a cluster
     */
    Brokers(Workspace workspace, List<String> java, int count) throws IOException {
        this.workspace = workspace;
        this.java = java;
        this.ports = freePorts(count);
    }

    private static List<Integer> freePorts(int count) throws IOException {
        List<Integer> free = ThreadLocalRandom.current()
                .ints(PORT_ATTEMPTS, FIRST_PORT, LAST_PORT + 1)
                .distinct()
                .filter(Brokers::isFree)
                .limit(count)
                .boxed()
                .toList();
        if (free.size() < count) {
            throw new IOException("too few ports from " + FIRST_PORT + " to " + LAST_PORT + " are free at 127.0.0.1");
        }
        return free;
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    /** Of all brokers, for clients. */
    String addresses() {
        return ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    }

    int count() {
        return ports.size();
    }

    /** Returns when all are ready. */
    void start(Console console) throws DemoException, IOException, InterruptedException {
        for (int id = 1; id <= ports.size(); id++) {
            List<String> command = new ArrayList<>(java);
            command.addAll(List.of(
                    "--ignore-environment",
                    "--broker-id",
                    Integer.toString(id),
                    "--port",
                    Integer.toString(ports.get(id - 1)),
                    "--data-dir",
                    workspace.file("data-" + id).toString()));
            if (ports.size() > 1) {
                command.addAll(List.of("--cluster", addresses()));
            }
            running.put(
                    id,
                    workspace.start(
                            ports.size() > 1 ? "broker " + id : "broker", command, Files.createFile(output(id))));
        }
        long deadline = System.nanoTime() + START_LIMIT.toNanos();
        while (!areReady()) {
            workspace.check();
            if (System.nanoTime() > deadline) {
                throw new DemoException("the brokers were not ready in " + START_LIMIT.toSeconds() + " s");
            }
            console.progress(ports.size() > 1 ? "starting %d brokers ..." : "starting a broker ...", ports.size());
            TimeUnit.MILLISECONDS.sleep(LOOK_MS);
        }
    }

    private Path output(int id) {
        return workspace.file("broker-" + id + ".out");
    }

    private boolean areReady() throws IOException {
        for (int id : running.keySet()) {
            if (!READY.matcher(Files.readString(output(id))).find()) {
                return false;
            }
        }
        return true;
    }

    void kill(int id) throws InterruptedException {
        running.remove(id).kill();
    }

    void stop() throws DemoException, IOException, InterruptedException {
        running.values().forEach(Child::terminate);
        for (Child broker : running.values()) {
            broker.awaitEnd();
        }
    }
}
