package io.minikafka.it.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.TestBatches;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** What a client does with a topic of {@link #RECORDS} numbered records, of which the broker has nothing in the page cache. */
enum DiskUser {
    KAFKA_CONSUMER((broker, topic) -> consume(broker, topic, Map.of())),
    KAFKA_CONSUMER_WITH_TLS((broker, topic) -> consume(
            broker,
            topic,
            Map.of(
                    "security.protocol", "SSL",
                    "ssl.truststore.type", "PEM",
                    "ssl.truststore.location",
                            broker.state()
                                    .registry()
                                    .partitions()
                                    .iterator()
                                    .next()
                                    .log()
                                    .folder()
                                    .resolveSibling("tls/broker.pem")
                                    .toString()))),
    KAFKA_CONSUMER_OF_COMMITTED((broker, topic) -> consume(broker, topic, Map.of("isolation.level", "read_committed"))),
    KAFKA_CONSUMER_THAT_NEVER_WAITS((broker, topic) -> consume(broker, topic, Map.of("fetch.max.wait.ms", 0))),
    KAFKA_LOOKUP_OF_LATEST_RECORD((broker, topic) -> {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", TestBroker.addressOf(broker)))) {
            TopicPartition partition = new TopicPartition(topic, 0);
            assertThat(admin.listOffsets(Map.of(partition, OffsetSpec.maxTimestamp()))
                            .partitionResult(partition)
                            .get()
                            .offset())
                    .isEqualTo(DiskUser.RECORDS - 1);
        }
    }),
    FETCH_OF_BATCHES((broker, topic) -> {
        try (RawClient client = new RawClient(broker.address())) {
            byte[] batches =
                    client.call("fetch", "{maxWaitMs:0," + at(topic) + "}").attachment();
            assertThat(TestBatches.values(batches)).containsEntry((long) DiskUser.MIDDLE, value(DiskUser.MIDDLE));
        }
    }),
    FETCH_IN_JSON(
            (broker, topic) -> assertMiddle(call(broker, "fetch", "{maxWaitMs:0,format:'json'," + at(topic) + "}"))),
    /** It skips aborted batches, of which each read gets only a few. */
    FETCH_IN_JSON_OF_COMMITTED((broker, topic) -> assertThat(call(
                            broker,
                            "fetch",
                            "{maxWaitMs:0,format:'json',isolationLevel:'read_committed',partitions:[{topic:'" + topic
                                    + "',partition:0,maxBytes:20000,offset:" + DiskUser.RECORDS + "}]}")
                    .findValuesAsText("value"))
            .containsExactly("committed")),
    FETCH_OVER_HTTP((broker, topic) -> {
        try (RawHttp http = new RawHttp(broker.address())) {
            assertMiddle(http.rpc("fetch", "{maxWaitMs:0,format:'json'," + at(topic) + "}"));
        }
    }),
    SEARCH((broker, topic) ->
            assertMiddle(call(broker, "fetch", "{maxWaitMs:0,format:'json',search:'record'," + at(topic) + "}"))),
    LOOKUP_BY_TIME((broker, topic) -> assertThat(call(
                            broker,
                            "listOffsets",
                            "{partitions:[{topic:'" + topic + "',partition:0,timestamp:" + timestamp(DiskUser.MIDDLE)
                                    + "}]}")
                    .at("/partitions/0/offset")
                    .asLong())
            .isEqualTo(DiskUser.MIDDLE)),
    HTTP_STREAM((broker, topic) -> {
        try (RawHttp http = new RawHttp(broker.address())) {
            http.send(http.head("GET", "/topics/" + topic + "/stream?from=" + DiskUser.MIDDLE) + "\r\n");
            http.readHead();
            for (int offset = DiskUser.MIDDLE; offset < DiskUser.RECORDS; offset++) {
                assertThat(http.readRecord().json().get("value").asText()).isEqualTo(value(offset));
            }
        }
    }),
    QUEUE_WORKER((broker, topic) -> assertThat(
                    call(broker, "receive", "{group:'workers',topics:['" + topic + "'],maxWaitMs:60000,maxRecords:1}")
                            .findValuesAsText("value"))
            .hasSize(1)),
    /** Its first append opens the file, and its second begins a segment. */
    PRODUCER((broker, topic) -> {
        for (String value : List.of("small", "x".repeat(DiskUser.SEGMENT_BYTES / 2))) {
            JsonNode written = call(
                    broker,
                    "produce",
                    "{partitions:[{topic:'" + topic + "',partition:0,records:[{value:'" + value + "'}]}]}");
            assertThat(written.at("/partitions/0/baseOffset").asLong()).isGreaterThanOrEqualTo(DiskUser.RECORDS);
        }
    }),
    DELETION((broker, topic) -> assertThat(
                    call(broker, "deleteTopics", "{topics:['" + topic + "']}").findValues("error"))
            .isEmpty());

    /** They fill more than one segment. */
    static final int RECORDS = 1500;

    static final int SEGMENT_BYTES = 1 << 20;
    private static final int MIDDLE = 400;
    private static final long FIRST_MS = System.currentTimeMillis() - RECORDS;

    private interface Use {
        void run(Broker broker, String topic) throws Exception;
    }

    @SuppressWarnings("ImmutableEnumChecker") // a lambda without state
    private final Use use;

    DiskUser(Use use) {
        this.use = use;
    }

    /** Fails unless it gets the right response. */
    void use(Broker broker, String topic) throws Exception {
        use.run(broker, topic);
    }

    static String value(int offset) {
        return "record " + offset + " " + "x".repeat(1000);
    }

    static long timestamp(int offset) {
        return FIRST_MS + offset;
    }

    static JsonNode call(Broker broker, String method, String params) throws IOException {
        try (RawClient client = new RawClient(broker.address())) {
            return client.call(method, params).result();
        }
    }

    private static String at(String topic) {
        return "partitions:[{topic:'" + topic + "',partition:0,offset:" + MIDDLE + "}]";
    }

    private static void assertMiddle(JsonNode result) {
        assertThat(result.findValuesAsText("value")).startsWith(value(MIDDLE));
    }

    private static void consume(Broker broker, String topic, Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("bootstrap.servers", "localhost:" + broker.address().getPort());
        settings.put("max.partition.fetch.bytes", 100_000);
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            consumer.seek(new TopicPartition(topic, 0), MIDDLE);
            while (values.size() < RECORDS - MIDDLE) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
            }
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
        assertThat(values)
                .startsWith(IntStream.range(MIDDLE, RECORDS)
                        .mapToObj(DiskUser::value)
                        .toArray(String[]::new));
    }
}
