package io.minikafka.consumer.opentelemetry;

import io.minikafka.common.opentelemetry.Tracing;
import io.minikafka.consumer.ConsumerInterceptor;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.ConsumerRecords;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.context.Context;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Records the span {@code receive TOPIC} for each record that {@code poll} returns, in the trace of its producer. An
 * interceptor cannot know when the application works on which record, so use {@link #contextOf} for that work. A
 * listener that has this class in its settings does that itself, also for a queue, and records the span {@code process TOPIC}.
 */
public final class TracingConsumerInterceptor<K extends @Nullable Object, V extends @Nullable Object>
        implements ConsumerInterceptor<K, V> {
    private Tracing tracing = Tracing.GLOBAL;
    private String group = "";

    /**
     * Returns the context in which the record was sent. Spans and records that are created while it is current continue
     * that trace. This also works without the interceptor, for example for the jobs of a queue.
     */
    public static Context contextOf(ConsumerRecord<?, ?> record, OpenTelemetry openTelemetry) {
        return new Tracing(() -> openTelemetry).extract(Context.root(), record.headers());
    }

    @Override
    public void configure(Map<String, ?> configs) {
        tracing = Tracing.of(configs);
        group = Objects.toString(configs.get("group.id"), "");
    }

    @Override
    public ConsumerRecords<K, V> onConsume(ConsumerRecords<K, V> records) {
        for (ConsumerRecord<K, V> record : records) {
            SpanBuilder span = tracing.span("receive", record.topic())
                    .setSpanKind(SpanKind.CONSUMER)
                    .setParent(tracing.extract(Context.root(), record.headers()))
                    .setAttribute("messaging.destination.partition.id", Integer.toString(record.partition()))
                    .setAttribute("messaging.kafka.offset", record.offset());
            if (!group.isEmpty()) {
                span.setAttribute("messaging.consumer.group.name", group);
            }
            span.startSpan().end();
        }
        return records;
    }
}
