package io.minikafka.it.queue;

import io.minikafka.broker.Broker;
import io.minikafka.it.TestBroker;
import io.netty.util.LeakPresenceDetector;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

final class QueuesOfOneBrokerTest extends QueueScenarios {
    private static Broker broker;
    private static int queues;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        broker = TestBroker.start(folder, "offsets.topic.num.partitions=1", "transaction.state.log.num.partitions=1");
    }

    @AfterAll
    static void stop() {
        broker.close();
        LeakPresenceDetector.check();
    }

    @Override
    TestQueue newQueue() throws IOException {
        return new TestQueue("jobs" + queues++, broker.address());
    }

    @Override
    String here(int partitions) {
        return "partitions:" + partitions;
    }

    @Override
    String elsewhere() {
        return here(1);
    }
}
