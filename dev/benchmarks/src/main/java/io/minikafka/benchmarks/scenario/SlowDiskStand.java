package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.system.Http;
import io.minikafka.benchmarks.system.Kafka;
import io.minikafka.benchmarks.system.Pause;
import io.minikafka.benchmarks.system.Server;
import io.minikafka.benchmarks.system.SlowDisk;
import io.minikafka.benchmarks.worker.WorkerProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;

/** One broker or three, each on a {@link SlowDisk}, with two topics of old records and the live traffic. */
final class SlowDiskStand {
    static final List<String> OLD_TOPICS = List.of("old-a", "old-b");

    private static final int LIVE_PAIRS = 4;
    private static final int WARM_UP_MS = 10_000;
    private static final int AS_FAST_AS_POSSIBLE = 10_000;

    final Stand stand;
    final List<SlowDisk> disks = new ArrayList<>();
    final List<Server> brokers = new ArrayList<>();
    final List<WorkerProcess> loaders = new ArrayList<>(); // one for each old topic
    private Admin admin; // null before the start, like the next
    private WorkerProcess live;

    SlowDiskStand(Stand stand) {
        this.stand = stand;
    }

    /** Of both old topics together. The disk needs most of the duration of a run for them. */
    int oldMegabytes() {
        return 100 * stand.seconds();
    }

    void start(int brokerCount, Map<String, String> settings) throws IOException {
        disks.addAll(stand.mountSlowDisks(brokerCount, 4096 + 5 * oldMegabytes()));
        if (brokerCount == 1) {
            stand.system().prepare(stand.folder());
            brokers.add(stand.system().start(stand.folder(), settings, Stand.HEAP));
        } else {
            brokers.addAll(stand.system().startCluster(stand.folder(), settings));
        }
        brokers.forEach(stand::keep);
        for (Server broker : brokers) {
            broker.awaitListening();
            if (stand.ours()) {
                Http.await("GET", broker.port(), "/health/in-sync");
            }
        }
        admin = stand.keep(Admin.create(Map.of("bootstrap.servers", address())));
        // Three brokers need the longer warm-up. But one that is filled beside live traffic takes its disk for fast,
        // and paces
        // no flood for a minute.
        if (brokerCount > 1) {
            startLive();
            OLD_TOPICS.forEach(this::fill);
        } else {
            OLD_TOPICS.forEach(this::fill);
            startLive();
        }
        replay(); // a warm-up
        disks.forEach(SlowDisk::slowDown);
        Pause.millis(WARM_UP_MS);
    }

    private void startLive() {
        live = clients("live");
        for (int i = 0; i < LIVE_PAIRS; i++) {
            call(live, "createTopic", "live-" + i, Map.of("partitions", 1));
            call(live, "live", "live-" + i, Map.of());
        }
    }

    /** Their optimizing compilers would occupy a core for half a minute, and again whenever a broker stops, and so delay all records. */
    private WorkerProcess clients(String name) {
        return stand.keep(new WorkerProcess(
                new Kafka().id(), List.of("-Xmx512m", "-XX:TieredStopAtLevel=1"), stand.logFile(name)));
    }

    private void fill(String topic) {
        WorkerProcess loader = clients(topic);
        loaders.add(loader);
        // Compaction takes only closed segments.
        Map<String, String> configs =
                brokers.size() > 1 ? Map.of() : Map.of("segment.bytes", Integer.toString(128 << 20));
        call(loader, "createTopic", topic, Map.of("partitions", brokers.size(), "configs", configs));
        call(loader, "bulk", topic, Map.of("megabytes", oldMegabytes() / 2, "megabytesPerSecond", AS_FAST_AS_POSSIBLE));
    }

    /** Leaves the disks idle, and the old records out of the page cache. */
    void settle() {
        for (SlowDisk disk : disks) {
            disk.slowDown();
            OLD_TOPICS.forEach(disk::evict);
        }
    }

    /** One consumer reads each old topic. */
    void replay() {
        for (int i = 0; i < loaders.size(); i++) {
            send(loaders.get(i), "consumeOnce", OLD_TOPICS.get(i), Map.of("partitions", brokers.size()));
        }
        loaders.forEach(WorkerProcess::answer);
    }

    WorkerProcess live() {
        return live;
    }

    Admin admin() {
        return admin;
    }

    String address() {
        return brokers.stream().map(Server::address).collect(Collectors.joining(","));
    }

    Map<String, Double> call(WorkerProcess worker, String task, String topic, Map<String, ?> parameters) {
        send(worker, task, topic, parameters);
        return worker.answer();
    }

    void send(WorkerProcess worker, String task, String topic, Map<String, ?> parameters) {
        Map<String, Object> all = new HashMap<>(parameters);
        all.put("address", address());
        all.put("topic", topic);
        worker.send(task, all);
    }

    /** Starts the last broker again, and returns when all replicas are in sync. */
    void startLastAgain() throws ExecutionException, InterruptedException {
        awaitInSync(brokers.size() - 1);
        int last = brokers.size() - 1;
        brokers.set(last, stand.keep(brokers.get(last).startAgain()).awaitListening());
        awaitInSync(brokers.size());
    }

    private void awaitInSync(int replicas) throws ExecutionException, InterruptedException {
        while (!admin.describeTopics(OLD_TOPICS).allTopicNames().get().values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .allMatch(partition -> partition.isr().size() == replicas)) {
            Pause.millis(100);
        }
    }
}
