package io.minikafka.common.opentelemetry;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.minikafka.common.SoftwareVersion;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.metrics.MetricsConfig;
import io.minikafka.common.record.Header;
import io.minikafka.common.record.Headers;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.context.propagation.TextMapPropagator;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Creates spans for records, and moves a trace context into and out of their headers. Thread-safe. */
public final class Tracing {
    /** Looks the instance up at each use, so that the application may register it at any time before the first record. */
    public static final Tracing GLOBAL = new Tracing(GlobalOpenTelemetry::get);

    private static final TextMapGetter<Headers> GETTER = new TextMapGetter<>() {
        @Override
        @SuppressWarnings("deprecation") // older versions of OpenTelemetry need it
        public Iterable<String> keys(Headers headers) {
            return headers.stream().map(Header::key).collect(Collectors.toList());
        }

        @Override
        public @Nullable String get(@Nullable Headers headers, String key) {
            Header header = headers == null ? null : headers.lastHeader(key);
            return header == null || header.value() == null ? null : new String(header.value(), UTF_8);
        }
    };

    private final Supplier<OpenTelemetry> openTelemetry;

    public Tracing(Supplier<OpenTelemetry> openTelemetry) {
        this.openTelemetry = openTelemetry;
    }

    /** Uses the instance in the settings of a client, or else the global one. */
    public static Tracing of(Map<String, ?> settings) {
        String key = MetricsConfig.OPENTELEMETRY.name();
        Object given = settings.get(key);
        if (given instanceof OpenTelemetry) {
            return new Tracing(() -> (OpenTelemetry) given);
        }
        if (given == null || given.equals("")) {
            return GLOBAL;
        }
        throw new ConfigException(
                key + " is " + given + "; allowed: an object of the type " + OpenTelemetry.class.getName());
    }

    /** Names the span and its attributes as OpenTelemetry's conventions for Kafka do. */
    public SpanBuilder span(String operation, String topic) {
        return openTelemetry
                .get()
                .getTracer("io.minikafka", SoftwareVersion.CURRENT)
                .spanBuilder(operation + " " + topic)
                .setAttribute("messaging.system", "kafka")
                .setAttribute("messaging.operation.name", operation)
                .setAttribute("messaging.operation.type", operation)
                .setAttribute("messaging.destination.name", topic);
    }

    /** Adds the context in the headers to {@code base}. A malformed header is ignored. */
    public Context extract(Context base, Headers headers) {
        return propagator().extract(base, headers, GETTER);
    }

    /** Returns a copy of the headers with this context in place of an earlier one. */
    public Headers inject(Context context, Headers headers) {
        TextMapPropagator propagator = propagator();
        Headers copy = Headers.copyOf(headers);
        propagator.fields().forEach(copy::remove);
        propagator.inject(
                context, copy, (carrier, key, value) -> copy.remove(key).add(key, value.getBytes(UTF_8)));
        return copy;
    }

    private TextMapPropagator propagator() {
        return openTelemetry.get().getPropagators().getTextMapPropagator();
    }
}
