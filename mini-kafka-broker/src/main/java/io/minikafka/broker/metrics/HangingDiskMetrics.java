package io.minikafka.broker.metrics;

import io.minikafka.broker.health.HangingDisks;

/** Shows the hanging disks of a cluster on all of its brokers, because one whose disk hangs may not answer a scrape. */
public record HangingDiskMetrics(int brokerId, HangingDisks disks) implements MetricSet {
    @Override
    public void addTo(Meters meters) {
        Family hanging = meters.gauge(
                "minikafka.disk.hanging",
                "",
                "1 if the disk of this or another broker hangs (disk.timeout.ms), or has not yet recovered",
                "broker");
        meters.onScrape(() -> {
            hanging.set(0, Integer.toString(brokerId));
            disks.describe().hangs.forEach(hang -> hanging.set(1, Integer.toString(hang.brokerId)));
        });
    }
}
