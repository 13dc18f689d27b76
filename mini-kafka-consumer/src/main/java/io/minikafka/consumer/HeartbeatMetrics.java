package io.minikafka.consumer;

import io.minikafka.common.metrics.ClientMetrics;
import io.minikafka.common.metrics.MetricGroup;
import io.minikafka.common.metrics.Sensor;

/** Measures the heartbeats of a member. On the event loop. */
final class HeartbeatMetrics {
    private final LastEvent lastHeartbeat = new LastEvent();
    private final Sensor latencyMs;
    private volatile int failuresInARow; // written by the event loop only

    /** Adds the metrics to {@code group}, which the caller registers. */
    HeartbeatMetrics(ClientMetrics metrics, MetricGroup group) {
        this.latencyMs = metrics.sensor();
        group.addCount("heartbeat", "Successful heartbeats", latencyMs)
                .add("heartbeat-response-time-max", "Latency of a heartbeat in ms, maximum", latencyMs::max)
                .add(
                        "last-heartbeat-seconds-ago",
                        "Seconds since the last successful heartbeat, or -1",
                        lastHeartbeat::secondsAgo)
                .add("heartbeat-failures", "Failed heartbeats since the last successful one", () -> failuresInARow);
    }

    void answered(long latencyNanos) {
        lastHeartbeat.mark(System.nanoTime());
        latencyMs.record(latencyNanos / 1e6);
        failuresInARow = 0;
    }

    void failed(int inARow) {
        failuresInARow = inARow;
    }
}
