package io.minikafka.it.serializers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.management.ThreadMXBean;
import io.minikafka.admin.ConfigChanges;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.admin.NewTopic;
import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.records.BatchWriter;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.formats.WireFormat;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.Header;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Topics that take only records with a schema of their subjects. */
@Timeout(120)
final class SchemaValidationTest {
    private static final String KEYS = "confluent.key.schema.validation";
    private static final String VALUES = "confluent.value.schema.validation";
    private static final String CONTENT = "schema.validation.content";
    private static final byte[] ONE = {2}; // as an Avro int

    @TempDir
    private static Path folder;

    private static Broker broker;
    private static MiniKafkaAdmin admin;
    private static int schemas;

    @BeforeAll
    static void start() throws IOException {
        broker = TestBroker.start(folder.resolve("data"), "transaction.state.log.num.partitions=1");
        admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", TestBroker.addressOf(broker)));
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    private static void createTopic(String name, int partitions, String... flags) {
        Map<String, String> configs = new HashMap<>();
        Arrays.stream(flags).forEach(flag -> configs.put(flag, "true"));
        admin.createTopic(new NewTopic(name, partitions).withConfigs(configs)).join();
    }

    /** A schema with a new id, for records of one int. */
    private static SchemaVersion register(MiniKafkaAdmin client, String subject) {
        String text = "{'type':'record','name':'Count','doc':'" + ++schemas + "','fields':[{'name':'n','type':'int'}]}";
        return client.schemas()
                .registerSchema(subject, new Schema(SchemaType.AVRO, text.replace('\'', '"')))
                .join();
    }

    private static byte[] newValue(String subject) {
        return WireFormat.write(register(admin, subject).id, ONE);
    }

    private static KafkaProducer<byte[], byte[]> producer(Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", TestBroker.addressOf(broker));
        return new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** The results of a JSON produce of these values, each with its number as the key. */
    private static JsonNode produce(Broker to, String topic, String more, List<byte[]> values) throws IOException {
        List<String> records = new ArrayList<>();
        for (byte[] value : values) {
            records.add("{'key':'" + records.size() + "','value':{'base64':'"
                    + Base64.getEncoder().encodeToString(value) + "'}}");
        }
        String params =
                "{'partitions':[{'topic':'" + topic + "'" + more + ",'records':[" + String.join(",", records) + "]}]}";
        try (RawHttp http = new RawHttp(to.address())) {
            JsonNode reply = http.rpc("produce", params.replace('\'', '"'));
            assertThat(reply.has("result")).as(reply.toString()).isTrue();
            return reply.at("/result/partitions");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip", "zstd"})
    void aBatchIsRefusedWithTheReasonForEachWrongRecord(String codec) throws Exception {
        String topic = "codec-" + codec;
        createTopic(topic, 1, VALUES);
        byte[] good = Arrays.copyOf(newValue(topic + "-value"), 9000); // longer than the window of decompression
        byte[] foreign = newValue("other-value");
        try (KafkaProducer<byte[], byte[]> producer =
                producer(Map.of("compression.type", codec, "linger.ms", 60_000, "batch.size", 100_000))) {
            Future<RecordMetadata> refused = producer.send(new ProducerRecord<>(topic, foreign));
            producer.flush();
            producer.send(new ProducerRecord<>(topic, good));
            producer.send(new ProducerRecord<>(topic, "any key".getBytes(UTF_8), null));
            Future<RecordMetadata> last = producer.send(new ProducerRecord<>(topic, good));
            producer.flush();
            Future<RecordMetadata> neighbour = producer.send(new ProducerRecord<>(topic, good));
            Future<RecordMetadata> text = producer.send(new ProducerRecord<>(topic, "text".getBytes(UTF_8)));
            producer.flush();

            assertThatThrownBy(refused::get)
                    .hasCauseInstanceOf(InvalidRecordException.class)
                    .hasMessageContaining("allowed: a schema of subject " + topic + "-value");
            assertThat(last.get().offset()).isEqualTo(2);
            assertThatThrownBy(text::get).hasMessageContaining("has a value without the id of a schema");
            assertThatThrownBy(neighbour::get).hasMessageContaining("part of a batch");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void writesThatWaitForTheRegistryKeepTheirOrder(boolean content) throws Exception {
        String topic = "ordered-" + content;
        createTopic(topic, 1, VALUES, content ? CONTENT : KEYS);
        List<byte[]> values = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            values.add(newValue(topic + "-value"));
            values.add(null); // needs no answer
        }
        try (KafkaProducer<byte[], byte[]> producer =
                producer(Map.of("batch.size", 0, "enable.idempotence", false, "retries", 0))) {
            List<Future<RecordMetadata>> sent = values.stream()
                    .map(value -> producer.send(new ProducerRecord<>(topic, value)))
                    .toList();

            for (int i = 0; i < sent.size(); i++) {
                assertThat(sent.get(i).get().offset()).isEqualTo(i);
            }
        }
    }

    @Test
    void aHeaderNamesTheSchemaBeforeThePrefixDoes() throws Exception {
        createTopic("headers", 1, KEYS);
        SchemaVersion version = register(admin, "headers-key");
        UUID guid = UUID.fromString(version.guid);
        byte[] header = ByteBuffer.allocate(17)
                .put((byte) 1)
                .putLong(guid.getMostSignificantBits())
                .putLong(guid.getLeastSignificantBits())
                .array();
        ProducerRecord<byte[], byte[]> good = new ProducerRecord<>("headers", ONE, ONE);
        good.headers().add("__key_schema_id", header).add("trace", null);
        byte[] otherGuid = header.clone();
        otherGuid[1]++;
        ProducerRecord<byte[], byte[]> wrong = new ProducerRecord<>("headers", WireFormat.write(version.id, ONE), ONE);
        wrong.headers().add("__key_schema_id", otherGuid);
        try (KafkaProducer<byte[], byte[]> producer = producer(Map.of("linger.ms", 60_000))) {
            producer.send(good);
            Future<RecordMetadata> second = producer.send(good);
            producer.flush();
            producer.send(good);
            Future<RecordMetadata> refused = producer.send(wrong);
            producer.flush();

            assertThat(second.get().offset()).isEqualTo(1);
            assertThatThrownBy(refused::get).hasMessageContaining("has a key with the schema guid ");
        }
    }

    @Test
    void transactionsAreValidated() throws Exception {
        createTopic("paid", 1, VALUES);
        byte[] good = newValue("paid-value");
        try (KafkaProducer<byte[], byte[]> producer = producer(Map.of("transactional.id", "payer"))) {
            producer.initTransactions();
            producer.beginTransaction();
            // Without this wait, Kafka's producer can send the commit first: see CommitRaceTest.
            RecordMetadata written =
                    producer.send(new ProducerRecord<>("paid", good)).get();
            producer.commitTransaction();
            producer.beginTransaction();

            assertThat(written.offset()).isZero();
            assertThatThrownBy(producer.send(new ProducerRecord<>("paid", ONE))::get)
                    .hasCauseInstanceOf(InvalidRecordException.class);
            producer.abortTransaction();
        }
    }

    @Test
    void contentIsOnlyCheckedIfTheTopicAsksForIt() throws IOException {
        createTopic("content", 1, VALUES);
        byte[] good = newValue("content-value");
        List<byte[]> values = List.of(good, Arrays.copyOf(good, good.length + 1));
        JsonNode lenient = produce(broker, "content", "", values);

        admin.alterConfigs("content", ConfigChanges.NONE.set(CONTENT, "true")).join();
        JsonNode strict = produce(broker, "content", "", values);

        assertThat(lenient.at("/0/count").asInt()).isEqualTo(2);
        assertThat(strict.at("/0/error/code").asInt()).isEqualTo(87);
        assertThat(strict.at("/0/error/message").asText())
                .contains("record 1 of a batch for content-0 has a value that does not fit");
    }

    @Test
    void jsonRecordsForSeveralPartitionsAreWrittenOnceThoughEachWaits() throws IOException {
        createTopic("spread", 3, VALUES);
        List<byte[]> values = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            values.add(newValue("spread-value"));
        }

        JsonNode written = produce(broker, "spread", "", values);

        assertThat(written.findValues("baseOffset")).extracting(JsonNode::asInt).containsExactly(0, 0, 0);
        assertThat(written.findValues("count").stream()
                        .mapToInt(JsonNode::asInt)
                        .sum())
                .isEqualTo(12);
    }

    @Test
    void aBatchWithAnotherUnknownIdInEachRecordIsRefused() throws IOException {
        createTopic("numbers", 1, VALUES);
        List<byte[]> values = new ArrayList<>();
        for (int id = 1_000_000; id < 1_000_500; id++) {
            values.add(WireFormat.write(id, ONE));
        }

        assertThat(produce(broker, "numbers", "", values).at("/0/error/code").asInt())
                .isEqualTo(87);
    }

    @Test
    void checkingIdsAllocatesNothingForARecord() {
        createTopic("many", 1, KEYS, VALUES);
        byte[] key = newValue("many-key");
        List<byte[]> values = List.of(newValue("many-value"), newValue("many-value"));
        RecordBatchBuilder builder = new RecordBatchBuilder(new byte[1 << 20], Compression.NONE);
        for (int i = 0; i < 20_000; i++) {
            builder.append(0, key, values.get(i % 2), List.of(new Header("trace", ONE)));
        }
        ByteBuffer batch =
                builder.build(RecordBatch.NO_PRODUCER_ID, RecordBatch.NO_PRODUCER_EPOCH, RecordBatch.NO_SEQUENCE);
        Partition partition = broker.state().registry().partition(Access.BROKER, AclOperation.WRITE, "many", 0);
        BatchWriter writer = new BatchWriter(1 << 20, BrokerClock.system(), List.of(Runnable::run), Runnable::run, 0)
                .withSchemas(broker.state().schemas());
        writer.writeBlocking(Access.BROKER, partition, batch.duplicate());
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

        long before = threads.getCurrentThreadAllocatedBytes();
        writer.writeBlocking(Access.BROKER, partition, batch.duplicate());

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(20_000 * 8);
    }

    @Test
    void configsThatCannotWorkTogetherAreRefused() {
        assertThatThrownBy(() -> createTopic("useless", 1, CONTENT)).hasMessageContaining("nothing is validated");
        assertThatThrownBy(() -> createTopic("dead", 1, VALUES, "errors.deadletterqueue.group.enable"))
                .hasMessageContaining("dead letter");
    }

    @Test
    void eachLeaderOfAClusterValidatesAndAsksForARetryWhileTheRegistryIsAway() throws IOException {
        try (TestCluster cluster =
                new TestCluster(folder.resolve("cluster"), 3, Map.of("offsets.topic.replication.factor", "1"))) {
            cluster.start(1, 2, 3);
            try (MiniKafkaAdmin client = new MiniKafkaAdmin(Map.of("bootstrap.servers", cluster.bootstrap()))) {
                client.createTopic(new NewTopic("orders", 3, 1).withConfigs(Map.of(VALUES, "true", CONTENT, "true")))
                        .join();
                byte[] good = WireFormat.write(register(client, "orders-value").id, ONE);
                for (int partition = 0; partition < 3; partition++) {
                    String element = ",'partition':" + partition;
                    assertThat(produce(cluster.broker(1), "orders", element, List.of(good))
                                    .at("/0/count")
                                    .asInt())
                            .isEqualTo(1);
                    assertThat(produce(cluster.broker(1), "orders", element, List.of(ONE))
                                    .at("/0/error/code")
                                    .asInt())
                            .isEqualTo(87);
                }
                byte[] unseen = WireFormat.write(register(client, "orders-value").id, ONE);
                int registry = leaderOf(cluster, "__schemas", 0);
                int partition = leaderOf(cluster, "orders", 0) == registry ? 1 : 0;
                Broker leader = cluster.broker(leaderOf(cluster, "orders", partition));

                cluster.stop(registry);

                assertThat(produce(leader, "orders", ",'partition':" + partition, List.of(unseen))
                                .at("/0/error/code")
                                .asInt())
                        .isEqualTo(19);
            }
        }
    }

    @Test
    @Tag("long")
    void aLeaderThatHasNotHeardOfTheFirstRegistrationAsksForARetry() throws IOException {
        try (TestCluster cluster =
                new TestCluster(folder.resolve("behind"), 3, Map.of("offsets.topic.replication.factor", "1"))) {
            cluster.start(1, 2, 3);
            try (MiniKafkaAdmin client = new MiniKafkaAdmin(Map.of("bootstrap.servers", cluster.bootstrap()))) {
                client.createTopic(new NewTopic("orders", 1, 1).withConfigs(Map.of(VALUES, "true")))
                        .join();
            }
            Broker leader = cluster.broker(leaderOf(cluster, "orders", 0));
            List<byte[]> values = List.of(WireFormat.write(1, ONE));
            cluster.quorum().failAppends(entry -> entry.toString().contains("__schemas"));

            assertThat(produce(leader, "orders", "", values).at("/0/error/code").asInt())
                    .as("the controller has not confirmed that there are no schemas")
                    .isEqualTo(19);

            cluster.quorum().failAppends(entry -> false);
            await().until(() ->
                    produce(leader, "orders", "", values).at("/0/error/code").asInt() == 87);
        }
    }

    private static int leaderOf(TestCluster cluster, String topic, int partition) throws IOException {
        try (RawHttp http = new RawHttp(cluster.broker(1).address())) {
            return http.rpc("metadata", "{\"topics\":[\"" + topic + "\"]}")
                    .at("/result/topics/0/partitions/" + partition + "/leader")
                    .asInt();
        }
    }
}
