package io.minikafka.it.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class LargeDeadLetterTest {
    @Test
    void oneThatFitsIntoNoRequestIsNamedAndHoldsUpNoOther(@TempDir Path folder) throws IOException {
        try (QueueCluster cluster = new QueueCluster(folder, Map.of("socket.request.max.bytes", "100000"))) {
            cluster.start();
            try (TestQueue queue = cluster.queue("jobs")) {
                queue.call(
                        "createTopics",
                        "{topics:[{name:'dead'," + QueueCluster.ledBy(cluster.third, 1)
                                + ",configs:{'errors.deadletterqueue.group.enable':'true'}}]}");
                queue.create(
                        QueueCluster.ledBy(cluster.leader, 1),
                        "",
                        "'errors.deadletterqueue.topic.name':'dead','share.record.lock.duration.ms':'100','share.delivery.count.limit':'2'");
                queue.produce("x".repeat(99_500));
                queue.produce("small");

                TestQueue.eventually(() -> {
                    queue.client().call("receive", queue.asking("maxWaitMs:0")); // each lock expires

                    assertThat(queue.call("describeQueues", "{forward:true,groups:['$']}")
                                    .toString())
                            .contains("\"dead\":1", "\"deadLettered\":1", "(socket.request.max.bytes)");
                });
            }
        }
    }
}
