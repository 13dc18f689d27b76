package io.minikafka.it.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Another broker leads the dead-letter topic, so each dead letter is sent to it in a request. */
final class LargeDeadLetterTest {
    @TempDir
    private Path folder;

    private QueueCluster cluster;

    private void start(String maxRequestBytes) throws IOException {
        cluster = new QueueCluster(folder, Map.of("socket.request.max.bytes", maxRequestBytes));
        cluster.start();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aJobThatFillsARequestBecomesADeadLetter() throws IOException {
        start("100000");
        createQueue(2, 3, 99_800);

        letLocksExpire(2, "\"dead\":0", "\"deadLettered\":2");
    }

    @Test
    void aJobThatWasTakenUnderAHigherLimitIsNamedAndHoldsUpNoOther() throws IOException {
        start("{id}00000");
        createQueue(3, 2, 250_000);
        cluster.brokers.stop(3);

        letLocksExpire(1, "\"dead\":1", "\"deadLettered\":1", "(socket.request.max.bytes)");
    }

    private void createQueue(int leader, int leaderOfDeadLetters, int jobBytes) throws IOException {
        try (TestQueue queue = queueAt(leader)) {
            queue.call(
                    "createTopics",
                    "{topics:[{name:'dead'," + QueueCluster.ledBy(leaderOfDeadLetters, 1)
                            + ",configs:{'errors.deadletterqueue.group.enable':'true'}}]}");
            queue.create(
                    QueueCluster.ledBy(leader, 1),
                    "",
                    "'errors.deadletterqueue.topic.name':'dead','share.record.lock.duration.ms':'100','share.delivery.count.limit':'2'");
            queue.produce("x".repeat(jobBytes));
            queue.produce("small");
        }
    }

    private void letLocksExpire(int leader, String... described) throws IOException {
        try (TestQueue queue = queueAt(leader)) {
            TestQueue.eventually(() -> {
                queue.client().call("receive", queue.asking("maxWaitMs:0,format:'batches',untilDisconnect:true"));

                assertThat(queue.call("describeQueues", "{forward:true,groups:['$']}")
                                .toString())
                        .contains(described);
            });
        }
    }

    private TestQueue queueAt(int broker) throws IOException {
        return new TestQueue("jobs", cluster.brokers.broker(broker).address());
    }
}
