package io.minikafka.consumer.listener;

import io.minikafka.common.client.SerializedRecord;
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
 * Runs each attempt in the span {@code process TOPIC}, whose context its outputs get. Only a listener with the tracing interceptor loads this class, and with it
 * OpenTelemetry. Immutable.
 */
final class TracedHandler<K extends @Nullable Object, V extends @Nullable Object> implements Attempts.Call<K, V> {
    private final Attempts.Call<K, V> handler;
    private final Tracing tracing;
    private final String groupId;

    TracedHandler(Attempts.Call<K, V> handler, ListenerConfig config) {
        this.handler = handler;
        this.tracing = Tracing.of(config.given);
        this.groupId = config.groupId;
    }

    /** A span has one parent, so that of several records starts a trace, with links to theirs. */
    @Override
    @SuppressWarnings("try") // the scope is only closed
    public void run(List<Task<K, V>> tasks) throws Exception {
        ConsumerRecord<K, V> first = tasks.get(0).record;
        SpanBuilder builder = tracing.span("process", first.topic())
                .setSpanKind(SpanKind.CONSUMER)
                .setAttribute("messaging.consumer.group.name", groupId);
        Context parent = Context.root();
        if (tasks.size() == 1) {
            parent = contextOf(first);
            builder.setAttribute("messaging.destination.partition.id", Integer.toString(first.partition()))
                    .setAttribute("messaging.kafka.offset", first.offset());
        } else {
            builder.setAttribute("messaging.batch.message_count", tasks.size());
            tasks.forEach(task ->
                    builder.addLink(Span.fromContext(contextOf(task.record)).getSpanContext()));
        }
        Span span = builder.setParent(parent).startSpan();
        try (Scope current = parent.with(span).makeCurrent()) {
            handler.run(tasks);
            for (SerializedRecord output : tasks.get(0).outputs) {
                output.headers = tracing.inject(Context.current(), output.headers);
            }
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
