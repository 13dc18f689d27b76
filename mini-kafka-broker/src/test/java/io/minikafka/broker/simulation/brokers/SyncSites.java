package io.minikafka.broker.simulation.brokers;

import io.minikafka.broker.disk.MachineDisk;
import io.minikafka.broker.disk.SyncSite;
import io.minikafka.broker.simulation.runtime.Scheduler;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Sees each fsync of a run by its {@link SyncSite}, and lets it take time. */
final class SyncSites {
    private final Scheduler scheduler;
    private final Aim aim;
    private final int maxSyncMs;
    private final Map<String, Integer> counts = new TreeMap<>();

    /** The site after which most crashes happen, and whether its fsyncs have no effect. */
    record Aim(String site, boolean omits) {
        static final Aim NONE = new Aim("", false);
    }

    SyncSites(Scheduler scheduler, Aim aim) {
        this.scheduler = scheduler;
        this.aim = aim;
        this.maxSyncMs = scheduler.oneOf(List.of(0, 3, 20));
    }

    /** Blocks for the time of an fsync, and returns whether it has an effect. */
    boolean sync(MachineDisk disk, Path path) {
        String site = site(disk, path);
        counts.merge(site, 1, Integer::sum);
        if (maxSyncMs > 0) {
            scheduler.sleep(scheduler.random().nextInt(maxSyncMs) + 1L);
        }
        return !aim.omits || !site.equals(aim.site);
    }

    /** Draws whether a fault follows the fsync that is being called. A rare site is drawn about as often as a busy one. */
    boolean draws(MachineDisk disk, Path path) {
        String site = site(disk, path);
        return isAimed() ? site.equals(aim.site) : scheduler.random().nextInt(4 + counts.getOrDefault(site, 0)) == 0;
    }

    boolean isAimed() {
        return !aim.equals(Aim.NONE);
    }

    Set<String> reached() {
        return counts.keySet();
    }

    private static String site(MachineDisk disk, Path path) {
        return SyncSite.of(path, disk.isFolder(path));
    }
}
