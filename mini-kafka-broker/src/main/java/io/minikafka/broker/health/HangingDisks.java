package io.minikafka.broker.health;

import io.minikafka.broker.storage.DiskWatch;
import io.minikafka.common.api.DescribeDisks;
import io.minikafka.common.api.DescribeDisks.Hang;
import io.minikafka.common.api.DescribeDisks.SlowDisk;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The hanging and slow disks that this broker knows of: its own, and those that other nodes have reported. A broker whose event loops wait for its disk
 * answers nobody, so the others have to tell operators why.
 *
 * <p>Threads: any; {@code reports} guards itself and {@code slowReports}.
 */
public final class HangingDisks {
    private static final Logger LOG = LoggerFactory.getLogger(HangingDisks.class);
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int MAX_REPORTS = 100;
    private static final int MAX_PROBLEM_CHARS = 1_000;

    private record Report<T>(T disk, long nanos) {}

    private final int brokerId;
    private final DiskWatch disk;
    private final LongSupplier nanoTime;
    private final Map<Integer, Report<Hang>> reports = new TreeMap<>();
    private final Map<Integer, Report<SlowDisk>> slowReports = new TreeMap<>(); // with that of this broker
    private volatile Set<Integer> slowBrokers = Set.of(); // their keys
    private final FailureLog own = new FailureLog();
    private volatile boolean isAside; // written by the cluster's event loop

    public HangingDisks(int brokerId, DiskWatch disk, LongSupplier nanoTime) {
        this.brokerId = brokerId;
        this.disk = disk;
        this.nanoTime = nanoTime;
    }

    /** Logs when the disk of this broker begins and ends to hang. To be called regularly, by a thread that never waits for the disk. */
    public void look() {
        disk.tick();
        disk.hang()
                .ifPresentOrElse(
                        problem -> own.failed(() -> LOG.error("The disk hangs: {} (disk.timeout.ms)", problem)),
                        () -> own.succeeded(() -> LOG.info("The disk responds again")));
    }

    /** Sets whether this broker leaves its partitions to the others. */
    public void setAside(boolean aside) {
        isAside = aside;
    }

    /** The disk of this broker, while it hangs or the broker waits for it to recover. */
    public Optional<Hang> own() {
        boolean aside = isAside;
        return disk.hang()
                .or(() -> Optional.of("it responds again, but not yet reliably").filter(recovering -> aside))
                .map(problem -> new Hang(brokerId, problem, aside));
    }

    /** Takes the report of another node. */
    public void reported(Hang hang) {
        String problem = hang.problem.substring(0, Math.min(hang.problem.length(), MAX_PROBLEM_CHARS));
        if (isNew(reports, hang.brokerId, new Hang(hang.brokerId, problem, hang.steppedAside))) {
            LOG.warn("The disk of broker {} hangs: {}", hang.brokerId, problem);
        }
    }

    /** Takes the report of another node, or of this one. */
    public void reported(SlowDisk slow) {
        if (isNew(slowReports, slow.brokerId, slow)) {
            LOG.warn(
                    "The disk of broker {} is slow: an fsync takes {} ms, and {} ms on another broker. Writes do not wait for it"
                            + " where min.insync.replicas allows that",
                    slow.brokerId,
                    slow.syncMs,
                    slow.othersMs);
        }
    }

    private <T> boolean isNew(Map<Integer, Report<T>> known, int broker, T reported) {
        synchronized (reports) {
            forgetOld();
            boolean fits = known.size() < MAX_REPORTS || known.containsKey(broker);
            boolean isNew = fits && known.put(broker, new Report<>(reported, nanoTime.getAsLong())) == null;
            slowBrokers = Set.copyOf(slowReports.keySet());
            return isNew;
        }
    }

    /** The brokers with a slow disk. It takes no lock while there are none. */
    public Set<Integer> slowBrokers() {
        if (!slowBrokers.isEmpty()) {
            synchronized (reports) {
                forgetOld();
            }
        }
        return slowBrokers;
    }

    public DescribeDisks.Result describe() {
        Map<Integer, Hang> hangs = new TreeMap<>();
        List<SlowDisk> slow;
        synchronized (reports) {
            forgetOld();
            reports.forEach((id, report) -> hangs.put(id, report.disk));
            slow = slowReports.values().stream().map(Report::disk).toList();
        }
        own().ifPresent(hang -> hangs.put(brokerId, hang));
        return new DescribeDisks.Result(disk.isSlow(), List.copyOf(hangs.values()), disk.syncMs(), slow);
    }

    private void forgetOld() {
        long now = nanoTime.getAsLong();
        reports.values().removeIf(report -> now - report.nanos > VALID_NANOS);
        slowReports.values().removeIf(report -> now - report.nanos > VALID_NANOS);
        if (!slowBrokers.equals(slowReports.keySet())) {
            slowBrokers = Set.copyOf(slowReports.keySet());
        }
    }
}
