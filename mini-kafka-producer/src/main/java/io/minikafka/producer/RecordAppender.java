package io.minikafka.producer;

import io.minikafka.common.TopicName;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.client.DraftingSerializer.Draft;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.Header;
import io.minikafka.common.record.Headers;
import java.util.List;

/**
 * Takes a record through the interceptors, the serializers and the partitioner into the buffer. As in Kafka's producer, an error of
 * the cluster fails the future, and a wrong call or a serializer's error is thrown.
 *
 * <p>Threads: any.
 */
final class RecordAppender<K, V> {
    final UnobservedFailures unobserved = new UnobservedFailures();

    private final Callback plainWatch = unobserved.new Watch(null);
    private final boolean watchesFailures; // a transaction reports them by failing to commit
    private final ProducerInterceptors<K, V> interceptors;
    private final FieldSerializer<K> keys;
    private final FieldSerializer<V> values;
    private final boolean needsOwnHeaders;
    private final boolean defersSchemas;
    private final PartitionChooser partitions;
    private final RecordSizes sizes;
    private final ProducerLoop loop;
    private final ProducerThread thread;
    private final TopicLookup lookup;

    RecordAppender(ProducerConfig config, Plugins<K, V> plugins, ProducerLoop loop, TopicLookup lookup) {
        this.interceptors = plugins.interceptors();
        this.keys = new FieldSerializer<>(plugins.keySerializer, "key");
        this.values = new FieldSerializer<>(plugins.valueSerializer, "value");
        this.needsOwnHeaders = !interceptors.isEmpty() || keys.usesHeaders() || values.usesHeaders();
        this.defersSchemas = keys.mayWait() || values.mayWait();
        this.watchesFailures = config.transactionalId.isEmpty();
        this.partitions = new PartitionChooser(plugins.partitioner, loop.available, config);
        this.sizes = new RecordSizes(config);
        this.loop = loop;
        this.thread = new ProducerThread(loop.eventLoop(), config.deliveryTimeoutMs, loop.accumulator::threadBlocked);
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
        if (callback == null && watchesFailures) {
            completion = completion == null ? plainWatch : unobserved.new Watch(completion);
        }
        try {
            SendFuture future = append(record, ownHeaders, completion, maxWaitNanos);
            if (needsOwnHeaders) {
                original.freezeHeaders();
            }
            future.completesOn(thread);
            return future;
        } catch (BrokerException e) {
            loop.recordFailed(e);
            SendFuture future = new SendFuture(-1, -1, -1, completion);
            future.completesOn(thread);
            future.fail(namedPartition(record), e);
            return future;
        } catch (RuntimeException e) {
            loop.metrics.recordFailed(e);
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
        try {
            return serializeAndAppend(record, ownHeaders, callback, maxWaitNanos);
        } catch (InterruptedException e) {
            throw new InterruptException("interrupted while waiting for memory to send to topic " + record.topic(), e);
        }
    }

    private SendFuture serializeAndAppend(
            ProducerRecord<K, V> record, Headers ownHeaders, Callback callback, long maxWaitNanos)
            throws InterruptedException {
        String topic = record.topic();
        int named = record.partition() == null ? 0 : record.partition();
        long waitNanos = maxWaitNanos;
        PartitionQueue[] queues = loop.accumulator.queues(topic);
        if (queues == null || named >= queues.length) {
            waitNanos = awaitMetadata(topic, named, maxWaitNanos);
            queues = loop.accumulator.queues(topic);
        }
        byte[] key;
        byte[] value;
        if (waitNanos == PartitionQueue.NO_WAIT && defersSchemas) {
            Draft keyDraft = keys.draft(topic, ownHeaders, record.key());
            Draft valueDraft = values.draft(topic, ownHeaders, record.value());
            if (keyDraft.finisher != null || valueDraft.finisher != null) {
                return deferDrafts(record, keyDraft, valueDraft, headersOf(record, ownHeaders), callback);
            }
            key = keyDraft.bytes;
            value = valueDraft.bytes;
        } else {
            key = keys.serialize(topic, ownHeaders, record.key());
            value = values.serialize(topic, ownHeaders, record.value());
        }
        int partition = partitions.choose(record, key, value, queues);
        List<Header> headers = headersOf(record, ownHeaders);
        int bytes = sizes.check(topic, partition, key, value, headers);
        if (queues != null && partition < queues.length && !loop.deferred.has(topic)) {
            return queues[partition].append(timestampOf(record), key, value, headers, callback, bytes, waitNanos);
        }
        DeferredRecord deferred = new DeferredRecord(
                timestampOf(record),
                Draft.finished(key),
                Draft.finished(value),
                headers,
                partitions.later(record, partition),
                callback);
        loop.deferred.add(topic, deferred, waitNanos);
        return deferred.future;
    }

    private SendFuture deferDrafts(
            ProducerRecord<K, V> record, Draft key, Draft value, List<Header> headers, Callback callback)
            throws InterruptedException {
        int partition = namedPartition(record).partition();
        sizes.check(record.topic(), partition, key.bytes, value.bytes, headers);
        DeferredRecord deferred = new DeferredRecord(
                timestampOf(record), key, value, headers, partitions.later(record, partition), callback);
        loop.deferred.add(record.topic(), deferred, PartitionQueue.NO_WAIT);
        return deferred.future;
    }

    private static List<Header> headersOf(ProducerRecord<?, ?> record, Headers ownHeaders) {
        return ownHeaders == null
                ? record.freezeHeaders()
                : ownHeaders.setReadOnly().toList();
    }

    private static long timestampOf(ProducerRecord<?, ?> record) {
        return record.timestamp() == null ? System.currentTimeMillis() : record.timestamp();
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
}
