package io.minikafka.consumer;

import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.config.Plugin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls the interceptors of a consumer in their order, and logs their exceptions. On the polling thread. */
final class ConsumerInterceptors<K, V> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConsumerInterceptors.class);
    private static final String SETTING = ConsumerConfig.INTERCEPTOR_CLASSES.name();

    private final List<ConsumerInterceptor<K, V>> interceptors = new ArrayList<>();

    /** Creates and configures the interceptors. The caller closes this object even if that fails. */
    @SuppressWarnings("unchecked") // the application is responsible for the types of the classes that it names
    void load(List<String> classNames, Map<String, ?> settings) {
        for (String className : classNames) {
            if (Plugin.isUsable(SETTING, className, ConsumerInterceptor.class, LOG::warn)) {
                ConsumerInterceptor<K, V> interceptor = Plugin.create(SETTING, className, ConsumerInterceptor.class);
                interceptors.add(interceptor);
                interceptor.configure(settings);
            }
        }
    }

    ConsumerRecords<K, V> onConsume(ConsumerRecords<K, V> polled) {
        ConsumerRecords<K, V> records = polled;
        for (ConsumerInterceptor<K, V> interceptor : interceptors) {
            try {
                records = Objects.requireNonNull(interceptor.onConsume(records), "the result of onConsume");
            } catch (Exception e) {
                logFailure(interceptor, "onConsume", e);
            }
        }
        return records;
    }

    void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        for (ConsumerInterceptor<K, V> interceptor : interceptors) {
            try {
                interceptor.onCommit(offsets);
            } catch (Exception e) {
                logFailure(interceptor, "onCommit", e);
            }
        }
    }

    List<?> plugins() {
        return interceptors;
    }

    @Override
    public void close() {
        for (ConsumerInterceptor<K, V> interceptor : interceptors) {
            try {
                interceptor.close();
            } catch (Exception e) {
                logFailure(interceptor, "close", e);
            }
        }
    }

    private static void logFailure(Object interceptor, String method, Exception failure) {
        LOG.warn(
                "{} of the interceptor {} failed",
                method,
                interceptor.getClass().getName(),
                failure);
    }
}
