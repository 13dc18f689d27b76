package io.minikafka.cli.records;

import io.minikafka.common.record.Header;
import io.minikafka.producer.ProducerRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * What the options of {@code produce} give to all records.
 *
 * @param partition null to let the partitioner choose
 * @param headers come before those of the input
 */
record RecordTemplate(String topic, Integer partition, List<Header> headers) {
    /** @param timestamp null for the time of sending */
    ProducerRecord<byte[], byte[]> with(Long timestamp, byte[] key, byte[] value, List<Header> ownHeaders) {
        List<Header> all = new ArrayList<>(headers);
        all.addAll(ownHeaders);
        return new ProducerRecord<>(topic, partition, timestamp, key, value, all);
    }
}
