package io.minikafka.it.queue;

import io.minikafka.broker.TestCluster;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/** Three brokers: one coordinates all groups, another leads the queues. */
final class QueueCluster implements AutoCloseable {
    final TestCluster brokers;
    int coordinator;
    int leader;
    int third;

    QueueCluster(Path folder) {
        this(folder, Map.of());
    }

    QueueCluster(Path folder, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.putAll(Map.of("offsets.topic.num.partitions", "1", "transaction.state.log.num.partitions", "1"));
        brokers = new TestCluster(folder, 3, all);
    }

    void start() throws IOException {
        brokers.start(1, 2, 3);
        try (RawClient client = new RawClient(brokers.broker(1).address())) {
            coordinator = client.call("findCoordinator", "{keyType:'group',key:'any'}")
                    .result()
                    .get("brokerId")
                    .asInt();
        }
        leader = coordinator % 3 + 1;
        third = leader % 3 + 1;
    }

    TestQueue queue(String name) throws IOException {
        return new TestQueue(name, brokers.broker(leader).address());
    }

    /** The partitions of a new topic, with replicas on all brokers. */
    static String ledBy(int broker, int partitions) {
        String replicas = "{brokers:[" + broker + "," + (broker % 3 + 1) + "," + ((broker + 1) % 3 + 1) + "]}";
        return "replicas:[" + String.join(",", Collections.nCopies(partitions, replicas)) + "]";
    }

    @Override
    public void close() {
        brokers.close();
    }
}
