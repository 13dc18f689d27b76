package io.minikafka.cli.records;

import io.minikafka.common.record.Header;
import io.minikafka.producer.ProducerRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * What the options of {@code produce} give to all records.
 *
 * @param partition null to let the partitioner choose
 * @param key of records without their own; null for none
 * @param headers come before those of the input
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record RecordTemplate(String topic, Integer partition, byte[] key, List<Header> headers) {
    /** @param timestamp null for the time of sending */
    ProducerRecord<byte[], byte[]> with(Long timestamp, byte[] ownKey, byte[] value, List<Header> ownHeaders) {
        List<Header> all = null; // which the record takes for none, without a copy
        if (!headers.isEmpty() || !ownHeaders.isEmpty()) {
            all = new ArrayList<>(headers);
            all.addAll(ownHeaders);
        }
        return new ProducerRecord<>(topic, partition, timestamp, ownKey == null ? key : ownKey, value, all);
    }
}
