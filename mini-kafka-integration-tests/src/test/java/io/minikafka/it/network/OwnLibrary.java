package io.minikafka.it.network;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.consumer.ConsumerRecords;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.consumer.MiniKafkaShareConsumer;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Our clients. */
final class OwnLibrary implements Library {
    @Override
    public String name() {
        return "own";
    }

    @Override
    public Writer writer(Map<String, Object> settings) {
        return new Writes(new MiniKafkaProducer<>(settings, new StringSerializer(), new StringSerializer()));
    }

    @Override
    public Reader reader(Map<String, Object> settings) {
        return new Reads(new MiniKafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer()));
    }

    @Override
    public Worker worker(Map<String, Object> settings, String topic) {
        var consumer = new MiniKafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return new Works(consumer);
    }

    private static List<Got> got(ConsumerRecords<String, String> records) {
        List<Got> got = new ArrayList<>();
        records.forEach(record -> got.add(new Got(record.partition(), record.offset(), record.value())));
        return got;
    }

    private record Writes(MiniKafkaProducer<String, String> producer) implements Writer {
        @Override
        public void send(String topic, int partition, String value, BiConsumer<Long, Exception> outcome) {
            producer.send(
                    new ProducerRecord<>(topic, partition, null, value),
                    (where, failure) -> outcome.accept(failure == null ? where.offset() : -1, failure));
        }

        @Override
        public void initTransactions() {
            producer.initTransactions();
        }

        @Override
        public void beginTransaction() {
            producer.beginTransaction();
        }

        @Override
        public void commitTransaction() {
            producer.commitTransaction();
        }

        @Override
        public void abortTransaction() {
            producer.abortTransaction();
        }
    }

    private record Reads(MiniKafkaConsumer<String, String> consumer) implements Reader {
        @Override
        public void subscribe(String topic) {
            consumer.subscribe(List.of(topic));
        }

        @Override
        public void assign(String topic, int partition) {
            consumer.assign(List.of(new TopicPartition(topic, partition)));
        }

        @Override
        public List<Got> poll() {
            return got(consumer.poll(POLL));
        }

        @Override
        public void commit() {
            consumer.commitSync();
        }

        @Override
        public void close() {
            consumer.close();
        }
    }

    private record Works(MiniKafkaShareConsumer<String, String> consumer) implements Worker {
        @Override
        public List<Got> poll() {
            return got(consumer.poll(POLL));
        }

        @Override
        public Set<Integer> commit() {
            return consumer.commitSync().entrySet().stream()
                    .filter(outcome -> outcome.getValue().isEmpty())
                    .map(outcome -> outcome.getKey().partition())
                    .collect(Collectors.toSet());
        }
    }
}
