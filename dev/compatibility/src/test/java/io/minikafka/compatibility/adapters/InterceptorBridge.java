package io.minikafka.compatibility.adapters;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.common.Configurable;

/**
 * Runs one of Kafka's producer or consumer interceptors in our client. There is a subclass for each position in
 * {@code interceptor.classes}, so that it is our client that chains the interceptors and handles their failures.
 */
public abstract class InterceptorBridge
        implements io.minikafka.common.ClusterResourceListener,
                io.minikafka.producer.ProducerInterceptor<Object, Object>,
                io.minikafka.consumer.ConsumerInterceptor<Object, Object> {
    private static final String KEY = "interceptor.classes";
    private static final List<Class<?>> POSITIONS = List.of(First.class, Second.class, Third.class);

    private Configurable kafkas;

    public static final class First extends InterceptorBridge {}

    public static final class Second extends InterceptorBridge {}

    public static final class Third extends InterceptorBridge {}

    static void replaceIn(Map<String, Object> configs) {
        Object given = configs.get(KEY);
        if (given == null) {
            return;
        }
        List<Object> classes = new ArrayList<>(
                given instanceof Collection<?> several
                        ? several
                        : given instanceof String names ? List.of(names.split(",", -1)) : List.of(given));
        for (int i = 0; i < classes.size(); i++) {
            Optional<Class<?>> named = Plugins.classOf(classes.get(i), Configurable.class);
            if (named.isPresent()) {
                classes.set(i, POSITIONS.get(i));
                configs.put(Plugins.BRIDGED + KEY + i, named.get().getName());
                configs.put(KEY, classes);
            }
        }
    }

    @Override
    public void configure(Map<String, ?> configs) {
        kafkas = Plugins.create(configs, KEY + POSITIONS.indexOf(getClass()), Configurable.class);
        kafkas.configure(configs);
    }

    @Override
    @SuppressWarnings("unchecked") // a setting has no type arguments
    public io.minikafka.producer.ProducerRecord<Object, Object> onSend(
            io.minikafka.producer.ProducerRecord<Object, Object> record) {
        return ToOurs.record(
                ((ProducerInterceptor<Object, Object>) kafkas).onSend(Elements.one(record, ToKafka::record)));
    }

    @Override
    public void onAcknowledgement(
            io.minikafka.producer.RecordMetadata metadata,
            Exception failure,
            io.minikafka.common.record.Headers headers) {
        ((ProducerInterceptor<?, ?>) kafkas)
                .onAcknowledgement(ToKafka.metadata(metadata), Failures.toKafka(failure), ToKafka.headers(headers));
    }

    @Override
    @SuppressWarnings("unchecked") // a setting has no type arguments
    public io.minikafka.consumer.ConsumerRecords<Object, Object> onConsume(
            io.minikafka.consumer.ConsumerRecords<Object, Object> records) {
        return ToOurs.records(((ConsumerInterceptor<Object, Object>) kafkas).onConsume(ToKafka.records(records)));
    }

    @Override
    public void onCommit(Map<io.minikafka.common.TopicPartition, io.minikafka.common.OffsetAndMetadata> offsets) {
        ((ConsumerInterceptor<?, ?>) kafkas).onCommit(ToKafka.offsets(offsets));
    }

    @Override
    public void onUpdate(String clusterId) {
        Plugins.tellCluster(kafkas, clusterId);
    }

    @Override
    public void close() {
        if (kafkas instanceof ProducerInterceptor<?, ?> interceptor) {
            interceptor.close();
        } else if (kafkas instanceof ConsumerInterceptor<?, ?> interceptor) {
            interceptor.close();
        }
    }
}
