package io.minikafka.it.attacks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.Header;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.attacks.Attackers.Answers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A broker with a heap of 256 MB that is attacked for a while, and measured by others. */
final class AttackedBroker implements AutoCloseable {
    private static final Duration LENGTH = Duration.ofSeconds(Integer.getInteger("minikafka.attack.seconds", 1));

    /** How many answers each of the others gets at least, and within which time even on a busy machine. */
    private static final int ANSWERS = 10;

    private static final Duration STANDSTILL = Duration.ofSeconds(30);

    /** Whether nothing else runs on this machine. */
    private static final boolean IS_QUIET = Boolean.getBoolean("minikafka.quiet");

    private static final Logger LOG = LoggerFactory.getLogger(AttackedBroker.class);

    private final BrokerProcess process;

    private AttackedBroker(BrokerProcess process) {
        this.process = process;
    }

    static AttackedBroker start(Path folder, String... words) throws IOException {
        List<String> program = new ArrayList<>(List.of("-Xms16m", "-Xmx256m"));
        program.addAll(BrokerProcess.classPathAndMain());
        AttackedBroker broker = new AttackedBroker(BrokerProcess.start(program, folder.resolve("data"), words));
        broker.create("bystanders", "compressed");
        // A bystander reads the first record as JSON. If the writer of 300 KB came first, that would be long work.
        broker.produce("bystanders", Compression.NONE, new byte[100], List.of());
        broker.produce("compressed", Compression.GZIP, new byte[10_000], List.of());
        if (IS_QUIET) {
            broker.warmUp();
        }
        return broker;
    }

    /** How long others wait is measured when Java has compiled what serves them. */
    private void warmUp() {
        try (Bystanders first = new Bystanders(process.address())) {
            await().atMost(STANDSTILL).until(() -> first.all().stream().allMatch(client -> client.count() >= 100));
        }
    }

    /** Creates topics with one partition. */
    void create(String... topics) throws IOException {
        for (String topic : topics) {
            call("createTopics", "{topics:[{name:'" + topic + "',partitions:1}]}");
        }
    }

    /** The result of one request of a client of its own. */
    JsonNode call(String method, String params) throws IOException {
        try (RawClient client = process.connect()) {
            return client.call(method, params).result();
        }
    }

    InetSocketAddress address() {
        return process.address();
    }

    long pid() {
        return process.pid();
    }

    @Override
    public void close() {
        process.close();
    }

    static String fetch(String topic) {
        return "{format:'json',maxWaitMs:0,partitions:[{topic:'" + topic
                + "',partition:0,offset:0,maxBytes:50000000}]}";
    }

    /** Writes one record. */
    void produce(String topic, Compression compression, byte[] value, List<Header> headers) throws IOException {
        produce(topic, Bystanders.batch(compression, value, headers));
    }

    void produce(String topic, byte[] batches) throws IOException {
        try (RawClient client = process.connect()) {
            String params = "{partitions:[{topic:'" + topic + "',partition:0,size:" + batches.length + "}]}";
            assertThat(client.call("produce", params, batches).result().at("/partitions/0/error"))
                    .isEmpty();
        }
    }

    /** A request in JSON-RPC. */
    static byte[] rpc(String method, String params) {
        try {
            String json = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"" + method + "\",\"params\":"
                    + RawClient.JSON.readTree(params) + "}";
            return RawClient.frame(json.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new IllegalArgumentException(params, e);
        }
    }

    static byte[] repeated(int times, IntFunction<byte[]> request) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int i = 0; i < times; i++) {
            all.writeBytes(request.apply(i));
        }
        return all.toByteArray();
    }

    /** The attackers come from the same host as all others. */
    void assertOthersGoOn(int attackers, byte[] bytes, Answers answers) throws Exception {
        assertOthersGoOn("127.0.0.1", attackers, bytes, answers);
    }

    /**
     * Some connections of {@code host} send these bytes as fast as they can. All other clients must still get answers. How quickly they get
     * them says something about the broker only where nothing else runs, so that is checked only with {@code
     * -Dminikafka.quiet=true}.
     */
    @SuppressWarnings("try") // the attackers only have to be there
    void assertOthersGoOn(String host, int attackers, byte[] bytes, Answers answers) throws Exception {
        try (Attackers ignored = Attackers.start(process.address(), host, attackers, bytes, answers);
                Bystanders others = new Bystanders(process.address())) {
            process.letRun(LENGTH);
            await().atMost(STANDSTILL)
                    .untilAsserted(() -> assertThat(others.all())
                            .allSatisfy(client -> assertThat(client.count())
                                    .as(client.toString())
                                    .isGreaterThanOrEqualTo(ANSWERS)));
            others.all().forEach(client -> LOG.info("{}", client));
            if (IS_QUIET) {
                assertQuick(others.all());
            }
        }
        await().untilAsserted(() ->
                assertThat(metric("minikafka_connections")).as("the test's own").isOne());
        await().untilAsserted(() ->
                assertThat(metric("minikafka_network_memory_held_bytes")).isZero());
        assertThat(process.err()).doesNotContain("OutOfMemory");
    }

    private static void assertQuick(List<Bystanders.Measured> others) {
        for (Bystanders.Measured client : others) {
            assertThat(client.median()).as(client.toString()).isLessThan(Duration.ofMillis(100));
            assertThat(client.longest()).as(client.toString()).isLessThan(Duration.ofSeconds(1));
        }
    }

    private long metric(String name) throws IOException {
        try (RawHttp http = new RawHttp(process.address())) {
            return http.get("/metrics")
                    .body()
                    .lines()
                    .filter(line -> line.startsWith(name + " "))
                    .mapToLong(line -> (long) Double.parseDouble(line.substring(line.indexOf(' '))))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
