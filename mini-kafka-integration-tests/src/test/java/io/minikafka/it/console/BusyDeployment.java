package io.minikafka.it.console;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.tls.ClusterKeyFiles;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * One secured broker or three, on which a transactional producer and a consumer keep working. The user {@code ann} may do everything
 * with the topics, groups and transactional ids that begin with her name, and nothing else.
 */
final class BusyDeployment {
    static final String PASSWORD = "the password of both";

    private static final Map<String, String> SETTINGS = Map.of(
            "authentication", "required",
            "authorization", "acl",
            "admin.password", PASSWORD,
            "num.network.threads", "1",
            "offsets.topic.num.partitions", "2",
            "transaction.state.log.num.partitions", "2");

    private final Path folder;
    private final TestCluster cluster; // null for one broker
    private final AtomicLong consumed = new AtomicLong();
    private final Thread clients = new Thread(this::work, "busy clients");
    private final MiniKafkaAdmin admin;
    private Broker broker; // that serves the console
    private int port;
    private volatile boolean isClosed;

    BusyDeployment(Path folder, int brokers) throws IOException {
        this(folder, brokers, Map.of());
    }

    BusyDeployment(Path folder, int brokers, Map<String, String> clusterSettings) throws IOException {
        this.folder = folder;
        Map<String, String> settings = new HashMap<>(SETTINGS);
        settings.putAll(clusterSettings);
        settings.putAll(Map.of(
                "tls",
                "auto",
                "replica.move.bytes.per.second",
                "1", // so that a move with records can be cancelled
                "tls.required",
                "false",
                "cluster.keystore.location",
                folder.resolve("cluster.p12").toString()));
        Files.createDirectories(folder);
        ClusterKeyFiles.make(folder.resolve("cluster.p12"), folder.resolve("cluster.pem"));
        cluster = brokers == 1 ? null : new TestCluster(folder, brokers, settings);
        if (isCluster()) {
            cluster.start(1, 2, 3);
            broker = cluster.broker(3);
        } else {
            start();
        }
        port = broker.address().getPort();
        admin = new MiniKafkaAdmin(login(Map.of()));
        call("createUser", "{'name':'ann','password':'" + PASSWORD + "'}");
        for (String type : List.of("TOPIC", "GROUP", "TRANSACTIONAL_ID")) {
            call(
                    "createAcls",
                    "{'acls':[{'principal':'User:ann','type':'" + type
                            + "','pattern':'PREFIXED','name':'ann','operation':'ALL'}]}");
        }
        call("createTopics", "{'topics':[{'name':'ann-busy','partitions':3}]}");
        clients.start();
    }

    boolean isCluster() {
        return cluster != null;
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    /** Of a broker of the cluster. */
    String addressOf(int id) {
        return TestBroker.addressOf(cluster.broker(id));
    }

    /** Stops the broker that serves the console. */
    void stop() {
        if (isCluster()) {
            cluster.stop(3);
        } else {
            broker.close();
        }
        broker = null;
    }

    /** Starts it, unless it runs. */
    void start() throws IOException {
        if (broker == null && isCluster()) {
            cluster.startUnsettled(3); // a throttled move of an earlier case may still run
            broker = cluster.broker(3);
        } else if (broker == null) {
            Stream<String> settings = SETTINGS.entrySet().stream().map(one -> one.getKey() + "=" + one.getValue());
            broker = TestBroker.start(
                    folder.resolve("data"),
                    Stream.concat(settings, Stream.of("port=" + port)).toArray(String[]::new));
        }
    }

    /** Returns when the clients have passed on another record. */
    void awaitWork() {
        long before = consumed.get();
        await().atMost(Duration.ofMinutes(1)).until(() -> consumed.get() > before);
    }

    /** Calls as the administrator, until there is no error. The params are JSON with ' for ". */
    JsonNode call(String method, String params) {
        return await().atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .ignoreException(CompletionException.class)
                .until(() -> ask(method, params), result -> result.findValue("error") == null);
    }

    /** Calls once, and may return the errors of elements. */
    JsonNode ask(String method, String params) {
        String forwarded =
                ("{'forward':true," + params.substring(1)).replace(",}", "}").replace('\'', '"');
        try {
            return RawClient.JSON.readTree(admin.rpc(method, forwarded).join());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Lets the broker refuse {@code ann} the settings of this topic. */
    void refuse(String topic) {
        Map<String, String> settings = login(Map.of());
        settings.put("user", "ann");
        try (MiniKafkaAdmin ann = new MiniKafkaAdmin(settings)) {
            ann.rpc("describeConfigs", "{\"topics\":[\"" + topic + "\"]}").join();
        }
    }

    private Map<String, String> login(Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(more);
        settings.putAll(Map.of(
                "bootstrap.servers",
                isCluster() ? cluster.bootstrap() : address(),
                "user",
                "admin",
                "password",
                PASSWORD));
        return settings;
    }

    private void work() {
        while (!isClosed) {
            try (var producer = new MiniKafkaProducer<>(
                            login(Map.of("transactional.id", "ann-busy")),
                            new StringSerializer(),
                            new StringSerializer());
                    var consumer = new MiniKafkaConsumer<>(
                            login(Map.of("group.id", "ann-busy")),
                            new StringDeserializer(),
                            new StringDeserializer())) {
                producer.initTransactions();
                consumer.subscribe(List.of("ann-busy"));
                while (!isClosed) {
                    producer.beginTransaction();
                    producer.send(new ProducerRecord<>("ann-busy", "work"));
                    producer.commitTransaction();
                    for (int records;
                            (records = consumer.poll(Duration.ofMillis(300)).count()) > 0; ) {
                        consumed.addAndGet(records);
                    }
                }
            } catch (BrokerException e) {
                System.out.println("The busy clients start again after " + e);
            }
        }
    }

    void close() throws IOException, InterruptedException {
        start();
        isClosed = true;
        clients.join();
        admin.close();
        if (isCluster()) {
            cluster.close();
        } else {
            broker.close();
        }
    }
}
