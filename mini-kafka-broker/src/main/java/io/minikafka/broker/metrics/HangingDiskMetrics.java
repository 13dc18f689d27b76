package io.minikafka.broker.metrics;

import io.minikafka.broker.health.HangingDisks;

/** Shows the hanging and slow disks of a cluster on all of its brokers, because one whose disk hangs may not answer a scrape. */
public record HangingDiskMetrics(int brokerId, HangingDisks disks) implements MetricSet {
    @Override
    public void addTo(Meters meters) {
        Family hanging = meters.gauge(
                "minikafka.disk.hanging",
                "",
                "1 if the disk of this or another broker hangs (disk.timeout.ms), or has not yet recovered",
                "broker");
        Family slow = meters.gauge(
                "minikafka.disk.slow",
                "",
                "1 if the fsyncs of this or another broker stay far slower than those of the others",
                "broker");
        meters.onScrape(() -> {
            slow.set(0, Integer.toString(brokerId));
            disks.slowBrokers().forEach(broker -> slow.set(1, Integer.toString(broker)));
            hanging.set(0, Integer.toString(brokerId));
            disks.describe().hangs.forEach(hang -> hanging.set(1, Integer.toString(hang.brokerId)));
        });
    }
}
