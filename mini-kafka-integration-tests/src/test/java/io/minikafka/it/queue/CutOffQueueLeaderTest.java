package io.minikafka.it.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.TestCluster;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A leader that reaches neither controller nor coordinator cannot know whether workers have finished its records elsewhere. */
@Timeout(120)
final class CutOffQueueLeaderTest {
    private static final Duration LIMIT = Duration.ofSeconds(40);
    private static final int NOT_LEADER = 6;

    @TempDir
    private Path folder;

    @Test
    void itDeliversNothing() throws Exception {
        try (TestCluster cluster = new TestCluster(folder, 3, Map.of("group.share.record.lock.duration.ms", "600000"));
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            cluster.start(1, 2, 3);
            NewTopic jobs = new NewTopic("jobs", Map.of(0, List.of(1, 2, 3)));
            admin.createTopics(List.of(jobs.configs(Map.of("retention.consumed.by", "mailers", "flush.policy", "os"))))
                    .all()
                    .get();
            try (RawClient worker = new RawClient(cluster.broker(1).address())) {
                await().atMost(LIMIT).until(() -> !produce(worker, "'all'").has("error"));
                await().atMost(LIMIT).until(() -> !records(worker).isEmpty());

                cluster.stop(2);
                cluster.stop(3);
                await().atMost(LIMIT)
                        .until(() -> produce(worker, "1").at("/error/code").asInt() == NOT_LEADER);

                assertThat(records(worker)).isEmpty();
            }
        }
    }

    private static JsonNode produce(RawClient client, String acks) throws IOException {
        String partitions = "[{topic:'jobs',partition:0,records:[{value:'a'},{value:'b'}]}]";
        return client.call("produce", "{acks:" + acks + ",partitions:" + partitions + "}")
                .envelope()
                .at("/result/partitions/0");
    }

    /** Asks broker 1 alone, and waits longer than it waits for a silent coordinator. */
    private static JsonNode records(RawClient worker) throws IOException {
        return worker.call("receive", "{group:'mailers',topics:['jobs'],maxWaitMs:3000,untilDisconnect:true}")
                .envelope()
                .at("/result/records");
    }
}
