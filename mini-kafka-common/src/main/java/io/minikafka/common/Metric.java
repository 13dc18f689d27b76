package io.minikafka.common;

import org.jspecify.annotations.NullMarked;

/** A figure that a client measures. Any thread may read it. */
@NullMarked
public interface Metric {
    MetricName metricName();

    /** Returns the current value as a {@link Double}. An average or a maximum without recent values is NaN. */
    Object metricValue();
}
