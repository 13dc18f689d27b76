package io.minikafka.consumer;

import io.minikafka.common.metrics.ClientMetrics;
import io.minikafka.common.metrics.MetricGroup;
import io.minikafka.common.metrics.Sensor;

/** Measures how often and how long the application polls. On the polling thread. */
final class PollMetrics {
    private final LastEvent lastPoll = new LastEvent();
    private final Sensor intervalMs;
    private final Sensor idleRatio;
    private long beginNanos;
    private long insideNanos;

    /** Adds the metrics to {@code group}, which the caller registers. */
    PollMetrics(ClientMetrics metrics, MetricGroup group) {
        this.intervalMs = metrics.sensor();
        this.idleRatio = metrics.sensor();
        group.add("last-poll-seconds-ago", "Seconds since the last poll began, or -1", lastPoll::secondsAgo)
                .addAvgAndMax("time-between-poll", "Time between the starts of two polls in ms", intervalMs)
                .add("poll-idle-ratio-avg", "Fraction of the time that is spent inside poll, average", idleRatio::avg);
    }

    /** Also records the previous poll, whose records would otherwise have had to wait for that. */
    void pollBegins() {
        beginNanos = System.nanoTime();
        long intervalNanos = lastPoll.mark(beginNanos);
        intervalMs.record(intervalNanos / 1e6);
        if (intervalNanos > 0) {
            idleRatio.record((double) insideNanos / intervalNanos);
        }
    }

    void pollEnds() {
        insideNanos = System.nanoTime() - beginNanos;
    }
}
