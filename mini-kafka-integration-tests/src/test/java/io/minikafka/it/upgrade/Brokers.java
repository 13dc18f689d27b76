package io.minikafka.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;

/** Calls the brokers of any release on these ports, until the leader or coordinator among them answers. */
record Brokers(List<Integer> ports, String login) {
    /** Stands for a method that returns all records of a partition, however they are divided into segments. */
    static final String READ = "read";

    Brokers(List<Integer> ports) {
        this(ports, "");
    }

    Brokers as(String user, String password) {
        return new Brokers(ports, "{user:'" + user + "',password:'" + password + "'}");
    }

    static ConditionFactory eventually() {
        return await().atMost(Duration.ofSeconds(90))
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50));
    }

    /** Returns the first result in which no element has failed. The parameters are a format string. */
    @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
    JsonNode call(String method, String params, Object... values) {
        String filled = values.length == 0 ? params : params.formatted(values);
        AtomicReference<JsonNode> result = new AtomicReference<>();
        eventually().untilAsserted(() -> {
            List<JsonNode> refusals = new ArrayList<>();
            for (int port : ports) {
                try (RawClient client = new RawClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))) {
                    if (!login.isEmpty()) {
                        client.call("authenticate", login).result();
                    }
                    JsonNode response = method.equals(READ)
                            ? read(client, RawClient.JSON.readTree(filled))
                            : client.call(method, filled).envelope();
                    if (!hasFailed(response)) {
                        result.set(response.get("result"));
                        return;
                    }
                    refusals.add(response);
                }
            }
            assertThat(refusals).as("%s %s", method, filled).isEmpty();
        });
        return result.get();
    }

    private static boolean hasFailed(JsonNode response) {
        return response.findValues("error").stream().anyMatch(JsonNode::isObject);
    }

    private static JsonNode read(RawClient client, JsonNode params) throws IOException {
        String partition = "topic:" + params.get("topic") + ",partition:" + params.get("partition");
        JsonNode response = client.call("listOffsets", "{partitions:[{" + partition + ",timestamp:'earliest'}]}")
                .envelope();
        long next = response.at("/result/partitions/0/offset").asLong();
        ArrayNode records = RawClient.JSON.createArrayNode();
        for (long offset = -1; next > offset && !hasFailed(response); ) {
            offset = next;
            response = client.call(
                            "fetch",
                            "{format:'json',maxWaitMs:0,isolationLevel:%s,partitions:[{%s,offset:%d}]}"
                                    .formatted(params.get("isolationLevel"), partition, offset))
                    .envelope();
            JsonNode found = response.at("/result/partitions/0");
            for (JsonNode record : found.path("records")) {
                records.add(record);
                next = record.get("offset").asLong() + 1;
            }
            next = found.path("nextOffset").asLong(next);
        }
        return hasFailed(response)
                ? response
                : RawClient.JSON.createObjectNode().set("result", records);
    }

    /** The committed values of a partition. */
    List<String> values(String topic, int partition) {
        return call(READ, "{topic:'%s',partition:%d,isolationLevel:'read_committed'}", topic, partition)
                .findValuesAsText("value");
    }

    void produce(String topic, int partition, String... records) {
        for (String record : records) {
            call(
                    "produce",
                    "{acks:'all',partitions:[{topic:'%s',partition:%d,records:[%s]}]}",
                    topic,
                    partition,
                    record);
        }
    }

    String addresses() {
        return ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    }

    /** Returns a producer that has fenced the earlier ones of its id. */
    KafkaProducer<String, String> producer(String transactionalId) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                addresses(),
                "transactional.id",
                transactionalId,
                "transaction.timeout.ms",
                900_000);
        KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        return producer;
    }
}
