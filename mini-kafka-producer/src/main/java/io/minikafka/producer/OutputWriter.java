package io.minikafka.producer;

import io.minikafka.common.ConsumerGroupMetadata;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicName;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.client.RecordOutput;
import io.minikafka.common.client.SerializedRecord;
import io.minikafka.common.record.Headers;
import io.minikafka.common.serialization.ByteArraySerializer;
import io.minikafka.common.serialization.Serializer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Writes the transactions of a listener. It recovers from every failure in the same way: it closes the producer, and the next one
 * fences it and ends its transaction.
 */
final class OutputWriter<K, V> implements RecordOutput.Writer<ProducerRecord<K, V>> {
    private static final Duration ABORT_TIMEOUT = Duration.ofSeconds(2);

    private final Map<String, Object> settings;
    private final Serializer<K> keySerializer;
    private final Serializer<V> valueSerializer;
    private final FieldSerializer<K> keys;
    private final FieldSerializer<V> values;
    private final RecordSizes sizes;
    private Producer<byte[], byte[]> producer;
    private boolean isInitialized;

    OutputWriter(Map<String, Object> settings, Serializer<K> keySerializer, Serializer<V> valueSerializer) {
        this.settings = settings;
        this.keySerializer = keySerializer;
        this.valueSerializer = valueSerializer;
        this.keys = new FieldSerializer<>(keySerializer, "key");
        this.values = new FieldSerializer<>(valueSerializer, "value");
        this.sizes = new RecordSizes(ProducerConfig.of(settings, unknownName -> {}));
        this.producer = newProducer();
    }

    @Override
    public SerializedRecord serialize(ProducerRecord<K, V> record) {
        String topic = record.topic();
        TopicName.check(topic);
        Headers headers = record.copyOfHeaders();
        byte[] key = keys.serialize(topic, headers, record.key());
        byte[] value = values.serialize(topic, headers, record.value());
        sizes.check(topic, RecordMetadata.UNKNOWN_PARTITION, key, value, headers.toList());
        return new SerializedRecord(topic, record.partition(), record.timestamp(), key, value, headers);
    }

    @Override
    public void commit(
            List<SerializedRecord> records,
            Map<TopicPartition, OffsetAndMetadata> offsets,
            ConsumerGroupMetadata member) {
        try {
            if (!isInitialized) {
                producer.initTransactions();
                isInitialized = true;
            }
            producer.beginTransaction();
            send(records);
            producer.sendOffsetsToTransaction(offsets, member);
            producer.commitTransaction();
        } catch (RuntimeException e) {
            producer.close(ABORT_TIMEOUT);
            isInitialized = false;
            producer = newProducer();
            throw e;
        }
    }

    @Override
    public void close() {
        try (keySerializer;
                valueSerializer) {
            producer.close(ABORT_TIMEOUT);
        }
    }

    private void send(List<SerializedRecord> records) {
        Map<String, Integer> partitionCounts = new HashMap<>();
        for (SerializedRecord record : records) {
            Integer partition = record.partition;
            if (record.wrapsPartition) {
                partition %= partitionCounts.computeIfAbsent(
                        record.topic, topic -> producer.partitionsFor(topic).size());
            }
            Headers headers = record.headers.isEmpty() ? null : record.headers;
            CompletableFuture<RecordMetadata> sent = producer.send(
                    new ProducerRecord<>(record.topic, partition, record.timestamp, record.key, record.value, headers));
            if (sent.isCompletedExceptionally()) {
                sent.join(); // or each further record might wait for the same missing topic
            }
        }
    }

    private Producer<byte[], byte[]> newProducer() {
        return new MiniKafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }
}
