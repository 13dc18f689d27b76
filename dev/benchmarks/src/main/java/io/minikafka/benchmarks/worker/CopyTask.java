package io.minikafka.benchmarks.worker;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Copies records from one topic to another with Apache Kafka's clients, and commits the offsets after each interval, as
 * Kafka Streams does it. With transactions, the copies and the offsets are committed together.
 */
final class CopyTask implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(10);
    private static final int TURN_SECONDS = 1;

    private final String target;
    private final boolean transactions;
    private final long all; // records in the source
    private final long intervalNanos;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final KafkaProducer<byte[], byte[]> producer;
    private final Acknowledged acknowledged = new Acknowledged();
    private long records; // read so far
    private long end; // when all of them are read again
    private double seconds;

    private CopyTask(Parameters parameters, String target, boolean transactions) {
        this.target = target;
        this.transactions = transactions;
        all = parameters.number("records");
        intervalNanos = TimeUnit.MILLISECONDS.toNanos(parameters.number("commitMillis"));
        Map<String, String> reading = new HashMap<>(Map.of("group.id", target, "enable.auto.commit", "false"));
        Map<String, String> writing = new HashMap<>();
        if (transactions) {
            reading.put("isolation.level", "read_committed");
            writing.put("transactional.id", target);
        }
        consumer = new KafkaConsumer<>(
                KafkaClients.settings(parameters.address(), reading),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        producer = new KafkaProducer<>(
                KafkaClients.settings(parameters.address(), writing),
                new ByteArraySerializer(),
                new ByteArraySerializer());
        consumer.assign(IntStream.range(0, parameters.number("partitions"))
                .mapToObj(partition -> new TopicPartition(parameters.topic(), partition))
                .toList());
        if (transactions) {
            producer.initTransactions();
        }
    }

    /**
     * Copies with and without transactions in turn, each for the seconds of a run. Whatever else the machine does in this time
     * slows down both.
     */
    static Map<String, Double> run(Parameters parameters) {
        try (CopyTask plain = new CopyTask(parameters, parameters.text("target"), false);
                CopyTask transactional = new CopyTask(parameters, parameters.text("transactionalTarget"), true)) {
            for (int i = 0; i < parameters.number("seconds"); i += TURN_SECONDS) {
                plain.copy();
                transactional.copy();
            }
            return Map.of("plain", plain.rate(), "transactional", transactional.rate());
        }
    }

    private double rate() {
        return acknowledged.count() / seconds;
    }

    private void copy() {
        Stopwatch time = new Stopwatch(TURN_SECONDS);
        while (!time.isOver()) {
            if (records >= end) {
                end += all;
                consumer.seekToBeginning(consumer.assignment());
            }
            copyAndCommit();
        }
        seconds += time.seconds();
    }

    private void copyAndCommit() {
        if (transactions) {
            producer.beginTransaction();
        }
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        long startNanos = System.nanoTime();
        while (records < end && System.nanoTime() - startNanos < intervalNanos) {
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                producer.send(
                        new ProducerRecord<>(target, record.key(), record.value()),
                        (written, exception) -> acknowledged.done(exception));
                offsets.put(
                        new TopicPartition(record.topic(), record.partition()),
                        new OffsetAndMetadata(record.offset() + 1));
                records++;
            }
        }
        if (transactions) {
            producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
            producer.commitTransaction();
        } else {
            producer.flush();
            consumer.commitSync(offsets);
        }
    }

    @Override
    public void close() {
        producer.close();
        consumer.close();
    }
}
