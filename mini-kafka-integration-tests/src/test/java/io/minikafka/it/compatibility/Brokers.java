package io.minikafka.it.compatibility;

import io.minikafka.doubles.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/** One broker, or a cluster of three, each in a process of its own. Settings are of the form {@code key=value}. */
public final class Brokers implements AutoCloseable {
    /** Retention and compaction come within a test's time. */
    private static final List<String> QUICK = List.of(
            "log.retention.check.interval.ms=300",
            "log.cleaner.backoff.ms=300",
            "offsets.topic.num.partitions=2",
            "transaction.state.log.num.partitions=2");

    private final List<TestedBroker> all;

    private record Member(ProcessCluster cluster, int id) implements TestedBroker {
        @Override
        public void start() {
            cluster.start(id);
        }

        @Override
        public void kill() {
            cluster.process(id).kill();
        }

        @Override
        public String address() {
            return cluster.addresses(List.of(id));
        }

        @Override
        public void close() {
            cluster.close();
        }
    }

    private Brokers(List<TestedBroker> all) {
        this.all = all;
    }

    /** Those that {@code -Dminikafka.broker} names, not yet started. */
    static Brokers tested(Path folder, int count, String... settings) throws IOException {
        return TestedBroker.isApache() ? apache(folder, count, settings) : mini(folder, count, settings);
    }

    /** Ours, not yet started. */
    public static Brokers mini(Path folder, int count, String... settings) throws IOException {
        ProcessCluster cluster = new ProcessCluster(folder, freePorts(count))
                .set(QUICK.toArray(new String[0]))
                .set(settings);
        List<TestedBroker> all = new ArrayList<>();
        for (int id = 1; id <= count; id++) {
            cluster.node(id).data(folderOf(folder, id).resolve("data"));
            all.add(new Member(cluster, id));
        }
        return new Brokers(all);
    }

    private static Brokers apache(Path folder, int count, String... settings) throws IOException {
        List<Integer> ports = freePorts(2 * count);
        List<String> common = new ArrayList<>(QUICK);
        common.add("controller.quorum.voters="
                + IntStream.range(0, count)
                        .mapToObj(i -> (i + 1) + "@127.0.0.1:" + ports.get(count + i))
                        .collect(Collectors.joining(",")));
        Stream.of("default", "offsets.topic", "transaction.state.log")
                .forEach(topics -> common.add(topics + ".replication.factor=" + count));
        common.add("min.insync.replicas=" + (count + 1) / 2);
        common.add("log.initial.task.delay.ms=0");
        common.addAll(List.of(settings));
        List<TestedBroker> all = new ArrayList<>();
        for (int id = 1; id <= count; id++) {
            List<String> own = new ArrayList<>(common);
            own.add("node.id=" + id);
            all.add(new ApacheKafka(folderOf(folder, id), ports.get(id - 1), ports.get(count + id - 1), own));
        }
        return new Brokers(all);
    }

    /** The broker's data are in its subfolder {@code data}. */
    static Path folderOf(Path folder, int id) throws IOException {
        return Files.createDirectories(folder.resolve("broker-" + id));
    }

    private static List<Integer> freePorts(int count) throws IOException {
        Set<Integer> ports = new LinkedHashSet<>();
        while (ports.size() < count) {
            ports.add(ApacheKafka.freePort());
        }
        return List.copyOf(ports);
    }

    /** Starts all at the same time, as a cluster needs it. */
    public void start() {
        CompletableFuture.allOf(all.stream()
                        .map(broker -> CompletableFuture.runAsync(broker::start, task -> new Thread(task).start()))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    /** kill -9 of all. */
    void kill() {
        all.forEach(TestedBroker::kill);
    }

    /** kill -9 of the leader of partition 0. In a cluster, the others have to do {@code meanwhile} without it. */
    public void killAndStartLeaderOf(String topic, Runnable meanwhile) throws Exception {
        TestedBroker leader;
        try (KafkaConsumer<String, String> consumer = clients().consumer()) {
            leader = all.get(consumer.partitionsFor(topic).stream()
                            .filter(partition -> partition.partition() == 0)
                            .findFirst()
                            .orElseThrow()
                            .leader()
                            .id()
                    - 1);
        }
        leader.kill();
        if (all.size() > 1) {
            meanwhile.run();
        }
        leader.start();
    }

    public String address() {
        return all.stream().map(TestedBroker::address).collect(Collectors.joining(","));
    }

    KafkaClients clients() {
        return new KafkaClients(address());
    }

    @Override
    public void close() {
        all.forEach(TestedBroker::close);
    }
}
