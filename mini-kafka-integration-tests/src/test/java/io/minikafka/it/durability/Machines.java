package io.minikafka.it.durability;

import io.minikafka.broker.Broker;
import io.minikafka.broker.BrokerInternals;
import io.minikafka.broker.cluster.MemoryQuorum;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.disk.MachineDisk;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.simulation.runtime.Network;
import io.minikafka.broker.simulation.runtime.Scheduler;
import io.minikafka.broker.simulation.runtime.SimulatedProcess;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A single broker or a cluster on simulated machines. The methods block the simulated thread that calls them. */
final class Machines {
    static final Path DATA = MachineDisk.ROOT.resolve("data");

    /** Longer than the way of a response, so that one which does not wait for a sync arrives before its end. */
    private static final int SLOW_SYNC_MS = 400;

    private static final int COUNTED_SYNC_MS = 25;

    private static final int PATIENCE_SECONDS = 120;

    private final SimulatedProcess outside;
    private final Scheduler scheduler;
    private final List<Integer> ids;
    private final Map<String, String> settings;
    private final MemoryQuorum quorum = new MemoryQuorum();
    private final Map<Integer, MachineDisk> disks = new HashMap<>();
    private final Map<Integer, SimulatedProcess> processes = new HashMap<>();
    private final Map<Integer, Broker> running = new HashMap<>();
    private final Map<Integer, Syncs> counted = new HashMap<>(); // empty unless they are counted
    private boolean isSlow;

    /**
     * The fsyncs of one disk.
     *
     * @param inARow the length of the longest chain in which each begins after the end of the one before it
     * @param chainEndMs when that chain ends
     */
    record Syncs(int all, int inARow, long chainEndMs) {
        Syncs plusOneAt(long nowMs) {
            return nowMs < chainEndMs
                    ? new Syncs(all + 1, inARow, chainEndMs)
                    : new Syncs(all + 1, inARow + 1, nowMs + COUNTED_SYNC_MS);
        }
    }

    Machines(SimulatedProcess outside, List<Integer> ids, Map<String, String> settings) {
        this.outside = outside;
        this.scheduler = outside.scheduler();
        this.ids = ids;
        this.settings = settings;
        for (int id : ids) {
            MachineDisk disk = new MachineDisk(scheduler.random().nextLong(), outside::millis, path -> sync(id));
            disk.install(DATA);
            disks.put(id, disk);
        }
    }

    static String address(int id) {
        return NetUtil.toSocketAddressString(Network.address(id));
    }

    List<Integer> ids() {
        return ids;
    }

    /** What the metadata log of a cluster has stored. */
    MetadataImage decided() {
        return quorum.image();
    }

    /** Returns the fsyncs of the disk that has had the most in a row during {@code work}. Each takes 25 ms. */
    Syncs countSyncs(Runnable work) {
        ids.forEach(id -> counted.put(id, new Syncs(0, 0, 0)));
        work.run();
        Syncs most = Collections.max(counted.values(), Comparator.comparingInt(Syncs::inARow));
        counted.clear();
        return most;
    }

    private boolean sync(int id) {
        if (counted.computeIfPresent(id, (_, syncs) -> syncs.plusOneAt(scheduler.nowMs())) != null) {
            scheduler.sleep(COUNTED_SYNC_MS);
        } else if (isSlow) {
            scheduler.sleep(SLOW_SYNC_MS + (long) scheduler.random().nextInt(SLOW_SYNC_MS));
        }
        return true;
    }

    /** Until the next start, each fsync and each entry of the metadata log takes long. */
    void slowDown() {
        isSlow = true;
        quorum.delayAppends(Duration.ofMillis(SLOW_SYNC_MS));
    }

    /** Returns when all brokers run, and all replicas are in sync. */
    void start() {
        isSlow = false;
        quorum.delayAppends(Duration.ZERO);
        List<Future<?>> starts = new ArrayList<>();
        for (int id : ids) {
            SimulatedProcess process = new SimulatedProcess(scheduler, outside.network(), id, disks.get(id));
            processes.put(id, process);
            starts.add(process.spawn(() -> start(id, process)));
        }
        if (!scheduler.await(() -> starts.stream().allMatch(Future::isDone), PATIENCE_SECONDS, TimeUnit.SECONDS)) {
            throw new AssertionError("the brokers do not start");
        }
        for (int seconds = 0; ids.size() > 1 && !isInSync(quorum.image()); seconds++) {
            if (seconds == PATIENCE_SECONDS) {
                throw new AssertionError("the replicas stay out of sync: " + quorum.image());
            }
            scheduler.sleep(1_000);
        }
    }

    private void start(int id, SimulatedProcess process) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("broker.id", Integer.toString(id));
        all.put("port", Integer.toString(Network.address(id).getPort()));
        all.put("data.dir", DATA.toString());
        all.put("num.network.threads", "1");
        all.put("offsets.topic.num.partitions", "2");
        all.put("transaction.state.log.num.partitions", "2");
        all.put("log.cleaner.dedupe.buffer.size", "1048576");
        all.putIfAbsent("log.journal.file.bytes", "32768");
        if (ids.size() > 1) {
            all.put("cluster.brokers", ids.stream().map(Machines::address).collect(Collectors.joining(",")));
        }
        try {
            running.put(id, BrokerInternals.start(BrokerConfig.of(all), disks.get(id), process, quorum));
        } catch (IOException | RuntimeException e) {
            throw new AssertionError("broker " + id + " cannot start: " + e, e);
        }
    }

    private boolean isInSync(MetadataImage image) {
        return image.brokers().values().stream().allMatch(broker -> broker.state() == BrokerImage.State.ACTIVE)
                && image.topics().values().stream()
                        .flatMap(topic -> topic.replicas().stream())
                        .allMatch(partition -> partition.leader() >= 0
                                && partition.isr().size()
                                        == partition.replicas().size());
    }

    /** Stops one broker after the other cleanly. */
    void stop() {
        for (int id : ids) {
            Future<?> stop = processes.get(id).spawn(running.get(id)::close);
            if (!scheduler.await(stop::isDone, PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                throw new AssertionError("broker " + id + " does not stop");
            }
        }
        crash(_ -> {});
    }

    /** No code of a broker runs any more. */
    void freeze() {
        processes.values().forEach(SimulatedProcess::freeze);
    }

    /** Kills all brokers at the same moment. {@code loss} says what becomes of each disk. */
    void crash(Consumer<MachineDisk> loss) {
        processes.values().forEach(SimulatedProcess::kill);
        for (int id : ids) {
            quorum.kill(id);
            disks.get(id).closeFiles();
            loss.accept(disks.get(id));
        }
    }

    /** Intercepts the accesses to all disks. */
    void intercept(MachineDisk.Interceptor interceptor, Runnable meanwhile) {
        Runnable all = meanwhile;
        for (MachineDisk disk : disks.values()) {
            Runnable inner = all;
            all = () -> disk.intercept(interceptor, inner);
        }
        all.run();
    }

    /** The files that contain this text, of the brokers that have any. */
    Map<Integer, List<Path>> filesWith(String text) {
        Map<Integer, List<Path>> found = new HashMap<>();
        disks.forEach((id, disk) -> disk.listing(DATA).stream()
                .map(MachineDisk.Entry::path)
                .filter(file -> content(disk, file).contains(text))
                .forEach(file ->
                        found.computeIfAbsent(id, none -> new ArrayList<>()).add(file)));
        return found;
    }

    private static String content(MachineDisk disk, Path file) {
        try {
            return new String(disk.content(file), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
