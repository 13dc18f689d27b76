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
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A share group whose coordinator is not the leader of its partition. */
@Timeout(120)
final class ShareGroupsOfClusterTest {
    private static final Duration LIMIT = Duration.ofSeconds(40);
    private static final String GROUP = "mailers";
    private static final TopicPartition JOBS = new TopicPartition("jobs", 0);

    @TempDir
    private Path folder;

    @Test
    void theStateOutlivesItsCoordinator() throws Exception {
        try (TestCluster cluster = new TestCluster(folder, 3, Map.of("group.share.record.lock.duration.ms", "600000"));
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            cluster.start(1, 2, 3);
            int coordinator = coordinator(cluster);
            int leader = coordinator % 3 + 1;
            admin.createTopics(List.of(new NewTopic("jobs", Map.of(0, List.of(leader)))))
                    .all()
                    .get();
            try (RawClient worker = new RawClient(cluster.broker(leader).address())) {
                await().atMost(LIMIT).until(() -> produced(worker));
                await().atMost(LIMIT)
                        .ignoreExceptions()
                        .untilAsserted(() -> admin.alterShareGroupOffsets(GROUP, Map.of(JOBS, 1L))
                                .all()
                                .get());
                awaitOffsets(admin, 1, 3);

                String held = receive(worker, "b");
                accept(worker, receive(worker, "c"));
                awaitOffsets(admin, 1, 2);

                cluster.stop(coordinator);

                awaitOffsets(admin, 1, 2);
                accept(worker, held);
                awaitOffsets(admin, 3, 1);

                admin.alterShareGroupOffsets(GROUP, Map.of(JOBS, 0L)).all().get();
                await().atMost(LIMIT)
                        .until(() -> received(worker).path("value").asText().equals("a"));
            }
        }
    }

    private static int coordinator(TestCluster cluster) throws IOException {
        try (RawClient client = new RawClient(cluster.broker(1).address())) {
            return client.call("findCoordinator", "{keyType:'group',key:'mailers'}")
                    .result()
                    .get("brokerId")
                    .asInt();
        }
    }

    private static boolean produced(RawClient client) throws IOException {
        String records = "[{value:'a'},{value:'b'},{value:'c'},{value:'d'}]";
        JsonNode written = client.call("produce", "{partitions:[{topic:'jobs',partition:0,records:" + records + "}]}")
                .result();
        return !written.at("/partitions/0").has("error");
    }

    private static JsonNode received(RawClient worker) throws IOException {
        return worker.call("receive", "{group:'mailers',topics:['jobs']}")
                .result()
                .at("/records/0");
    }

    /** Returns the receipt. */
    private static String receive(RawClient worker, String value) {
        JsonNode record = await().atMost(LIMIT).until(() -> received(worker), found -> !found.isMissingNode());
        assertThat(record.get("value").asText()).isEqualTo(value);
        return record.get("receipt").asText();
    }

    /** Its outcome may be unknown on a slow machine; the offsets show it. */
    private static void accept(RawClient worker, String receipt) throws IOException {
        worker.call("acknowledge", "{group:'mailers',accept:['" + receipt + "']}")
                .result();
    }

    private static void awaitOffsets(Admin admin, long start, long lag) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(
                                admin.listShareGroupOffsets(Map.of(GROUP, new ListShareGroupOffsetsSpec()))
                                        .partitionsToOffsetInfo(GROUP)
                                        .get())
                        .containsEntry(JOBS, new SharePartitionOffsetInfo(start, Optional.empty(), Optional.of(lag))));
    }
}
