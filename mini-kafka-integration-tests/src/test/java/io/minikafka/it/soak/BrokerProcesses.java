package io.minikafka.it.soak;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.cluster.FreePorts;
import io.minikafka.common.api.CreateTopics;
import io.minikafka.common.api.DescribeCluster;
import io.minikafka.common.api.Metadata;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.clients.Admin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The brokers of a cluster as processes, at addresses that they keep. The last one may have a disk that gets full. One more may
 * join for a while.
 */
final class BrokerProcesses implements AutoCloseable {
    private static final int REPLICAS = 3;

    private final List<Integer> ids;
    private final Path folder;
    private final Optional<CutNetwork> network;
    private final List<Integer> ports;
    private final Map<Integer, BrokerProcess> running = new TreeMap<>();
    private final Optional<SmallDisk> smallDisk;

    /** @param network for one broker more than {@code count}; if empty, they are at 127.0.0.1, and no disk gets full */
    BrokerProcesses(Path folder, int count, Optional<CutNetwork> network) throws IOException {
        this.ids = IntStream.rangeClosed(1, count).boxed().toList();
        this.folder = folder;
        this.network = network;
        this.ports = FreePorts.choose(count + 1);
        this.smallDisk = network.isPresent() ? Optional.of(new SmallDisk(disk(count))) : Optional.empty();
    }

    /** Of those that belong to the cluster from the beginning. */
    List<Integer> ids() {
        return ids;
    }

    /** The id of the one that joins for a while. */
    int guest() {
        return ids.size() + 1;
    }

    private String host(int id) {
        return network.map(cut -> cut.host(id)).orElse("127.0.0.1");
    }

    /** Of all brokers, for clients. */
    String addresses() {
        return ids.stream().map(id -> host(id) + ":" + ports.get(id - 1)).collect(Collectors.joining(","));
    }

    private Path disk(int id) {
        return folder.resolve("disk-" + id);
    }

    Path data(int id) {
        return disk(id).resolve("data");
    }

    /** Of the last broker. */
    SmallDisk smallDisk() {
        return smallDisk.orElseThrow();
    }

    void startAll() {
        start(ids);
    }

    /** Starts these brokers together, and returns when they are ready. */
    void start(List<Integer> ids) {
        ids.forEach(this::launch);
        ids.forEach(id -> running.get(id).awaitReady());
        ids.forEach(id -> System.err.println(
                "  broker " + id + " started in " + running.get(id).ready().group("ms") + " ms"));
    }

    private void launch(int id) {
        if (running.containsKey(id)) {
            running.remove(id).close(); // reports a failed assertion of the previous process
        }
        List<String> program = new ArrayList<>(List.of("-Xmx192m"));
        program.addAll(BrokerProcess.classPathAndMain());
        List<String> words = List.of(
                "--broker-id", Integer.toString(id),
                "--host", host(id),
                "--port", Integer.toString(ports.get(id - 1)),
                "--data-dir", data(id).toString(),
                "--cluster", addresses(),
                "--set", "protected.mode=" + network.isEmpty(),
                "--set", "log.segment.bytes=1048576",
                "--set", "offsets.topic.num.partitions=4");
        try {
            List<String> wrapper = network.map(cut -> cut.wrapper(id)).orElse(List.of());
            running.put(id, BrokerProcess.launch(wrapper, program, folder, words));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** kill -9. */
    void kill(int id) {
        running.get(id).kill();
    }

    void pause(int id) {
        running.get(id).pause();
    }

    void resume(int id) {
        running.get(id).resume();
    }

    /** SIGTERM. Returns the exit status. */
    int stop(int id) {
        return running.get(id).terminate();
    }

    /** Waits until a broker that was removed from the cluster has ended, and deletes what it leaves. */
    void awaitRemoval(int id) throws IOException {
        try (BrokerProcess removed = running.remove(id)) {
            removed.awaitEnd();
        }
        BrokerFiles.delete(data(id));
    }

    /** The topic has three replicas, and keeps its records. */
    static void createTopic(Admin admin, String name, int partitions) throws Exception {
        CreateTopics.Topic topic = new CreateTopics.Topic(name, partitions, REPLICAS, Map.of("retention.ms", "-1"));
        admin.call(new CreateTopics.Request(List.of(topic), false))
                .topics
                .get(0)
                .error
                .ifPresent(error -> {
                    throw new IllegalStateException(error.toString());
                });
    }

    /** The topic as a broker that can be reached sees it. */
    List<Metadata.Partition> partitions(Admin admin, String topic) throws Exception {
        return admin.call(new Metadata.Request(Optional.of(List.of(topic)), false))
                .topics
                .get(0)
                .partitions;
    }

    /** The id of the controller, as soon as any other broker could replace it. */
    int controller(Admin admin, Duration limit) {
        return await().atMost(limit)
                .ignoreExceptions()
                .until(
                        () -> admin.call(new DescribeCluster.Request()),
                        cluster -> cluster.voters.size() >= ids.size() && ids.contains(cluster.controller))
                .controller;
    }

    /** Returns when each broker knows that all replicas of the topic are in sync. */
    void awaitInSync(String topic, Duration limit) {
        await().atMost(limit)
                .pollInterval(Duration.ofMillis(50))
                .ignoreExceptions()
                .until(() -> {
                    for (int id : ids) {
                        if (!knowsInSync(id, topic)) {
                            return false;
                        }
                    }
                    return true;
                });
    }

    private boolean knowsInSync(int id, String topic) throws IOException {
        try (RawClient client = running.get(id).connect()) {
            JsonNode partitions = client.call("metadata", "{\"topics\":[\"" + topic + "\"]}")
                    .envelope()
                    .at("/result/topics/0/partitions");
            return partitions
                    .valueStream()
                    .allMatch(partition -> partition.get("isr").size() == REPLICAS
                            && partition.get("leader").intValue() != Metadata.NO_LEADER);
        }
    }

    @Override
    public void close() {
        running.values().forEach(BrokerProcess::kill);
        smallDisk.ifPresent(SmallDisk::close);
        running.values().forEach(BrokerProcess::close); // last, because it may throw
    }
}
