package io.minikafka.consumer;

import io.minikafka.common.metrics.ClientMetrics;
import io.minikafka.common.metrics.MetricGroup;
import io.minikafka.common.metrics.Sensor;
import java.util.function.IntSupplier;

/** The metrics of commits, heartbeats and rebalances. The event loop and the polling thread both record. */
final class GroupMetrics {
    final HeartbeatMetrics heartbeats;
    final Sensor commitMs;
    final Sensor assignedMs;
    final Sensor revokedMs;
    final Sensor lostMs;
    final Sensor failedRebalances;
    private final Sensor rebalanceMs;
    private final LastEvent lastRebalance = new LastEvent();

    /** Any thread may call {@code assignedPartitions}. */
    GroupMetrics(ClientMetrics metrics, IntSupplier assignedPartitions) {
        MetricGroup group = metrics.group("consumer-coordinator-metrics");
        this.heartbeats = new HeartbeatMetrics(metrics, group);
        this.commitMs = metrics.sensor();
        this.assignedMs = metrics.sensor();
        this.revokedMs = metrics.sensor();
        this.lostMs = metrics.sensor();
        this.failedRebalances = metrics.sensor();
        this.rebalanceMs = metrics.sensor();
        group.add("assigned-partitions", "Partitions that are assigned now", assignedPartitions::getAsInt)
                .addCount("commit", "Successful commits", commitMs)
                .addAvgAndMax("commit-latency", "Latency of a commit in ms", commitMs)
                .add("rebalance-total", "Applied assignments, in total", rebalanceMs::count)
                .add("rebalance-rate-per-hour", "Applied assignments, per hour", () -> 3600 * rebalanceMs.countRate())
                .addAvgAndMax("rebalance-latency", "Time to apply an assignment in ms", rebalanceMs)
                .add("rebalance-latency-total", "Time to apply an assignment in ms, in total", rebalanceMs::total)
                .add("last-rebalance-seconds-ago", "Seconds since the last rebalance, or -1", lastRebalance::secondsAgo)
                .add("failed-rebalance-total", "Refused or lost memberships, in total", failedRebalances::count)
                .add(
                        "failed-rebalance-rate-per-hour",
                        "Refused or lost memberships, per hour",
                        () -> 3600 * failedRebalances.countRate())
                .addAvgAndMax("partition-assigned-latency", "Time in onPartitionsAssigned in ms", assignedMs)
                .addAvgAndMax("partition-revoked-latency", "Time in onPartitionsRevoked in ms", revokedMs)
                .addAvgAndMax("partition-lost-latency", "Time in onPartitionsLost in ms", lostMs)
                .register();
    }

    void rebalanced(long startNanos) {
        long nowNanos = System.nanoTime();
        lastRebalance.mark(nowNanos);
        rebalanceMs.record((nowNanos - startNanos) / 1e6);
    }
}
