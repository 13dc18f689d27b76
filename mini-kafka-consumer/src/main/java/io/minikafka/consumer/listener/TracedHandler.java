package io.minikafka.consumer.listener;

import io.minikafka.common.opentelemetry.Tracing;
import io.minikafka.consumer.ConsumerRecord;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs each attempt in the span {@code process TOPIC}. Only a listener with the tracing interceptor loads this class, and with it
 * OpenTelemetry. Immutable.
 */
final class TracedHandler<K extends @Nullable Object, V extends @Nullable Object> implements BatchHandler<K, V> {
    private final BatchHandler<K, V> handler;
    private final Tracing tracing;
    private final String groupId;

    TracedHandler(BatchHandler<K, V> handler, ListenerConfig config) {
        this.handler = handler;
        this.tracing = Tracing.of(config.given);
        this.groupId = config.groupId;
    }

    /** A span has one parent, so that of several records starts a trace, with links to theirs. */
    @Override
    @SuppressWarnings("try") // the scope is only closed
    public void handle(List<ConsumerRecord<K, V>> records) throws Exception {
        ConsumerRecord<K, V> first = records.get(0);
        SpanBuilder builder = tracing.span("process", first.topic())
                .setSpanKind(SpanKind.CONSUMER)
                .setAttribute("messaging.consumer.group.name", groupId);
        Context parent = Context.root();
        if (records.size() == 1) {
            parent = contextOf(first);
            builder.setAttribute("messaging.destination.partition.id", Integer.toString(first.partition()))
                    .setAttribute("messaging.kafka.offset", first.offset());
        } else {
            builder.setAttribute("messaging.batch.message_count", records.size());
            records.forEach(record ->
                    builder.addLink(Span.fromContext(contextOf(record)).getSpanContext()));
        }
        Span span = builder.setParent(parent).startSpan();
        try (Scope current = parent.with(span).makeCurrent()) {
            handler.handle(records);
        } catch (Throwable failure) {
            span.recordException(failure)
                    .setAttribute("error.type", failure.getClass().getName())
                    .setStatus(StatusCode.ERROR);
            throw failure;
        } finally {
            span.end();
        }
    }

    private Context contextOf(ConsumerRecord<K, V> record) {
        return tracing.extract(Context.root(), record.headers());
    }
}
