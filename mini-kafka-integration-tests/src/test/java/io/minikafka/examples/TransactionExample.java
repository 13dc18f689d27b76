package io.minikafka.examples;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.consumer.Consumer;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.ConsumerRecords;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.Producer;
import io.minikafka.producer.ProducerRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Writes a bill for each of three orders, exactly once. */
public final class TransactionExample {
    public static void main(String[] args) {
        String broker = args.length > 0 ? args[0] : "127.0.0.1:9092";

        try (Consumer<String, String> consumer = new MiniKafkaConsumer<>(
                        Map.of("bootstrap.servers", broker, "group.id", "biller"),
                        new StringDeserializer(),
                        new StringDeserializer());
                Producer<String, String> producer = new MiniKafkaProducer<>(
                        Map.of("bootstrap.servers", broker, "transactional.id", "biller-1"),
                        new StringSerializer(),
                        new StringSerializer())) {
            consumer.subscribe(List.of("orders"));
            producer.initTransactions(); // fences an older producer with the same transactional.id
            while (consumer.assignment().stream().mapToLong(consumer::position).sum() < 3) {
                ConsumerRecords<String, String> orders = consumer.poll(Duration.ofSeconds(1));
                if (orders.isEmpty()) {
                    continue;
                }
                producer.beginTransaction();
                try {
                    for (ConsumerRecord<String, String> order : orders) {
                        producer.send(new ProducerRecord<>("bills", order.key(), "3.50 for " + order.value()));
                    }
                    producer.sendOffsetsToTransaction(orders.nextOffsets(), consumer.groupMetadata());
                    producer.commitTransaction();
                } catch (BrokerException e) {
                    System.err.println(e);
                    producer.abortTransaction(); // throws if this producer cannot go on
                    for (TopicPartition partition : orders.partitions()) {
                        consumer.seek(
                                partition, orders.records(partition).get(0).offset());
                    }
                }
            }
        }
    }

    private TransactionExample() {}
}
