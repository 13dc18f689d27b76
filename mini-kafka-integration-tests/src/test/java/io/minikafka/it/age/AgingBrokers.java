package io.minikafka.it.age;

import io.minikafka.broker.Broker;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.tls.ClusterKeyFiles;
import io.minikafka.it.TestBroker;
import io.minikafka.testing.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One broker or a cluster in this process, with logins, ACLs and a bucket. All have the same clock. */
final class AgingBrokers implements AutoCloseable {
    static final String PASSWORD = "a password for tests";

    final YearClock clock = new YearClock();
    private final Path folder;
    private final List<Integer> ports;
    private final NavigableMap<Integer, Broker> running = new ConcurrentSkipListMap<>();
    private final Map<Integer, FaultyDisk> disks = new ConcurrentHashMap<>();

    /** What one start has taken. */
    record Start(long bytesRead, long filesOpened, Duration time) {}

    AgingBrokers(Path folder, int count) {
        this.folder = folder;
        this.ports = FreePorts.choose(count);
    }

    List<Integer> ids() {
        return IntStream.rangeClosed(1, ports.size()).boxed().toList();
    }

    /** Of a member, and in a cluster also of a broker. It has to outlast the garbage collections of a measurement. */
    int shortestSessionMs() {
        return ports.size() == 1 ? 1_000 : 10_000;
    }

    InetSocketAddress address(int id) {
        return running.get(id).address();
    }

    void startAll() throws IOException {
        ClusterKeyFiles.make(folder.resolve("cluster.p12"), folder.resolve("cluster.pem"));
        ids().stream()
                .map(id -> CompletableFuture.runAsync(() -> start(id), task -> new Thread(task, "start").start()))
                .toList()
                .forEach(CompletableFuture::join);
        running.values().forEach(Broker::awaitReady);
    }

    Start restart(int id) {
        running.remove(id).close();
        long beganNanos = System.nanoTime();
        start(id);
        FaultyDisk disk = disks.get(id);
        return new Start(disk.bytesRead(), disk.filesOpened(), Duration.ofNanos(System.nanoTime() - beganNanos));
    }

    private void start(int id) {
        disks.put(id, new FaultyDisk());
        try {
            running.put(id, TestBroker.start(disks.get(id), clock, folder.resolve("broker-" + id), settings(id)));

        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String[] settings(int id) {
        List<String> all = new ArrayList<>(List.of(
                "broker.id=" + id,
                "port=" + ports.get(id - 1),
                "authentication=required",
                "authorization=acl",
                "admin.password=" + PASSWORD,
                "bucket.url=" + folder.resolve("bucket").toUri(),
                "bucket.interval.ms=86400000",
                "offsets.topic.num.partitions=3",
                // With the default retention, idle groups grow to half of this memory within two months. A cluster has
                // too few groups for each broker to get there, so it tests the expiry.
                ports.size() == 1 ? "group.memory.max.bytes=160000" : "offsets.retention.minutes=10080",
                "transaction.state.log.num.partitions=2",
                "group.initial.rebalance.delay.ms=0",
                "group.streams.initial.rebalance.delay.ms=0"));
        if (ports.size() > 1) {
            all.add("cluster.brokers="
                    + ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")));
            all.add("tls=auto");
            all.add("tls.required=false");
            all.add("cluster.keystore.location=" + folder.resolve("cluster.p12"));
            all.add("broker.session.timeout.ms=" + shortestSessionMs());
        }
        return all.toArray(String[]::new);
    }

    void nextDay() {
        clock.nextDay();
        disks.values().forEach(FaultyDisk::takeForced); // or the test itself would grow
    }

    /** The series of all brokers. */
    List<String> metrics() {
        return running.values().stream()
                .flatMap(broker -> broker.metrics().scrape().join().lines())
                .filter(line -> !line.startsWith("#"))
                .toList();
    }

    @Override
    public void close() {
        running.values().parallelStream().forEach(Broker::close);
    }
}
