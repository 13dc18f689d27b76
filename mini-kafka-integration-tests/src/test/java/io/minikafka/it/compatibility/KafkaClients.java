package io.minikafka.it.compatibility;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Clients of one broker. Settings are of the form {@code key=value}. */
public final class KafkaClients {
    private final String address;

    public KafkaClients(String address) {
        this.address = address;
    }

    public String address() {
        return address;
    }

    public KafkaProducer<String, String> producer(String... settings) {
        return new KafkaProducer<>(config(settings), new StringSerializer(), new StringSerializer());
    }

    /** Reads from the beginning unless the settings say otherwise. */
    public KafkaConsumer<String, String> consumer(String... settings) {
        Map<String, Object> config = config(settings);
        config.putIfAbsent("auto.offset.reset", "earliest");
        if (!"consumer".equals(config.get("group.protocol"))) { // there the broker says how often
            config.putIfAbsent("heartbeat.interval.ms", "200"); // so long it takes to hear of a rebalance
        }
        return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    }

    public Admin admin(String... settings) {
        return Admin.create(config(settings));
    }

    Map<String, Object> config(String... settings) {
        Map<String, Object> config = new HashMap<>(Map.of("bootstrap.servers", address));
        config.putAll(settings(settings));
        return config;
    }

    static Map<String, String> settings(String... settings) {
        Map<String, String> map = new HashMap<>();
        for (String setting : settings) {
            int equals = setting.indexOf('=');
            map.put(setting.substring(0, equals), setting.substring(equals + 1));
        }
        return map;
    }

    /** A name that nothing else on the broker has. */
    public static String unique(String name) {
        return name + "-" + UUID.randomUUID().toString().substring(0, 8);
    }

    /** Creates a topic of a unique name. */
    public String topic(String name, int partitions, String... configs) throws Exception {
        String topic = unique(name);
        NewTopic wanted = new NewTopic(topic, Optional.of(partitions), Optional.empty()).configs(settings(configs));
        try (Admin admin = admin()) {
            admin.createTopics(List.of(wanted)).all().get();
        }
        if (TestedBroker.isApache()) {
            awaitLeaders(topic);
        }
        return topic;
    }

    /** Apache Kafka reports a topic as created before it takes writes. An idempotent producer that comes then may never recover. */
    private void awaitLeaders(String topic) {
        try (KafkaConsumer<String, String> consumer = consumer("allow.auto.create.topics=false")) {
            await().atMost(Duration.ofSeconds(90))
                    .pollInSameThread()
                    .until(() ->
                            !consumer.endOffsets(partitionsOf(consumer, topic)).isEmpty());
        }
    }

    /**
     * Apache Kafka's controller confirms a change before the broker has applied it. The broker applies changes in order, so it has all of
     * them once it serves a newer topic. Our broker is not waited for, because it has to show a change at once.
     */
    void awaitChangesInApacheKafka() throws Exception {
        if (TestedBroker.isApache()) {
            topic("marker", 1);
        }
    }

    /** Writes values {@code from} to {@code to}, the last one included, with the value as key. */
    public void write(String topic, int from, int to) throws Exception {
        try (KafkaProducer<String, String> producer = producer()) {
            for (int i = from; i <= to; i++) {
                producer.send(new ProducerRecord<>(topic, Integer.toString(i), Integer.toString(i)));
            }
            producer.flush();
        }
    }

    /** Reads {@code count} records of all partitions from the beginning; fails if fewer come in half a minute. */
    public List<ConsumerRecord<String, String>> read(String topic, int count) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = consumer()) {
            consumer.assign(partitionsOf(consumer, topic));
            long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
            while (records.size() < count) {
                if (System.nanoTime() > deadline) {
                    throw new AssertionError("only " + records.size() + " of " + count + " records: " + records);
                }
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
            }
        }
        return records;
    }

    /** Reads the committed values of partition 0 from the beginning until there are so many; fails after a minute. */
    public List<String> readCommitted(String topic, int count) {
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = consumer("isolation.level=read_committed")) {
            consumer.assign(partitions(topic, 0));
            long deadline = System.nanoTime() + Duration.ofSeconds(60).toNanos();
            while (values.size() < count) {
                if (System.nanoTime() > deadline) {
                    throw new AssertionError("only " + values.size() + " of " + count + " records in " + topic);
                }
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            }
        }
        return values;
    }

    static List<TopicPartition> partitionsOf(KafkaConsumer<String, String> consumer, String topic) {
        return consumer.partitionsFor(topic).stream()
                .map(partition -> new TopicPartition(topic, partition.partition()))
                .toList();
    }

    /** {@code name-0}, {@code name-1} … */
    static List<TopicPartition> partitions(String topic, int... partitions) {
        return Arrays.stream(partitions)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
    }
}
