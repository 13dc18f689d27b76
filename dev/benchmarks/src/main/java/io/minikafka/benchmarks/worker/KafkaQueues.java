package io.minikafka.benchmarks.worker;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Share groups through Apache Kafka's Java clients. */
class KafkaQueues implements QueueClients {
    private final Clients clients = new KafkaClients();

    @Override
    public void create(String address, String queue, int partitions, Map<String, String> groupConfigs) {
        clients.createTopic(address, queue, partitions, Map.of());
        Map<String, String> all = new HashMap<>(groupConfigs);
        all.put("share.auto.offset.reset", "earliest");
        List<AlterConfigOp> changes = all.entrySet().stream()
                .map(entry ->
                        new AlterConfigOp(new ConfigEntry(entry.getKey(), entry.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        try (Admin admin = Admin.create(KafkaClients.settings(address, Map.of()));
                Clients.Receiving consumer = clients.consumer(address, Map.of())) {
            KafkaClients.await(
                    admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, queue), changes))
                            .all());
            consumer.assign(queue, partitions);
            consumer.endOffsets(); // waits for the leaders; see Tasks.createTopic
        }
    }

    @Override
    public void delete(String address, String queue) {
        clients.deleteTopic(address, Map.of(), queue);
    }

    @Override
    public Clients.Sending producer(String address, Map<String, String> settings, Clients.Done done) {
        return clients.producer(address, settings, done);
    }

    @Override
    public Working worker(String address, String queue, int records) {
        KafkaShareConsumer<byte[], byte[]> consumer = new KafkaShareConsumer<>(
                workerSettings(address, queue, records), new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.subscribe(List.of(queue));
        return new Working() {
            @Override
            public int work(long waitMillis, Consumer<byte[]> values) {
                ConsumerRecords<byte[], byte[]> polled = consumer.poll(Duration.ofMillis(waitMillis));
                polled.forEach(record -> values.accept(record.value()));
                if (!polled.isEmpty()) {
                    consumer.commitSync();
                }
                return polled.count();
            }

            @Override
            public void close() {
                consumer.close();
            }
        };
    }

    static Map<String, Object> workerSettings(String address, String queue, int records) {
        return KafkaClients.settings(
                address,
                Map.of(
                        "group.id",
                        queue,
                        "max.poll.records",
                        Integer.toString(records),
                        "share.acquire.mode",
                        records == 1 ? "record_limit" : "batch_optimized"));
    }
}
