package io.minikafka.it.running;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.broker.request.RedactedJson;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.TestBroker;
import io.minikafka.it.clients.Clients;
import io.minikafka.producer.ProducerRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The log of requests shows all three protocols, and no record's content. {@code SecretsTest} looks for passwords and tokens in it. */
@Timeout(120)
final class RequestLogTest {
    private static final String LOGGER = "io.minikafka.requests";
    private static final String MARK = "HideMe";

    private final Logger logger = (Logger) LoggerFactory.getLogger(LOGGER);
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            lines.add(event.getFormattedMessage().replace('"', '\''));
        }
    };

    @TempDir
    Path data;

    private Broker broker;

    @BeforeEach
    void start() throws IOException {
        broker = TestBroker.start(data, "offsets.topic.num.partitions=1", "group.initial.rebalance.delay.ms=0");
        appender.start();
        logger.addAppender(appender);
        logger.setAdditive(false);
        logger.setLevel(Level.TRACE);
    }

    @AfterEach
    void stop() {
        logger.setLevel(null);
        logger.setAdditive(true);
        logger.detachAppender(appender);
        broker.close();
        assertThat(lines).noneMatch(line -> line.contains(MARK) || line.contains("\n"));
    }

    @Test
    void showsJsonRpc() throws IOException {
        try (var producer = new Clients(TestBroker.addressOf(broker)).producer();
                RawClient client = new RawClient(broker.address())) {
            producer.send(new ProducerRecord<>("orders", MARK, MARK)).join();
            client.call("produce", "{\"record\":{\"name\":\"" + MARK + "\"}}");
        }

        assertLine("-> json-rpc produce #\\d+ \\{'acks':'all',.*'topic':'orders','partition':0,.*'size':\\d+}]}");
        assertLine("<- json-rpc produce #\\d+ .*'baseOffset':0.*");
        assertLine("<- json-rpc produce #\\d+ INVALID_PARAMS");
    }

    @Test
    void showsKafkasProtocol() throws Exception {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                TestBroker.addressOf(broker),
                "group.id",
                "billing",
                "auto.offset.reset",
                "earliest");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            producer.send(new org.apache.kafka.clients.producer.ProducerRecord<>("orders", MARK, MARK))
                    .get();
            consumer.subscribe(List.of("orders"));
            assertThat(consumer.poll(Duration.ofSeconds(100))).hasSize(1);
        }

        assertLine("-> kafka Metadata v\\d+ #\\d+ .*'name':'orders'.*");
        assertLine("-> kafka Produce v\\d+ #\\d+ \\{'acks':-1,.*'index':0,'size':80}]}]}");
        assertLine("<- kafka Produce v\\d+ #\\d+ .*'errorCode':0,'baseOffset':0,.*");
        assertLine("-> kafka JoinGroup v\\d+ #\\d+ \\{'groupId':'billing',.*'metadata':'\\[hidden]'.*");
        assertLine("<- kafka Fetch v\\d+ #\\d+ .*'highWatermark':1,.*'size':80.*");
        assertThat(lines).filteredOn(line -> line.endsWith("...")).allMatch(line -> line.contains("ApiVersions"));
    }

    @Test
    void showsHttp() throws IOException {
        try (RawHttp http = new RawHttp(broker.address())) {
            http.rpc("createTopics", "{\"topics\":[{\"name\":\"orders\"}]}");
            String records =
                    "{\"records\":[{\"key\":\"%1$s\",\"value\":{\"name\":\"%1$s\",\"%1$s\":1}}]}".formatted(MARK);
            assertThat(http.post("/topics/orders", "application/vnd.kafka.json.v2+json", records)
                            .status())
                    .isEqualTo(200);
            String partitions = "\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"offset\":0}]";
            assertThat(http.rpc("fetch", "{\"format\":\"json\"," + partitions + "}")
                            .toString())
                    .contains(MARK);
            http.get("/no/page?token=" + MARK, "Cookie: session=" + MARK);
            http.send(http.head("GET", "/topics/orders/stream") + "\r\n");
            http.readHead();
        }

        assertLine("-> http POST /topics/orders");
        assertLine("-> json-rpc produce .*'records':'\\[hidden]'.*");
        assertLine("<- http POST /topics/orders 200 OK");
        assertLine("<- json-rpc fetch .*'highWatermark':1,.*'records':'\\[hidden]'.*");
        assertLine("<- http GET /no/page 404 Not Found");
        assertLine("<- http GET /topics/orders/stream 200 OK");
    }

    @Test
    void isSilentAtTheLevelDebug() throws IOException {
        logger.setLevel(Level.DEBUG);

        try (RawHttp http = new RawHttp(broker.address())) {
            http.rpc("metadata", "{}");
        }

        assertThat(lines).isEmpty();
    }

    @Test
    void cutsALongMessage() throws IOException {
        try (RawHttp http = new RawHttp(broker.address())) {
            assertThat(http.rpc("rpc.discover", "{}").toString()).hasSizeGreaterThan(100_000);
        }

        assertLine("<- json-rpc rpc.discover #\\d+ \\{.{1999}\\.\\.\\.");
    }

    /** A client chooses the names in a map, so a new map needs a decision. */
    @Test
    void hidesEachMapOfTheProtocol() throws IOException {
        Set<String> maps = new TreeSet<>();
        JsonNode api = RawClient.JSON.readTree(
                Path.of("../docs/reference/openrpc.json").toFile());
        api.findValues("properties")
                .forEach(fields -> fields.forEachEntry((name, schema) -> addIfMap(name, schema, maps)));
        api.findParents("schema").forEach(param -> addIfMap(param.path("name").asText(), param.get("schema"), maps));
        assertThat(maps).contains("configs", "sourceConfig");
        maps.removeAll(Set.of("topicIds", "topics")); // by the names of topics and subjects

        for (String name : maps) {
            String shown = RedactedJson.of(out -> out.writeRawValue("{\"%s\":{\"%s\":1}}".formatted(name, MARK)));
            assertThat(shown).isEqualTo("{\"%s\":\"[hidden]\"}", name);
        }
    }

    private static void addIfMap(String name, JsonNode schema, Set<String> maps) {
        if (schema.path("type").asText().equals("object") && !schema.has("properties")) {
            maps.add(name);
        }
    }

    private void assertLine(String regex) {
        assertThat(lines).as(regex).anyMatch(line -> line.matches("/127.0.0.1:\\d+ " + regex));
    }
}
