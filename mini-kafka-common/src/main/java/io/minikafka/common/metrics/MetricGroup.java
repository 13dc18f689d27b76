package io.minikafka.common.metrics;

import io.minikafka.common.Metric;
import io.minikafka.common.MetricName;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.DoubleSupplier;

/**
 * Metrics with the same group name and tags. One thread adds them, and then calls {@link #register}. Their functions run
 * on the threads that read the metrics.
 */
public final class MetricGroup {
    private final ClientMetrics client;
    final String name;
    final Map<String, String> tags;
    final Map<String, Metric> metrics = new LinkedHashMap<>();

    MetricGroup(ClientMetrics client, String name, Map<String, String> tags) {
        this.client = client;
        this.name = name;
        this.tags = tags;
    }

    public MetricGroup add(String metric, String description, DoubleSupplier value) {
        MetricName metricName = new MetricName(metric, name, description, tags);
        metrics.put(metric, new Metric() {
            @Override
            public MetricName metricName() {
                return metricName;
            }

            @Override
            public Object metricValue() {
                return value.getAsDouble();
            }

            @Override
            public String toString() {
                return metricValue().toString();
            }
        });
        return this;
    }

    /** Adds {@code PREFIX-rate} and {@code PREFIX-total} for the sum of the values, such as "Records sent". */
    public MetricGroup addSum(String prefix, String what, Sensor sensor) {
        return add(prefix + "-rate", what + ", per second", sensor::rate)
                .add(prefix + "-total", what + ", in total", sensor::total);
    }

    /** Adds {@code PREFIX-rate} and {@code PREFIX-total} for the number of values. */
    public MetricGroup addCount(String prefix, String what, Sensor sensor) {
        return add(prefix + "-rate", what + ", per second", sensor::countRate)
                .add(prefix + "-total", what + ", in total", sensor::count);
    }

    /** Adds {@code PREFIX-avg} and {@code PREFIX-max}. */
    public MetricGroup addAvgAndMax(String prefix, String what, Sensor sensor) {
        return add(prefix + "-avg", what + ", average", sensor::avg)
                .add(prefix + "-max", what + ", maximum", sensor::max);
    }

    /** Publishes the metrics, unless the client is closed. */
    public MetricGroup register() {
        client.register(this);
        return this;
    }

    /** Withdraws the metrics, for example those of a partition that is no longer assigned. */
    public void remove() {
        client.remove(this);
    }
}
