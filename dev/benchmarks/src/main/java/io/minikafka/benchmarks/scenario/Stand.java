package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.CpuTimes;
import io.minikafka.benchmarks.system.Home;
import io.minikafka.benchmarks.system.Http;
import io.minikafka.benchmarks.system.Server;
import io.minikafka.benchmarks.system.SlowDisk;
import io.minikafka.benchmarks.worker.WorkerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/**
 * Runs one system during one benchmark: its broker and the process of its clients. Both start at their first use and
 * keep running for all runs, so that they are warm.
 */
public final class Stand implements AutoCloseable {
    /** The heap of both brokers and both clients. */
    public static final List<String> HEAP = List.of("-Xms1g", "-Xmx1g");

    private final BrokerSystem system;
    private final String clients;
    private final Path folder;
    private final int seconds;
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final List<Server> keptBrokers = new ArrayList<>();
    private List<Server> brokers = List.of();
    private WorkerProcess worker;
    private int topics;

    /**
     * Creates the folder.
     *
     * @param clients the id of the system whose clients are used
     * @param seconds the duration of a run
     */
    public Stand(BrokerSystem system, String clients, Path folder, int seconds) {
        this.system = system;
        this.clients = clients;
        this.folder = folder;
        this.seconds = seconds;
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public BrokerSystem system() {
        return system;
    }

    public boolean ours() {
        return system.ours();
    }

    /** The duration of a run. */
    public int seconds() {
        return seconds;
    }

    /** Where the data and the logs of this system are. */
    public Path folder() {
        return folder;
    }

    /** Creates and prepares a data folder for a broker that the benchmark starts itself. */
    public Path newFolder() throws IOException {
        Path created = Files.createTempDirectory(folder, "run");
        system.prepare(created);
        return created;
    }

    /** A stand for processes that end before this one does. It deletes what the last part of that name has left. */
    Stand part(String name) throws IOException {
        Folders.delete(folder.resolve(name));
        return new Stand(system, clients, folder.resolve(name), seconds);
    }

    /** Returns the broker of this benchmark, which has a heap of 1 GiB. After {@link #startCluster}, it is the first one. */
    public Server server() {
        if (brokers.isEmpty()) {
            system.prepare(folder);
            brokers = List.of(keep(system.start(folder, Map.of(), HEAP).awaitListening()));
        }
        return brokers.get(0);
    }

    /** Starts three brokers in place of one. They have the heap of their start scripts, and give each topic three replicas. */
    void startCluster() throws IOException {
        brokers = system.startCluster(folder, Map.of());
        brokers.forEach(this::keep);
        brokers.forEach(Server::awaitListening);
        if (ours()) { // a topic would begin with fewer replicas while a broker has not joined
            for (Server broker : brokers) {
                Http.await("GET", broker.port(), "/health/in-sync");
            }
        }
    }

    /** Mounts a volume of this size as the data directory of each broker. They are unmounted after the brokers have ended. */
    List<SlowDisk> mountSlowDisks(int brokerCount, int mebibytes) throws IOException {
        List<SlowDisk> disks = new ArrayList<>();
        for (int i = 0; i < brokerCount; i++) {
            disks.add(keep(SlowDisk.mountAt(folder.resolve(brokerCount == 1 ? "data" : "data-" + i), mebibytes)));
        }
        return disks;
    }

    /** The CPU time of the broker, or of all three. */
    double brokerCpuSeconds() {
        server();
        return brokers.stream()
                .mapToDouble(broker -> broker.figures().cpuSeconds())
                .sum();
    }

    /** Of the brokers that keep running between the runs. */
    public CpuTimes timesOfBrokers() {
        return CpuTimes.of(brokerPids());
    }

    /** Of those brokers and the process of the clients. */
    public CpuTimes timesOfAll() {
        List<Long> pids = new ArrayList<>(brokerPids());
        if (worker != null) {
            pids.add(worker.pid());
        }
        return CpuTimes.of(pids);
    }

    private List<Long> brokerPids() {
        return keptBrokers.stream().filter(Server::isAlive).map(Server::pid).toList();
    }

    /** Returns the process of the clients. */
    public WorkerProcess worker() {
        if (worker == null) {
            startWorker(Home.classPath());
        }
        return worker;
    }

    /** Starts the process of the clients before its first use, to give it other libraries. */
    void startWorker(String classPath) {
        worker = keep(new WorkerProcess(clients, HEAP, classPath, logFile("worker")));
    }

    /** The log file of a process. */
    public Path logFile(String process) {
        return folder.resolve(process + ".log");
    }

    /** Returns an unused topic name. */
    public String newTopic() {
        topics++;
        return "bench-" + topics;
    }

    /** Kills the broker when this object is closed. The last broker of Kafka's cluster would wait a minute for the others. */
    public Server keep(Server broker) {
        open.push(broker::kill);
        keptBrokers.add(broker);
        return broker;
    }

    /** Closes the object together with this one. */
    public <T extends AutoCloseable> T keep(T closeable) {
        open.push(closeable);
        return closeable;
    }

    /** Ends all processes. The data stays in the folder. */
    @Override
    public void close() {
        while (!open.isEmpty()) {
            try {
                open.pop().close();
            } catch (Exception e) {
                throw new IllegalStateException("could not stop a process of " + system.name(), e);
            }
        }
    }
}
