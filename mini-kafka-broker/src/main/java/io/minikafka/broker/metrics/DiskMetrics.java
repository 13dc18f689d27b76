package io.minikafka.broker.metrics;

import io.minikafka.broker.stats.DiskStats;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem.DiskSpace;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The metrics of the disk: its space, and the syncs of all logs. */
public record DiskMetrics(DataFolder folder, DiskStats stats) implements MetricSet {
    private static final Logger LOG = LoggerFactory.getLogger(DiskMetrics.class);

    @Override
    public void addTo(Meters meters) {
        Family free = meters.gauge("minikafka.disk.free", "bytes", "Free space on the data directory's file system");
        Family total = meters.gauge("minikafka.disk.total", "bytes", "Size of the data directory's file system");
        meters.onScrape(() -> {
            try {
                DiskSpace space = folder.files().diskSpace(folder.path());
                free.set(space.usableBytes());
                total.set(space.totalBytes());
            } catch (IOException e) {
                LOG.debug("The free space of {} is not known", folder.path(), e);
            }
        });
        meters.counter(
                "minikafka.log.flush.failures",
                "",
                "Syncs that failed, each of which took a partition out of service",
                stats::failedFlushes);
        meters.counter(
                "minikafka.log.journal.syncs",
                "",
                "Syncs of the journal, each of which made the waiting writes to all partitions durable",
                stats::journalSyncs);
        meters.histogram("minikafka_log_flush_duration_seconds", "Duration of log syncs", stats.flushes());
    }
}
