package io.minikafka.producer.opentelemetry;

import io.minikafka.common.opentelemetry.Tracing;
import io.minikafka.common.record.Headers;
import io.minikafka.producer.ProducerInterceptor;
import io.minikafka.producer.ProducerRecord;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.context.Context;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Records the span {@code send TOPIC} for each record, and writes its context into the headers. The span marks the call
 * of {@code send}; it does not last until the acknowledgement. Its parent is the current span. Without one, a record
 * that already has a context, such as a forwarded one, stays in its trace.
 */
public final class TracingProducerInterceptor<K extends @Nullable Object, V extends @Nullable Object>
        implements ProducerInterceptor<K, V> {
    private Tracing tracing = Tracing.GLOBAL;

    @Override
    public void configure(Map<String, ?> configs) {
        tracing = Tracing.of(configs);
    }

    @Override
    public ProducerRecord<K, V> onSend(ProducerRecord<K, V> record) {
        Context parent = Span.current().getSpanContext().isValid()
                ? Context.current()
                : tracing.extract(Context.current(), record.headers());
        Span span = tracing.span("send", record.topic())
                .setSpanKind(SpanKind.PRODUCER)
                .setParent(parent)
                .startSpan();
        span.end();
        Headers headers = tracing.inject(parent.with(span), record.headers());
        return new ProducerRecord<>(
                record.topic(), record.partition(), record.timestamp(), record.key(), record.value(), headers);
    }
}
