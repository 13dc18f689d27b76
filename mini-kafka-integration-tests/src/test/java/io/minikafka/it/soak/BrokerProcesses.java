package io.minikafka.it.soak;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.common.api.CreateTopics;
import io.minikafka.common.api.DescribeCluster;
import io.minikafka.common.api.Metadata;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.ProcessCluster;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.clients.Admin;
import io.minikafka.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The brokers of a cluster as processes, at addresses that they keep. The last one may have a disk that gets full. One more may
 * join for a while.
 */
final class BrokerProcesses implements AutoCloseable {
    private static final int REPLICAS = 3;

    private final List<Integer> ids;
    private final ProcessCluster cluster;
    private final Optional<SmallDisk> smallDisk;

    /** @param network for one broker more than {@code count}; if empty, they are at 127.0.0.1, and no disk gets full */
    BrokerProcesses(Path folder, int count, Optional<CutNetwork> network) throws IOException {
        this.ids = IntStream.rangeClosed(1, count).boxed().toList();
        this.cluster = new ProcessCluster(folder, FreePorts.choose(count + 1), count)
                .set(
                        "protected.mode=" + network.isEmpty(),
                        "log.segment.bytes=1048576",
                        "offsets.topic.num.partitions=4");
        List<String> program = new ArrayList<>(List.of("-Xmx192m", Namespaces.NO_PERF_DATA));
        program.addAll(BrokerProcess.classPathAndMain());
        for (int id = 1; id <= count + 1; id++) {
            ProcessCluster.Node node = cluster.node(id).program(program).data(folder.resolve("disk-" + id + "/data"));
            if (network.isPresent()) {
                node.host(network.get().host(id)).wrapper(network.get().wrapper(id));
            }
        }
        this.smallDisk = network.isPresent()
                ? Optional.of(new SmallDisk(cluster.data(count).getParent()))
                : Optional.empty();
    }

    /** Of those that belong to the cluster from the beginning. */
    List<Integer> ids() {
        return ids;
    }

    /** The id of the one that joins for a while. */
    int guest() {
        return ids.size() + 1;
    }

    /** Of all brokers, for clients. */
    String addresses() {
        return cluster.addresses();
    }

    Path data(int id) {
        return cluster.data(id);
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
        cluster.start(ids.stream().mapToInt(id -> id).toArray());
        ids.forEach(id -> System.err.println(
                "  broker " + id + " started in " + cluster.process(id).ready().group("ms") + " ms"));
    }

    /** kill -9. */
    void kill(int id) {
        cluster.process(id).kill();
    }

    void pause(int id) {
        cluster.process(id).pause();
    }

    void resume(int id) {
        cluster.process(id).resume();
    }

    /** SIGTERM. Returns the exit status. */
    int stop(int id) {
        return cluster.process(id).terminate();
    }

    /** Waits until a broker that was removed from the cluster has ended, and deletes what it leaves. */
    void awaitRemoval(int id) throws IOException {
        cluster.process(id).awaitEnd();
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
        try (RawClient client = cluster.process(id).connect()) {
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
        cluster.killAll();
        smallDisk.ifPresent(SmallDisk::close);
        cluster.close(); // last, because it may throw
    }
}
