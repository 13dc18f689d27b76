package io.minikafka.compatibility.adapters;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.record.TimestampType;

/** A record of Kafka's type that keeps our record, so that our client gets the same object back. */
final class AdaptedRecord<K, V> extends ConsumerRecord<K, V> {
    final io.minikafka.consumer.ConsumerRecord<K, V> ours;

    AdaptedRecord(io.minikafka.consumer.ConsumerRecord<K, V> ours) {
        super(
                ours.topic(),
                ours.partition(),
                ours.offset(),
                ours.timestamp(),
                TimestampType.valueOf(ours.timestampType().name()),
                ours.serializedKeySize(),
                ours.serializedValueSize(),
                ours.key(),
                ours.value(),
                ToKafka.headers(ours.headers()),
                ours.leaderEpoch(),
                ours.deliveryCount());
        this.ours = ours;
    }
}
