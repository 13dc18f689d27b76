package io.minikafka.compatibility.adapters;

import static io.minikafka.compatibility.adapters.Failures.get;
import static io.minikafka.compatibility.adapters.Failures.run;

import io.minikafka.common.error.BrokerException;
import io.minikafka.consumer.MiniKafkaShareConsumer;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.AcknowledgementCommitCallback;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.utils.Utils;

/** Kafka's interface on {@link MiniKafkaShareConsumer}. It has the constructors of KafkaShareConsumer, which the suite replaces with a subclass. */
public class ShareConsumerAdapter<K, V> implements ShareConsumer<K, V> {
    private final MiniKafkaShareConsumer<K, V> ours;
    private final TopicIds topicIds;

    public ShareConsumerAdapter(Properties properties) {
        this(Utils.propsToMap(properties));
    }

    public ShareConsumerAdapter(Properties properties, Deserializer<K> keys, Deserializer<V> values) {
        this(Utils.propsToMap(properties), keys, values);
    }

    public ShareConsumerAdapter(Map<String, Object> configs) {
        ours = get(() -> new MiniKafkaShareConsumer<>(Plugins.bridge(configs)));
        topicIds = new TopicIds(configs);
    }

    public ShareConsumerAdapter(Map<String, Object> configs, Deserializer<K> keys, Deserializer<V> values) {
        ours = get(() -> new MiniKafkaShareConsumer<>(
                Plugins.bridge(configs), Plugins.deserializer(keys), Plugins.deserializer(values)));
        topicIds = new TopicIds(configs);
    }

    @Override
    public Set<String> subscription() {
        return get(ours::subscription);
    }

    @Override
    public void subscribe(Collection<String> topics) {
        run(() -> ours.subscribe(topics));
    }

    @Override
    public void unsubscribe() {
        run(ours::unsubscribe);
    }

    @Override
    public ConsumerRecords<K, V> poll(Duration timeout) {
        var records = get(() -> ours.poll(timeout));
        records.partitions().forEach(topicIds::of); // the topic may be deleted before the acknowledgement
        return ToKafka.records(records);
    }

    @Override
    public void acknowledge(ConsumerRecord<K, V> record) {
        run(() -> ours.acknowledge(ToOurs.record(record)));
    }

    @Override
    public void acknowledge(ConsumerRecord<K, V> record, AcknowledgeType type) {
        run(() -> ours.acknowledge(ToOurs.record(record), type(type)));
    }

    @Override
    public void acknowledge(String topic, int partition, long offset, AcknowledgeType type) {
        run(() -> ours.acknowledge(topic, partition, offset, type(type)));
    }

    @Override
    public Map<TopicIdPartition, Optional<KafkaException>> commitSync() {
        return results(get(ours::commitSync));
    }

    @Override
    public Map<TopicIdPartition, Optional<KafkaException>> commitSync(Duration timeout) {
        return results(get(() -> ours.commitSync(timeout)));
    }

    @Override
    public void commitAsync() {
        run(ours::commitAsync);
    }

    @Override
    public void setAcknowledgementCommitCallback(AcknowledgementCommitCallback callback) {
        io.minikafka.consumer.AcknowledgementCommitCallback converted = (offsets, failure) -> Failures.callBack(() ->
                callback.onComplete(Elements.map(offsets, topicIds::of, same -> same), Failures.toKafka(failure)));
        run(() -> ours.setAcknowledgementCommitCallback(callback == null ? null : converted));
    }

    @Override
    public Uuid clientInstanceId(Duration timeout) {
        throw Failures.missing("clientInstanceId");
    }

    @Override
    public Optional<Integer> acquisitionLockTimeoutMs() {
        return get(ours::acquisitionLockTimeoutMs);
    }

    @Override
    public Map<MetricName, ? extends Metric> metrics() {
        return ToKafka.metrics(ours.metrics());
    }

    @Override
    public void registerMetricForSubscription(KafkaMetric metric) {
        throw Failures.missing("registerMetricForSubscription");
    }

    @Override
    public void unregisterMetricFromSubscription(KafkaMetric metric) {
        throw Failures.missing("unregisterMetricFromSubscription");
    }

    @Override
    public void close() {
        run(ours::close);
    }

    @Override
    public void close(Duration timeout) {
        run(() -> ours.close(timeout));
    }

    @Override
    public void wakeup() {
        run(ours::wakeup);
    }

    private Map<TopicIdPartition, Optional<KafkaException>> results(
            Map<io.minikafka.common.TopicPartition, Optional<BrokerException>> results) {
        return Elements.map(
                results, topicIds::of, result -> result.map(failure -> (KafkaException) Failures.toKafka(failure)));
    }

    private static io.minikafka.consumer.AcknowledgeType type(AcknowledgeType type) {
        return type == null ? null : io.minikafka.consumer.AcknowledgeType.valueOf(type.name());
    }
}
