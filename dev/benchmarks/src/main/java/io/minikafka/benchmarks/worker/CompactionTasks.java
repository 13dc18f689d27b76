package io.minikafka.benchmarks.worker;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Prepares a topic for compaction, with Apache Kafka's clients. */
final class CompactionTasks {
    private static final int FIRST_KEY = 10_000_000; // so that all keys have eight digits

    private CompactionTasks() {}

    /** Writes one record with a value of one byte for each key, to partition 0. */
    static Map<String, Double> writeKeys(Parameters parameters) {
        Acknowledged acknowledged = new Acknowledged();
        Callback callback = (metadata, exception) -> acknowledged.done(exception);
        String topic = parameters.topic();
        int keys = parameters.number("keys");
        byte[] value = new byte[1];
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                KafkaClients.settings(parameters.address(), Map.of("batch.size", "65536")),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (int i = 0; i < keys; i++) {
                byte[] key = Integer.toString(FIRST_KEY + i).getBytes(StandardCharsets.UTF_8);
                producer.send(new ProducerRecord<>(topic, 0, key, value), callback);
            }
        }
        return Map.of("records", (double) acknowledged.count());
    }

    static Map<String, Double> setConfig(Parameters parameters) {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, parameters.topic());
        ConfigEntry entry = new ConfigEntry(parameters.text("name"), parameters.text("value"));
        try (Admin admin = Admin.create(KafkaClients.settings(parameters.address(), Map.of()))) {
            KafkaClients.await(admin.incrementalAlterConfigs(
                            Map.of(topic, List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET))))
                    .all());
        }
        return Map.of();
    }
}
