package io.minikafka.it.queue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** One broker leads the queue, a second coordinates its group, and the third leads its dead-letter topic. */
final class QueuesOfThreeBrokersTest extends QueueScenarios {
    private static QueueCluster cluster;
    private static int queues;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        cluster = new QueueCluster(folder);
        cluster.start();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Override
    TestQueue newQueue() throws IOException {
        return cluster.queue("jobs" + queues++);
    }

    @Override
    String here(int partitions) {
        return QueueCluster.ledBy(cluster.leader, partitions);
    }

    @Override
    String elsewhere() {
        return QueueCluster.ledBy(cluster.third, 1);
    }
}
