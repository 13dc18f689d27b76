package io.minikafka.common.metrics;

import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.Settings;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The settings for the metrics and traces of a producer or a consumer. Immutable. */
public final class MetricsConfig {
    static final String JMX_REPORTER = "org.apache.kafka.common.metrics.JmxReporter";

    public static final Key<String> REPORTERS = new Key<>(
            "metric.reporters",
            JMX_REPORTER,
            Parser.text(),
            "A producer or consumer publishes its metrics in JMX if this list contains the default value, which does not"
                    + " require Kafka's jar. Other reporters are ignored with a warning");
    private static final Key<Long> SAMPLE_WINDOW_MS = new Key<>(
            "metrics.sample.window.ms",
            "30000",
            Parser.int64(0, Long.MAX_VALUE),
            "Time that one sample of a producer's or consumer's metric covers, in ms");
    private static final Key<Integer> NUM_SAMPLES = new Key<>(
            "metrics.num.samples",
            "2",
            Parser.int32(1, Integer.MAX_VALUE),
            "Number of samples from which rates, averages and maximums are computed");

    public static final Key<String> OPENTELEMETRY = new Key<>(
            "opentelemetry.instance",
            "",
            Parser.text(),
            "The OpenTelemetry object for the tracing interceptors. Without it, they use the global one");

    public static final List<Key<?>> KEYS = List.of(REPORTERS, SAMPLE_WINDOW_MS, NUM_SAMPLES, OPENTELEMETRY);

    final List<String> reporters;
    final long windowNanos;
    final int samples;

    /** {@code settings} must have been parsed with {@link #KEYS}, among others. */
    public MetricsConfig(Settings settings) {
        this.reporters = Arrays.stream(settings.get(REPORTERS).split(",", -1))
                .map(String::trim)
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toUnmodifiableList());
        this.windowNanos = TimeUnit.MILLISECONDS.toNanos(Math.max(1, settings.get(SAMPLE_WINDOW_MS)));
        this.samples = settings.get(NUM_SAMPLES);
    }
}
