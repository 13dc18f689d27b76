package io.minikafka.producer;

import io.minikafka.common.TopicName;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.Header;
import io.minikafka.common.record.Headers;
import java.util.List;
import java.util.function.IntUnaryOperator;

/**
 * Takes a record through the interceptors, the serializers and the partitioner into the buffer. As in Kafka's producer, an error of
 * the cluster fails the future, and a wrong call or a serializer's error is thrown.
 *
 * <p>Threads: any.
 */
final class RecordAppender<K, V> {
    private final ProducerInterceptors<K, V> interceptors;
    private final FieldSerializer<K> keys;
    private final FieldSerializer<V> values;
    private final boolean needsOwnHeaders;
    private final PartitionChooser partitions;
    private final RecordSizes sizes;
    private final ProducerLoop loop;
    private final TopicLookup lookup;

    RecordAppender(ProducerConfig config, Plugins<K, V> plugins, ProducerLoop loop, TopicLookup lookup) {
        this.interceptors = plugins.interceptors();
        this.keys = new FieldSerializer<>(plugins.keySerializer(), "key");
        this.values = new FieldSerializer<>(plugins.valueSerializer(), "value");
        this.needsOwnHeaders = !interceptors.isEmpty() || keys.usesHeaders() || values.usesHeaders();
        this.partitions = new PartitionChooser(plugins.partitioner(), loop.available(), config);
        this.sizes = new RecordSizes(config.maxRequestSize, config.bufferMemory);
        this.loop = loop;
        this.lookup = lookup;
    }

    /** {@code maxWaitNanos} is for metadata and memory together, or is {@link PartitionQueue#NO_WAIT}. */
    SendFuture send(ProducerRecord<K, V> original, Callback callback, long maxWaitNanos) {
        if (original == null) {
            NullPointerException missing = new NullPointerException("record is null");
            interceptors.onAcknowledgement(null, missing, new Headers());
            throw missing;
        }
        ProducerRecord<K, V> record = interceptors.isEmpty() ? original : interceptors.onSend(original);
        Headers ownHeaders = needsOwnHeaders ? record.copyOfHeaders() : null;
        Callback completion = interceptors.isEmpty() ? callback : interceptors.before(callback, ownHeaders);
        try {
            SendFuture future = append(record, ownHeaders, completion, maxWaitNanos);
            if (needsOwnHeaders) {
                original.freezeHeaders();
            }
            return future;
        } catch (BrokerException e) {
            loop.recordFailed(e);
            SendFuture future = new SendFuture(-1, -1, -1, completion);
            future.fail(namedPartition(record), e);
            return future;
        } catch (RuntimeException e) {
            loop.metrics().recordFailed(e);
            if (!interceptors.isEmpty()) {
                interceptors.onAcknowledgement(
                        new RecordMetadata(namedPartition(record), RecordMetadata.UNKNOWN_OFFSET, -1, -1, -1),
                        e,
                        ownHeaders);
            }
            throw e;
        }
    }

    private static TopicPartition namedPartition(ProducerRecord<?, ?> record) {
        return new TopicPartition(
                record.topic(), record.partition() == null ? RecordMetadata.UNKNOWN_PARTITION : record.partition());
    }

    /** {@code ownHeaders} is a copy of the headers for this one send; null if no plugin uses them. */
    private SendFuture append(ProducerRecord<K, V> record, Headers ownHeaders, Callback callback, long maxWaitNanos) {
        String topic = record.topic();
        int named = record.partition() == null ? 0 : record.partition();
        long waitNanos = maxWaitNanos;
        PartitionQueue[] queues = loop.accumulator().queues(topic);
        if (queues == null || named >= queues.length) {
            waitNanos = awaitMetadata(topic, named, maxWaitNanos);
            queues = loop.accumulator().queues(topic);
        }
        byte[] key = keys.serialize(topic, ownHeaders, record.key());
        byte[] value = values.serialize(topic, ownHeaders, record.value());
        int partition = partitions.choose(record, key, value, queues);
        List<Header> headers = ownHeaders == null
                ? record.freezeHeaders()
                : ownHeaders.setReadOnly().toList();
        int bytes = sizes.check(topic, partition, key, value, headers);
        long timestamp = record.timestamp() == null ? System.currentTimeMillis() : record.timestamp();
        try {
            if (queues != null && partition < queues.length && !loop.deferred().has(topic)) {
                return queues[partition].append(timestamp, key, value, headers, callback, bytes, waitNanos);
            }
            byte[] ownKey = copyOf(key); // the application may reuse its arrays
            byte[] ownValue = copyOf(value);
            IntUnaryOperator choice = partition >= 0 ? count -> partition : partitions.later(record, ownKey, ownValue);
            DeferredRecord deferred = new DeferredRecord(timestamp, ownKey, ownValue, headers, choice, callback);
            loop.deferred().add(topic, deferred, waitNanos);
            return deferred.future;
        } catch (InterruptedException e) {
            throw new InterruptException(
                    "interrupted while waiting for memory to send to " + new TopicPartition(topic, partition), e);
        }
    }

    /** Returns what is left of {@code maxWaitNanos}. */
    private long awaitMetadata(String topic, int partition, long maxWaitNanos) {
        TopicName.check(topic);
        if (maxWaitNanos == PartitionQueue.NO_WAIT) {
            return maxWaitNanos;
        }
        long startNanos = System.nanoTime();
        lookup.await(topic, partition);
        return Math.max(0, maxWaitNanos - (System.nanoTime() - startNanos));
    }

    private static byte[] copyOf(byte[] bytes) {
        return bytes == null ? null : bytes.clone();
    }
}
