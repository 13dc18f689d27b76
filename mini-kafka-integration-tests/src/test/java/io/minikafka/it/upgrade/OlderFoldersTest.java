package io.minikafka.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.it.QueueCalls;
import io.minikafka.it.RatisCluster;
import io.minikafka.it.TestBroker;
import io.minikafka.testing.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;

/** Data folders of earlier versions with what the archives of {@link EveryReleaseTest} lack. */
@Timeout(180)
@Tag("quick")
final class OlderFoldersTest extends BrokerTestBase {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String[] WITHOUT_RETENTION = {
        "log.retention.ms=-1",
        "log.roll.ms=" + Long.MAX_VALUE, // the folders age, and a fetch reads only one segment
        "offsets.retention.minutes=" + Integer.MAX_VALUE,
        "transactional.id.expiration.ms=" + Long.MAX_VALUE
    };

    private static final String SOURCE_PASSWORD = "source-secret-1";

    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    static boolean hasBootId() {
        return Files.isReadable(BOOT_ID);
    }

    /** Written by commit 96ef53a3, whose broker was killed while a transaction was open. */
    @Test
    @EnabledIf(value = "hasBootId", disabledReason = "only Linux says that the machine has not stopped since then")
    void transactionsGoOnWhereTheyWere() throws IOException {
        unpack("before-clusters.zip");
        Files.writeString(folder.resolve("data/.lock"), "process 5669, broker 1\n" + Files.readString(BOOT_ID));
        startWithoutRetention();
        RawClient client = connect();
        String[] bills = {"bill for one coffee", "bill for one tea", "bill for one cake"};
        assertThat(readCommitted(client)).containsExactly(bills);
        assertThat(committed(client, "orders", 0)).isEqualTo(3);

        await().untilAsserted(() -> assertThat(client.call("initProducerId", "{transactionalId:'copier'}")
                        .envelope()
                        .at("/result/producerId")
                        .asInt())
                .as("the same producer")
                .isEqualTo(1));
        produceJson(client, "bills", 0, "one more");
        await().untilAsserted(() -> assertThat(readCommitted(client))
                .startsWith(bills)
                .endsWith("one more")
                .hasSize(4));
    }

    /**
     * Written by commit 64e12db1c, whose broker was killed twice. Each partition has twelve transactions of two records, of which every
     * third is aborted, and three more records. The last two of these are only in the journal, as after a power cut.
     */
    @Test
    void aJournalIsReplayedIntoLogsWithAbortsEpochsAndATrimmedStart() throws IOException {
        unpack("with-an-unreplayed-journal.zip");

        startWithoutRetention();

        RawClient client = connect();
        for (int partition = 0; partition < 3; partition++) {
            int firstTransaction = partition == 0 ? 7 : 0;
            Stream<String> committed = IntStream.range(firstTransaction, 12)
                    .filter(number -> number % 3 != 1)
                    .boxed()
                    .flatMap(number -> Stream.of("bill " + number + ".0", "bill " + number + ".1"));
            JsonNode log = client.call("describeLogDirs", "{topics:['bills']}")
                    .result()
                    .at("/partitions/" + partition);
            assertThat(log.get("logStartOffset").asInt()).isEqualTo(3 * firstTransaction);
            assertThat(log.has("loss")).as(log.toString()).isFalse();
            assertThat(readCommitted(partition))
                    .containsExactlyElementsOf(Stream.concat(committed, Stream.of("last 0", "last 1", "last 2"))
                            .toList());
        }
    }

    /** Reads a partition of that folder with Kafka's consumer. The broker has begun leader epoch 1 at offset 18. */
    private List<String> readCommitted(int partition) {
        TopicPartition bills = new TopicPartition("bills", partition);
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + broker().address().getPort(),
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest");
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(bills));
            await().atMost(LIMIT).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> {
                    assertThat(record.leaderEpoch()).contains(record.offset() < 18 ? 0 : 1);
                    values.add(record.value());
                });
                return consumer.position(bills) >= 39;
            });
        }
        return values;
    }

    /** Written by commit 8d47a080, whose broker was stopped. */
    @Test
    void queuesSchemasAndAMirrorAreAsTheyWere() throws Exception {
        unpack("with-queues-schemas-and-a-mirror.zip");
        startWithoutRetention();

        assertAllFeaturesGoOn(connect(), TestBroker.addressOf(broker()));

        assertThat(folder.resolve("data/mirror-sources.json")).content().contains(SOURCE_PASSWORD);
    }

    /** The same from the only broker of a cluster without a key. It has another port now. */
    @Test
    @Tag("slow")
    void aClusterWithQueuesSchemasAndAMirrorGoesOnAndKeepsItsSecrets() throws Exception {
        unpack("cluster-with-a-mirror.zip");
        Files.move(folder.resolve("data"), folder.resolve("broker-1"));

        try (RatisCluster cluster = new RatisCluster(folder, FreePorts.choose(1), WITHOUT_RETENTION)) {
            cluster.start(1);

            try (RawClient client = cluster.connect(1)) {
                assertAllFeaturesGoOn(client, cluster.address(1));

                String id =
                        "clusterId:" + client.call("apiVersions", "{}").result().get("clusterId");
                assertThat(client.call("followMetadata", "{" + id + ",version:0,maxWaitMs:30000,withSecrets:true}")
                                .result()
                                .toString())
                        .contains("SASL_PLAINTEXT")
                        .doesNotContain(SOURCE_PASSWORD);
            }
        }
        start(); // each test of the base class ends with a broker
    }

    /** Of the jobs, one was accepted, one rejected and one not yet delivered. The mirror is paused. */
    private static void assertAllFeaturesGoOn(RawClient client, String address) throws Exception {
        assertBillsGoOn(Map.of("bootstrap.servers", address));

        assertThat(QueueCalls.receive(client, "mailers", 1)).containsOnlyKeys("open");
        assertThat(values(fetchJson(client, "dlq.jobs", 0, 0)))
                .startsWith("bad")
                .endsWith("a worker rejected it");

        String order = fetchJson(client, "orders", 0, 0).get("records").toString();
        assertThat(client.call("decodeRecords", "{records:" + order + "}")
                        .result()
                        .at("/records/0/value/json")
                        .asText())
                .isEqualTo("{\"item\":\"tea\"}");
        assertThat(client.call("getSchema", "{subject:'orders-value'}")
                        .result()
                        .get("id")
                        .asInt())
                .isEqualTo(1);

        assertThat(values(fetchJson(client, "events", 0, 0))).containsExactly("signed up", "logged in");
        assertThat(client.call("describeMirrors", "{}").result().toString())
                .contains("\"move\"")
                .containsIgnoringCase("paused");
        assertThat(client.call("produce", "{partitions:[{topic:'events',partition:0,records:[{value:'a'}]}]}")
                        .result()
                        .toString())
                .as("the topic is still read-only")
                .contains("mirror move");
    }

    /** Producer copier has committed, aborted and committed a record, and the classic group billing has read the first. */
    private static void assertBillsGoOn(Map<String, Object> client) throws Exception {
        assertThat(committed(client)).isEqualTo(2);

        Map<String, Object> settings = new HashMap<>(client);
        settings.put("transactional.id", "copier");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("bills", "one more"));
            producer.commitTransaction();
        }

        assertThat(readBills(client, 3)).containsExactly("paid", "paid too", "one more");
    }

    private static List<String> readBills(Map<String, Object> client, int count) {
        Map<String, Object> settings = new HashMap<>(client);
        settings.putAll(Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest"));
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("bills", 0)));
            await().pollInSameThread().atMost(LIMIT).until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return values.size() >= count;
            });
        }
        return values;
    }

    private static long committed(Map<String, Object> client) throws Exception {
        try (Admin admin = Admin.create(client)) {
            return admin.listConsumerGroupOffsets("billing")
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .get(new TopicPartition("bills", 0))
                    .offset();
        }
    }

    private void unpack(String resource) throws IOException {
        Path data = Files.createDirectory(folder.resolve("data"));
        try (InputStream archive = OlderFoldersTest.class.getResourceAsStream("folders/" + resource);
                ZipInputStream files = new ZipInputStream(archive)) {
            for (ZipEntry entry = files.getNextEntry(); entry != null; entry = files.getNextEntry()) {
                Path file = data.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(files, file);
            }
        }
    }

    private void startWithoutRetention() throws IOException {
        start(WITHOUT_RETENTION);
    }

    private static int committed(RawClient client, String topic, int partition) throws IOException {
        for (JsonNode committed :
                client.call("offsetFetch", "{groupId:'billing'}").result().get("partitions")) {
            if (committed.get("topic").asText().equals(topic)
                    && committed.get("partition").asInt() == partition) {
                return committed.get("offset").asInt();
            }
        }
        return -1;
    }

    private static List<String> readCommitted(RawClient client) throws IOException {
        String params = "{maxWaitMs:0,format:'json',isolationLevel:'read_committed',"
                + "partitions:[{topic:'bills',partition:0,offset:0}]}";
        return values(client.call("fetch", params).result().at("/partitions/0"));
    }
}
