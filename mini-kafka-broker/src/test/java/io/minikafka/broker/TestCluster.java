package io.minikafka.broker;

import static org.awaitility.Awaitility.await;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.cluster.MemoryQuorum;
import io.minikafka.broker.cluster.QuorumMetadata;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.request.RequestHook;
import io.minikafka.broker.security.LoginPolicy;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Brokers of one cluster in this JVM, with real ports and data folders. Their metadata log is a {@link MemoryQuorum}. */
public final class TestCluster implements AutoCloseable {
    private final Path folder;
    private final Map<String, String> settings;
    private final List<Integer> ports;
    private int founders;
    private final MemoryQuorum quorum = new MemoryQuorum();
    private final NavigableMap<Integer, CompletableFuture<Broker>> brokers = new TreeMap<>(); // that start or run
    private final Map<Integer, FileSystem> disks = new HashMap<>();
    private final Map<Integer, RequestHook> hooks = new HashMap<>();
    private BrokerClock clock = BrokerClock.system();

    /**
     * @param size how many addresses the list of brokers has. Nobody listens there yet
     * @param settings of all brokers; {@code {id}} in a value stands for the id of the broker
     */
    public TestCluster(Path folder, int size, Map<String, String> settings) {
        this.folder = folder;
        this.settings = settings;
        this.ports = FreePorts.choose(size);
        this.founders = size;
    }

    /** Starts brokers 1 to {@code size} together. */
    public static TestCluster start(Path folder, int size) {
        TestCluster cluster = new TestCluster(folder, size, Map.of());
        try {
            cluster.start(IntStream.rangeClosed(1, size).toArray());
            return cluster;
        } catch (Throwable t) {
            cluster.close();
            throw t;
        }
    }

    /** Starts one broker, for a test whose brokers need different settings. The caller stops it. */
    public static Broker startBroker(BrokerConfig config, MemoryQuorum quorum) throws IOException {
        return Broker.start(
                config, FileSystem.local(), BrokerClock.system(), Optional.empty(), LoginPolicy.OPEN, () -> quorum);
    }

    /** Only the first {@code count} brokers are in the lists of the brokers. The others join later. */
    public TestCluster foundedBy(int count) {
        founders = count;
        return this;
    }

    /** The broker uses {@code disk} from its next start on. */
    public TestCluster withDisk(int id, FileSystem disk) {
        disks.put(id, disk);
        return this;
    }

    /** For the brokers that start from now on. */
    public TestCluster withClock(BrokerClock shared) {
        clock = shared;
        return this;
    }

    /** The requests of the broker pass {@code hook} from its next start on. */
    public TestCluster withHook(int id, RequestHook hook) {
        hooks.put(id, hook);
        return this;
    }

    /** Starts these brokers at the same time. If all brokers run then, it waits until the cluster {@linkplain #awaitSettled has settled}. */
    public void start(int... ids) {
        startUnsettled(ids);
        if (SettledCluster.isComplete(running())) {
            awaitSettled();
        }
    }

    /** The same for a test that needs the time before that, or whose cluster cannot settle. Returns when each broker knows that all run. */
    public void startUnsettled(int... ids) {
        List<CompletableFuture<Broker>> starting =
                IntStream.of(ids).mapToObj(this::startLater).toList();
        starting.forEach(CompletableFuture::join);
        awaitMetadata();
    }

    /** Begins to start a broker. It is stopped with the cluster. */
    public CompletableFuture<Broker> startLater(int id) {
        CompletableFuture<Broker> started = new CompletableFuture<>();
        Thread thread = new Thread(
                () -> {
                    try {
                        started.complete(Broker.start(
                                config(id),
                                disks.getOrDefault(id, FileSystem.local()),
                                clock,
                                Optional.ofNullable(hooks.get(id)),
                                LoginPolicy.OPEN,
                                () -> quorum));
                    } catch (Throwable t) {
                        started.completeExceptionally(t);
                    }
                },
                "start of broker " + id);
        thread.start();
        brokers.put(id, started);
        return started;
    }

    public BrokerConfig config(int id) {
        Map<String, String> properties = new HashMap<>(Map.of(
                "broker.id", Integer.toString(id),
                "port", Integer.toString(ports.get(id - 1)),
                "data.dir", dataFolder(id).toString(),
                "cluster.brokers", bootstrap(founders)));
        settings.forEach((name, value) -> properties.put(name, value.replace("{id}", Integer.toString(id))));
        return BrokerConfig.of(properties);
    }

    public Path dataFolder(int id) {
        return folder.resolve("broker-" + id);
    }

    /** The addresses of all brokers, for clients. */
    public String bootstrap() {
        return bootstrap(ports.size());
    }

    private String bootstrap(int count) {
        return ports.stream().limit(count).map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    }

    public Broker broker(int id) {
        return brokers.get(id).join();
    }

    public MemoryQuorum quorum() {
        return quorum;
    }

    /** Stops a broker cleanly. */
    public void stop(int id) {
        brokers.remove(id).join().close();
    }

    /** See {@link SettledCluster#awaitSettled}. */
    public void awaitSettled() {
        awaitMetadata();
        SettledCluster.awaitSettled(running());
    }

    /** Returns when all running brokers know that the broker is in this state. */
    public void awaitState(int id, BrokerImage.State state) {
        awaitEverywhere(() -> {
            BrokerImage broker = quorum.image().brokers().get(id);
            return broker != null && broker.state() == state;
        });
    }

    /** Waits for a condition on the metadata of the quorum or of one broker. Afterwards, a test may ask any broker. */
    public void awaitEverywhere(Callable<Boolean> condition) {
        await().until(condition);
        awaitMetadata();
    }

    /**
     * Returns when all running brokers have applied what has been decided so far. The response to an administrator's change
     * waits for that too, but nothing does when a broker joins or is fenced, an ISR changes, or a move ends.
     */
    public void awaitMetadata() {
        running().forEach((id, broker) -> awaitMetadata(quorum, id, broker));
    }

    /** The same for one broker. Does not wait for a single broker, or for one that the decisions cannot reach. */
    public static void awaitMetadata(MemoryQuorum quorum, int id, Broker broker) {
        if (broker.metadata() instanceof QuorumMetadata metadata) {
            long version = quorum.image().version();
            await("version " + version + " of the metadata at broker " + id)
                    .pollDelay(Duration.ZERO)
                    .dontCatchUncaughtExceptions() // another thread of the test may be waiting too
                    .until(() -> metadata.applied() >= version || !quorum.reaches(id));
        }
    }

    private Map<Integer, Broker> running() {
        Map<Integer, Broker> running = new TreeMap<>();
        brokers.forEach((id, start) -> {
            if (runs(start)) {
                running.put(id, start.join());
            }
        });
        return running;
    }

    private static boolean runs(CompletableFuture<Broker> start) {
        return start.isDone() && !start.isCompletedExceptionally();
    }

    /** The controller is one of the first brokers. It ends last, because each election takes time. */
    @Override
    public void close() {
        CompletableFuture.allOf(brokers.values().toArray(new CompletableFuture<?>[0]))
                .orTimeout(40, TimeUnit.SECONDS)
                .handle((all, failure) -> null)
                .join();
        brokers.values().removeIf(start -> !runs(start));
        List.copyOf(brokers.descendingKeySet()).forEach(this::stop);
        quorum.close();
    }
}
