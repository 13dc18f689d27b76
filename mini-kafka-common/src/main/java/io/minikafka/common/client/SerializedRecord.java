package io.minikafka.common.client;

import io.minikafka.common.record.Headers;

/** A record for a {@link RecordOutput}. The partition, timestamp, key and value may be null. Threads: one at a time. */
public final class SerializedRecord {
    public final String topic;
    public final Integer partition;
    public final Long timestamp;
    public final byte[] key;
    public final byte[] value;
    public Headers headers;
    /** Whether the partition counts modulo the topic's number of partitions. */
    public boolean wrapsPartition;

    public SerializedRecord(
            String topic, Integer partition, Long timestamp, byte[] key, byte[] value, Headers headers) {
        this.topic = topic;
        this.partition = partition;
        this.timestamp = timestamp;
        this.key = key;
        this.value = value;
        this.headers = headers;
    }
}
