package io.minikafka.compatibility.adapters;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;

/** Converts our values to Kafka's. What ours do not have stays empty, such as the address of a leader. */
final class ToKafka {
    private ToKafka() {}

    static TopicPartition partition(io.minikafka.common.TopicPartition partition) {
        return new TopicPartition(partition.topic(), partition.partition());
    }

    static Set<TopicPartition> partitions(Collection<io.minikafka.common.TopicPartition> partitions) {
        return Elements.set(partitions, ToKafka::partition);
    }

    static <T> Map<TopicPartition, T> byPartition(Map<io.minikafka.common.TopicPartition, T> values) {
        return Elements.map(values, ToKafka::partition, value -> value);
    }

    static Map<TopicPartition, OffsetAndMetadata> offsets(
            Map<io.minikafka.common.TopicPartition, io.minikafka.common.OffsetAndMetadata> offsets) {
        return Elements.map(
                offsets,
                ToKafka::partition,
                offset -> new OffsetAndMetadata(offset.offset(), offset.leaderEpoch(), offset.metadata()));
    }

    static Map<TopicPartition, OffsetAndTimestamp> times(
            Map<io.minikafka.common.TopicPartition, io.minikafka.consumer.OffsetAndTimestamp> offsets) {
        return Elements.map(
                offsets, ToKafka::partition, found -> new OffsetAndTimestamp(found.offset(), found.timestamp()));
    }

    static List<PartitionInfo> infos(List<io.minikafka.common.PartitionInfo> partitions) {
        return Elements.list(partitions, info -> {
            Node leader = info.leader().isPresent() ? new Node(info.leader().getAsInt(), "", -1) : null;
            return new PartitionInfo(info.topic(), info.partition(), leader, new Node[0], new Node[0]);
        });
    }

    static Map<String, List<PartitionInfo>> topics(Map<String, List<io.minikafka.common.PartitionInfo>> topics) {
        return Elements.map(topics, name -> name, ToKafka::infos);
    }

    @SuppressWarnings("removal") // there is no other way to make one
    static ConsumerGroupMetadata group(io.minikafka.common.ConsumerGroupMetadata group) {
        return new ConsumerGroupMetadata(group.groupId(), group.generationId(), group.memberId(), Optional.empty());
    }

    static Headers headers(io.minikafka.common.record.Headers headers) {
        Headers kafkas = new RecordHeaders();
        headers.forEach(header -> kafkas.add(header.key(), header.value()));
        return kafkas;
    }

    static RecordMetadata metadata(io.minikafka.producer.RecordMetadata metadata) {
        return metadata == null
                ? null
                : new RecordMetadata(
                        new TopicPartition(metadata.topic(), metadata.partition()),
                        metadata.offset(),
                        0,
                        metadata.timestamp(),
                        metadata.serializedKeySize(),
                        metadata.serializedValueSize());
    }

    static <K, V> ProducerRecord<K, V> record(io.minikafka.producer.ProducerRecord<K, V> record) {
        return new ProducerRecord<>(
                record.topic(),
                record.partition(),
                record.timestamp(),
                record.key(),
                record.value(),
                headers(record.headers()));
    }

    static <K, V> ConsumerRecords<K, V> records(io.minikafka.consumer.ConsumerRecords<K, V> records) {
        Map<TopicPartition, List<ConsumerRecord<K, V>>> kafkas = new LinkedHashMap<>();
        for (var partition : records.partitions()) {
            kafkas.put(partition(partition), Elements.list(records.records(partition), AdaptedRecord::new));
        }
        return new ConsumerRecords<>(kafkas, offsets(records.nextOffsets()));
    }

    static Map<MetricName, Metric> metrics(
            Map<io.minikafka.common.MetricName, ? extends io.minikafka.common.Metric> metrics) {
        return Elements.map(metrics, ToKafka::name, AdaptedMetric::new);
    }

    private static MetricName name(io.minikafka.common.MetricName name) {
        return new MetricName(name.name(), name.group(), name.description(), name.tags());
    }

    private record AdaptedMetric(io.minikafka.common.Metric ours) implements Metric {
        @Override
        public MetricName metricName() {
            return name(ours.metricName());
        }

        @Override
        public Object metricValue() {
            return ours.metricValue();
        }
    }
}
