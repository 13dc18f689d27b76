package io.minikafka.compatibility.adapters;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetCommitCallback;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.record.TimestampType;

/** Converts Kafka's values to ours. */
final class ToOurs {
    private ToOurs() {}

    static io.minikafka.common.TopicPartition partition(TopicPartition partition) {
        return partition == null
                ? null
                : new io.minikafka.common.TopicPartition(partition.topic(), partition.partition());
    }

    static Set<io.minikafka.common.TopicPartition> partitions(Collection<TopicPartition> partitions) {
        return Elements.set(partitions, ToOurs::partition);
    }

    static <T> Map<io.minikafka.common.TopicPartition, T> byPartition(Map<TopicPartition, T> values) {
        return Elements.map(values, ToOurs::partition, value -> value);
    }

    static io.minikafka.common.OffsetAndMetadata offset(OffsetAndMetadata offset) {
        return offset == null
                ? null
                : new io.minikafka.common.OffsetAndMetadata(offset.offset(), offset.leaderEpoch(), offset.metadata());
    }

    static Map<io.minikafka.common.TopicPartition, io.minikafka.common.OffsetAndMetadata> offsets(
            Map<TopicPartition, OffsetAndMetadata> offsets) {
        return Elements.map(offsets, ToOurs::partition, ToOurs::offset);
    }

    static io.minikafka.common.ConsumerGroupMetadata group(ConsumerGroupMetadata group) {
        return group == null
                ? null
                : new io.minikafka.common.ConsumerGroupMetadata(
                        group.groupId(), group.generationId(), group.memberId());
    }

    static io.minikafka.common.record.Headers headers(Headers headers) {
        var ours = new io.minikafka.common.record.Headers();
        headers.forEach(header -> ours.add(header.key(), header.value()));
        return ours;
    }

    static <K, V> io.minikafka.producer.ProducerRecord<K, V> record(ProducerRecord<K, V> record) {
        return record == null
                ? null
                : new io.minikafka.producer.ProducerRecord<>(
                        record.topic(),
                        record.partition(),
                        record.timestamp(),
                        record.key(),
                        record.value(),
                        headers(record.headers()));
    }

    static <K, V> io.minikafka.consumer.ConsumerRecord<K, V> record(ConsumerRecord<K, V> record) {
        if (record instanceof AdaptedRecord<K, V> adapted) {
            return adapted.ours;
        }
        return record == null
                ? null
                : new io.minikafka.consumer.ConsumerRecord<>(
                        record.topic(),
                        record.partition(),
                        record.offset(),
                        record.timestamp(),
                        record.timestampType() == TimestampType.LOG_APPEND_TIME
                                ? io.minikafka.common.record.TimestampType.LOG_APPEND_TIME
                                : io.minikafka.common.record.TimestampType.CREATE_TIME,
                        record.serializedKeySize(),
                        record.serializedValueSize(),
                        record.key(),
                        record.value(),
                        headers(record.headers()),
                        record.leaderEpoch());
    }

    static <K, V> io.minikafka.consumer.ConsumerRecords<K, V> records(ConsumerRecords<K, V> records) {
        var ours = new LinkedHashMap<
                io.minikafka.common.TopicPartition, List<io.minikafka.consumer.ConsumerRecord<K, V>>>();
        for (TopicPartition partition : records.partitions()) {
            ours.put(partition(partition), Elements.list(records.records(partition), ToOurs::record));
        }
        return new io.minikafka.consumer.ConsumerRecords<>(ours, offsets(records.nextOffsets()));
    }

    static io.minikafka.consumer.SubscriptionPattern pattern(SubscriptionPattern pattern) {
        return pattern == null ? null : new io.minikafka.consumer.SubscriptionPattern(pattern.pattern());
    }

    static io.minikafka.consumer.CloseOptions options(CloseOptions options) {
        var operation = io.minikafka.consumer.CloseOptions.GroupMembershipOperation.valueOf(
                options.groupMembershipOperation().name());
        return io.minikafka.consumer.CloseOptions.timeout(options.timeout().orElse(null))
                .withGroupMembershipOperation(operation);
    }

    static io.minikafka.producer.Callback callback(Callback callback) {
        return callback == null
                ? null
                : (metadata, failure) -> Failures.callBack(
                        () -> callback.onCompletion(ToKafka.metadata(metadata), Failures.toKafka(failure)));
    }

    static io.minikafka.consumer.OffsetCommitCallback commitCallback(OffsetCommitCallback callback) {
        return callback == null
                ? null
                : (offsets, failure) -> Failures.callBack(
                        () -> callback.onComplete(ToKafka.offsets(offsets), Failures.toKafka(failure)));
    }

    static io.minikafka.consumer.ConsumerRebalanceListener listener(ConsumerRebalanceListener listener) {
        return Elements.one(listener, Listener::new);
    }

    private record Listener(ConsumerRebalanceListener kafkas)
            implements io.minikafka.consumer.ConsumerRebalanceListener {
        @Override
        public void onPartitionsRevoked(Collection<io.minikafka.common.TopicPartition> partitions) {
            Failures.callBack(() -> kafkas.onPartitionsRevoked(ToKafka.partitions(partitions)));
        }

        @Override
        public void onPartitionsAssigned(Collection<io.minikafka.common.TopicPartition> partitions) {
            Failures.callBack(() -> kafkas.onPartitionsAssigned(ToKafka.partitions(partitions)));
        }

        @Override
        public void onPartitionsLost(Collection<io.minikafka.common.TopicPartition> partitions) {
            Failures.callBack(() -> kafkas.onPartitionsLost(ToKafka.partitions(partitions)));
        }
    }
}
