package io.minikafka.it.compatibility;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Uses only what kafka-clients has had since 2.8. From a broker's address it makes a line about all that it did there. */
public final class OldClient implements UnaryOperator<String> {
    private final String topic = "old-" + UUID.randomUUID();
    private final TopicPartition partition = new TopicPartition(topic, 0);

    @Override
    public String apply(String address) {
        Map<String, Object> config =
                new HashMap<>(Map.of("bootstrap.servers", address, "group.id", topic, "auto.offset.reset", "earliest"));
        try (Admin admin = Admin.create(config);
                KafkaConsumer<String, String> consumer =
                        new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
            List<String> codecs = List.of("none", "gzip", "snappy", "lz4", "zstd");
            for (String codec : codecs) {
                config.put("compression.type", codec);
                write(config, codec);
            }
            List<String> values = read(consumer, codecs.size());
            long committed =
                    consumer.committed(Set.of(partition)).get(partition).offset();
            return ClientVersion.read() + " read " + values + ", committed " + committed + ", group " + describe(admin);
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    private void write(Map<String, Object> config, String value) throws InterruptedException, ExecutionException {
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, "key", value)).get();
        }
    }

    private List<String> read(KafkaConsumer<String, String> consumer, int count) {
        List<String> values = new ArrayList<>();
        consumer.subscribe(List.of(topic));
        while (values.size() < count) {
            consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
        }
        consumer.commitSync();
        return values;
    }

    @SuppressWarnings("removal") // its state has another name from 4.0 on, which 2.8 does not know
    private String describe(Admin admin) throws InterruptedException, ExecutionException {
        var group = admin.describeConsumerGroups(List.of(topic)).all().get().get(topic);
        return group.state() + " with " + group.members().size() + " member";
    }
}
