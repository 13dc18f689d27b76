package io.minikafka.it.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.cluster.MemoryQuorum;
import io.minikafka.broker.config.CommandLineOptions;
import io.minikafka.broker.feature.bucket.core.Bucket;
import io.minikafka.broker.feature.bucket.core.PointHead;
import io.minikafka.broker.feature.bucket.restore.RestoreCommand;
import io.minikafka.broker.feature.bucket.store.FolderStore;
import io.minikafka.doubles.ProcessCluster;
import io.minikafka.doubles.RawClient;
import io.minikafka.testing.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;

/** The options and directories of brokers that share a bucket. It runs them in this process, and sends requests to them wherever they run. */
final class ClusterNodes implements AutoCloseable {
    final MemoryQuorum quorum = new MemoryQuorum();

    private final Path folder;
    private final List<Integer> ports;
    private final Map<Integer, Map<String, String>> settings = new ConcurrentHashMap<>();
    private final List<String> flags = new ArrayList<>();
    private final NavigableMap<Integer, Broker> running = new ConcurrentSkipListMap<>();
    private volatile boolean isClosed;

    ClusterNodes(Path folder, int size) {
        this.folder = folder;
        this.ports = FreePorts.choose(size);
    }

    static ConditionFactory eventually() {
        return await().atMost(Duration.ofSeconds(60)).pollDelay(Duration.ZERO).pollInSameThread();
    }

    /** Changes a setting for the next start of a broker; null removes it. */
    void set(int id, String name, String value) {
        settingsOf(id).compute(name, (same, earlier) -> value);
    }

    void setAll(String name, String value) {
        IntStream.rangeClosed(1, ports.size()).forEach(id -> set(id, name, value));
    }

    void addFlag(String flag) {
        flags.add(flag);
    }

    private Map<String, String> settingsOf(int id) {
        return settings.computeIfAbsent(
                id,
                same -> new TreeMap<>(Map.of(
                        "cluster.brokers", addresses(),
                        "bucket.url", url(),
                        "bucket.interval.ms", "200",
                        "offsets.topic.num.partitions", "2",
                        "transaction.state.log.num.partitions", "2")));
    }

    List<String> options(int id) {
        List<String> words = new ArrayList<>(
                List.of("--broker-id", "" + id, "--port", "" + port(id), "--data-dir", data(id).toString()));
        settingsOf(id).forEach((name, value) -> words.addAll(List.of("--set", name + "=" + value)));
        words.addAll(flags);
        return words;
    }

    /** Returns the same brokers as processes, with the settings that they have now. None is started. */
    ProcessCluster asProcesses() {
        ProcessCluster cluster = new ProcessCluster(folder, ports);
        for (int id = 1; id <= ports.size(); id++) {
            ProcessCluster.Node node = cluster.node(id);
            settingsOf(id).forEach((name, value) -> node.set(name + "=" + value));
            node.unset("cluster.brokers"); // it passes the same addresses with --cluster
            flags.forEach(node::flag);
        }
        return cluster;
    }

    int port(int id) {
        return ports.get(id - 1);
    }

    String addresses() {
        return ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    }

    String url() {
        return "file://" + folder.resolve("bucket");
    }

    Path data(int id) {
        return folder.resolve("broker-" + id);
    }

    /** Starts these brokers at the same time, and returns when all are ready and each broker knows that. */
    void start(int... ids) {
        IntStream.of(ids).mapToObj(this::startLater).toList().forEach(CompletableFuture::join);
        awaitMetadata();
    }

    /**
     * Starts all brokers with broker 1 as the only controller, so that a test may stop all others. Broker 1 starts first, because the
     * offsets topic is placed on the first brokers that are active, and a save needs that topic's leaders.
     */
    void startWithOneController() {
        setAll("cluster.brokers", null);
        setAll("controller.quorum.voters", "1@127.0.0.1:" + port(1));
        set(1, "cluster.joinable", "true");
        IntStream.rangeClosed(2, ports.size()).forEach(id -> set(id, "process.roles", "broker"));
        start(1);
        start(IntStream.rangeClosed(2, ports.size()).toArray());
    }

    /** As {@link TestCluster#awaitMetadata()}, for the brokers in this process. */
    void awaitMetadata() {
        running.forEach((id, broker) -> TestCluster.awaitMetadata(quorum, id, broker));
    }

    CompletableFuture<Void> startLater(int id) {
        return CompletableFuture.runAsync(
                        () -> {
                            try {
                                Broker broker = TestCluster.startBroker(
                                        CommandLineOptions.parse(options(id).toArray(new String[0]))
                                                .config(),
                                        quorum);
                                running.put(id, broker);
                                if (isClosed) { // the test has given up waiting
                                    broker.close();
                                    return;
                                }
                                broker.awaitReady();
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        },
                        task -> new Thread(task, "start of broker " + id).start())
                .orTimeout(90, TimeUnit.SECONDS);
    }

    /** Stops these brokers at the same time. */
    void stop(int... ids) {
        IntStream.of(ids)
                .mapToObj(id -> CompletableFuture.runAsync(
                        running.remove(id)::close, task -> new Thread(task, "stop of broker " + id).start()))
                .toList()
                .forEach(CompletableFuture::join);
    }

    /** Runs {@code restore} with the options of a broker, requires success, and returns the output. */
    String restore(int id, String... own) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
        int status = RestoreCommand.run(
                Stream.concat(Stream.of(own), options(id).stream()).toArray(String[]::new), out, out);
        assertThat(status).as(text.toString(StandardCharsets.UTF_8)).isZero();
        return text.toString(StandardCharsets.UTF_8);
    }

    PointHead newestPoint() throws IOException {
        try (FolderStore store = new FolderStore(folder.resolve("bucket"))) {
            Bucket bucket = new Bucket(url(), store);
            return bucket.point(bucket.newestNumber()).head();
        }
    }

    /** Returns the whole response. */
    JsonNode call(int id, String method, String params) throws IOException {
        try (RawClient client = new RawClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), port(id)))) {
            return client.call(method, params).envelope();
        }
    }

    /** Repeats a request until neither it nor any of its elements fails, and returns the result. */
    JsonNode insist(int id, String method, String params) {
        return eventually()
                .until(() -> call(id, method, params), response -> response.findValue("error") == null)
                .get("result");
    }

    /** Creates a topic with one partition on these brokers. */
    void createTopic(String name, String replicas, String configs) {
        insist(
                1,
                "createTopics",
                "{topics:[{name:'%s',replicationFactor:%d,replicas:[{brokers:[%s]}],configs:{%s}}]}"
                        .formatted(name, replicas.split(",").length, replicas, configs));
    }

    static String records(String topic, String... values) {
        return Stream.of(values)
                .map(value -> "{key:'k',value:'" + value + "'}")
                .collect(Collectors.joining(
                        ",", "{acks:'all',partitions:[{topic:'" + topic + "',partition:0,records:[", "]}]}"));
    }

    void produce(int id, String topic, String... values) {
        insist(id, "produce", records(topic, values));
    }

    List<String> values(int id, String topic) {
        return insist(
                        id,
                        "fetch",
                        "{format:'json',maxWaitMs:0,partitions:[{topic:'" + topic + "',partition:0,offset:0}]}")
                .findValuesAsText("value");
    }

    /** The first partition of a topic in the metadata of a broker. */
    JsonNode partition(int id, String topic) {
        return insist(id, "metadata", "{topics:['" + topic + "']}").at("/topics/0/partitions/0");
    }

    long save(int id) {
        return insist(id, "saveBucket", "{}").get("savedUpToMs").asLong();
    }

    JsonNode describe(int id) {
        return insist(id, "describeBucket", "{}");
    }

    void awaitFault(int id, String... parts) {
        eventually()
                .untilAsserted(
                        () -> assertThat(describe(id).get("faults").toString()).contains(parts));
    }

    static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    @Override
    public void close() {
        isClosed = true;
        List.copyOf(running.descendingKeySet()).forEach(this::stop);
        quorum.close();
    }
}
