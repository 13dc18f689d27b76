package io.minikafka.it.kafka;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Kafka's Java clients at one listener. */
record ListenerClients(Map<String, Object> settings) {
    static ListenerClients at(int port) {
        return new ListenerClients(Map.of("bootstrap.servers", "127.0.0.1:" + port));
    }

    ListenerClients with(String name, Object value) {
        Map<String, Object> more = new HashMap<>(settings);
        more.put(name, value);
        return new ListenerClients(more);
    }

    ListenerClients withPlain(String protocol, String user, String password) {
        return with("security.protocol", protocol)
                .with("sasl.mechanism", "PLAIN")
                .with(
                        "sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"" + user
                                + "\" password=\"" + password + "\";");
    }

    ListenerClients withScram(String protocol, String user, String password) {
        return with("security.protocol", protocol)
                .with("sasl.mechanism", "SCRAM-SHA-512")
                .with(
                        "sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + user
                                + "\" password=\"" + password + "\";");
    }

    Admin admin() {
        return Admin.create(settings);
    }

    /** As HOST:PORT. */
    List<String> brokers() throws ExecutionException, InterruptedException {
        try (Admin admin = admin()) {
            return admin.describeCluster().nodes().get().stream()
                    .map(node -> node.host() + ":" + node.port())
                    .toList();
        }
    }

    void write(String topic, int partition, String value) throws ExecutionException, InterruptedException {
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, partition, null, value)).get();
        }
    }

    /** Reads in a group, so that a coordinator has to be found. */
    List<String> read(String topic, int count) {
        Map<String, Object> all = with("group.id", "readers").with("auto.offset.reset", "earliest").settings;
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            await().atMost(Duration.ofSeconds(90)).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return values.size() >= count;
            });
        }
        return values;
    }
}
