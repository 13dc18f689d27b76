package io.minikafka.producer;

import io.minikafka.common.record.Headers;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls the interceptors in their order, and logs their failures. Immutable. */
final class ProducerInterceptors<K, V> {
    private static final Logger LOG = LoggerFactory.getLogger(ProducerInterceptors.class);

    private final List<ProducerInterceptor<K, V>> interceptors;

    ProducerInterceptors(List<ProducerInterceptor<K, V>> interceptors) {
        this.interceptors = List.copyOf(interceptors);
    }

    boolean isEmpty() {
        return interceptors.isEmpty();
    }

    /** Does not change the application's record, which may have been sent before, or be shared by threads. */
    ProducerRecord<K, V> onSend(ProducerRecord<K, V> original) {
        ProducerRecord<K, V> record = original.withHeaders(original.copyOfHeaders());
        for (ProducerInterceptor<K, V> interceptor : interceptors) {
            try {
                record = Objects.requireNonNull(interceptor.onSend(record), "onSend returned null");
            } catch (Exception e) {
                LOG.warn(
                        "{} failed for a record of topic {}",
                        interceptor.getClass().getName(),
                        record.topic(),
                        e);
            }
        }
        return record;
    }

    /** A callback that tells the interceptors, and then {@code callback} unless that is null. */
    Callback before(Callback callback, Headers headers) {
        return (metadata, exception) -> {
            onAcknowledgement(metadata, exception, headers);
            if (callback != null) {
                callback.onCompletion(metadata, exception);
            }
        };
    }

    void onAcknowledgement(RecordMetadata metadata, Exception exception, Headers headers) {
        headers.setReadOnly();
        for (ProducerInterceptor<K, V> interceptor : interceptors) {
            try {
                interceptor.onAcknowledgement(metadata, exception, headers);
            } catch (Throwable t) { // the record's callback must still be called
                LOG.warn(
                        "{} failed for the result of {}", interceptor.getClass().getName(), metadata, t);
            }
        }
    }
}
