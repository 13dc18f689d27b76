package io.minikafka.it.copies;

import static io.minikafka.it.BrokerTestBase.awaitGroups;
import static io.minikafka.it.BrokerTestBase.createTopic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;

/** A broker that rolls, compacts, expires, trims and deletes, with transactions, a group and a queue, and all that it has acknowledged. */
final class MixedWork implements AutoCloseable {
    static final String PLAIN = "plain";
    static final String RECENT = "recent";
    static final String TABLE = "table";
    static final String AGAIN = "again";
    static final String TRANSFERS = "transfers";
    static final String JOBS = "jobs";
    static final List<String> TOPICS = List.of(PLAIN, RECENT, TABLE, AGAIN, TRANSFERS, JOBS);

    private static final String SMALL = "'segment.bytes':'1024'";

    /** @param value null for a tombstone */
    record Entry(String key, String value) {}

    /** The committed records of each topic that has ever existed, by its id. */
    final Map<String, NavigableMap<Long, Entry>> records = new HashMap<>();

    final Map<String, String> topicIds = new HashMap<>();
    final Path data;
    long committedOffset = -1;
    long finishedJobs;

    /** The starts, stops and deletions so far. */
    int generation;

    private final Random random;
    private Broker broker; // null while it is stopped, like the clients
    private RawClient client;
    private MiniKafkaProducer<String, String> producer;
    private int written;

    MixedWork(Path data, Random random) throws IOException {
        this.data = data;
        this.random = random;
        start();
        create(PLAIN, "");
        create(RECENT, ",'retention.bytes':'2048'");
        create(TABLE, ",'cleanup.policy':'compact','min.cleanable.dirty.ratio':'0.001','delete.retention.ms':'0'");
        create(AGAIN, "");
        create(TRANSFERS, "");
        create(JOBS, "");
        call("alterConfigs", "{groups:[{name:'workers',set:{'share.auto.offset.reset':'earliest'}}]}");
    }

    static Broker start(Path data, String checkIntervalMs) throws IOException {
        return TestBroker.start(
                data,
                "num.network.threads=1",
                "offsets.topic.num.partitions=1",
                "transaction.state.log.num.partitions=1",
                "log.cleaner.backoff.ms=" + checkIntervalMs,
                "log.retention.check.interval.ms=" + checkIntervalMs,
                "log.flush.offset.checkpoint.interval.ms=100");
    }

    void start() throws IOException {
        generation++;
        broker = start(data, "20");
        client = new RawClient(broker.address());
        awaitGroups(client);
        Map<String, Object> settings =
                Map.of("bootstrap.servers", TestBroker.addressOf(broker), "transactional.id", TRANSFERS);
        producer = new MiniKafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        producer.initTransactions();
    }

    @Override
    public void close() throws IOException {
        if (broker != null) {
            generation++;
            producer.close();
            client.close();
            broker.close();
            broker = null;
        }
    }

    private void create(String topic, String configs) throws IOException {
        createTopic(client, topic, 1, "{" + SMALL + configs + "}");
        topicIds.put(
                topic,
                call("metadata", "{topics:['" + topic + "']}")
                        .at("/topics/0/topicId")
                        .asText());
        records.put(topicIds.get(topic), new TreeMap<>());
    }

    NavigableMap<Long, Entry> records(String topic) {
        return records.get(topicIds.get(topic));
    }

    void recreate() throws IOException {
        generation++;
        call("deleteTopics", "{topics:['" + AGAIN + "']}");
        create(AGAIN, "");
    }

    long startOffset(String topic) throws IOException {
        return call("listOffsets", "{partitions:[{topic:'" + topic + "',partition:0,timestamp:'earliest'}]}")
                .at("/partitions/0/offset")
                .asLong();
    }

    void steps(int count) throws Exception {
        for (int i = 0; i < count; i++) {
            switch (random.nextInt(12)) {
                case 0, 1 -> produce(PLAIN, "k", nextValue());
                case 2, 3 -> produce(RECENT, "k", nextValue());
                case 4, 5, 6 -> produce(TABLE, "k" + random.nextInt(5), random.nextInt(3) == 0 ? null : nextValue());
                case 7 -> produce(AGAIN, "k", nextValue());
                case 8 -> transaction();
                case 9 -> job();
                case 10 -> commit();
                default -> trim(random.nextBoolean() ? PLAIN : AGAIN);
            }
        }
    }

    private String nextValue() {
        return written++ + "v".repeat(random.nextInt(400));
    }

    private void produce(String topic, String key, String value) throws IOException {
        String record = "{key:'" + key + "',value:" + (value == null ? null : "'" + value + "'") + "}";
        JsonNode result =
                call("produce", "{partitions:[{topic:'" + topic + "',partition:0,records:[" + record + "]}]}");
        records(topic).put(result.at("/partitions/0").required("baseOffset").asLong(), new Entry(key, value));
    }

    private void transaction() throws Exception {
        Entry entry = new Entry("k", nextValue());
        producer.beginTransaction();
        long offset = producer.send(new ProducerRecord<>(TRANSFERS, entry.key(), entry.value()))
                .get()
                .offset();
        if (random.nextInt(3) == 0) {
            producer.abortTransaction();
        } else {
            producer.commitTransaction();
            records(TRANSFERS).put(offset, entry);
        }
    }

    private void job() throws IOException {
        produce(JOBS, "k", nextValue());
        JsonNode received = await().until(
                        () -> call("receive", "{group:'workers',topics:['jobs'],maxWaitMs:1000,maxRecords:1}"),
                        result -> !result.path("records").isEmpty());
        call(
                "acknowledge",
                "{group:'workers',accept:['" + received.at("/records/0/receipt").asText() + "']}");
        finishedJobs++;
    }

    private void commit() throws IOException {
        committedOffset = records(PLAIN).size();
        call(
                "offsetCommit",
                "{groupId:'readers',partitions:[{topic:'plain',partition:0,offset:" + committedOffset + "}]}");
    }

    private void trim(String topic) throws IOException {
        long offset = random.nextInt(1 + records(topic).size() / 2);
        call("deleteRecords", "{partitions:[{topic:'" + topic + "',partition:0,offset:" + offset + "}]}");
    }

    private JsonNode call(String method, String params) throws IOException {
        JsonNode result = client.call(method, params).result();
        assertThat(result.findValues("error")).as("%s %s", method, params).isEmpty();
        return result;
    }
}
