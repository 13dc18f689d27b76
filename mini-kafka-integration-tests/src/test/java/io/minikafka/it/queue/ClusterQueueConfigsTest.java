package io.minikafka.it.queue;

import static io.minikafka.it.QueueCalls.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.topic.Partition;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.it.QueueCalls;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The configs of queues in a cluster. */
@Timeout(180)
final class ClusterQueueConfigsTest {
    @TempDir
    private Path folder;

    @Test
    void eachBrokerGetsTheConfigsOfGroupsAlsoThoseOfTheFounder() throws IOException {
        try (TestCluster cluster = new TestCluster(folder, 2, Map.of()).foundedBy(1)) {
            try (Broker single = TestBroker.start(cluster.dataFolder(1));
                    RawClient client = new RawClient(single.address())) {
                set(client, "'share.ordering':'key'");
            }
            cluster.start(1);
            cluster.start(2);

            try (RawClient client = new RawClient(cluster.broker(2).address())) {
                set(client, "'share.delay.enable':'true'");
            }

            for (int id : List.of(1, 2)) {
                try (RawClient client = new RawClient(cluster.broker(id).address())) {
                    await().atMost(LIMIT)
                            .untilAsserted(() -> assertThat(client.call("describeConfigs", "{groups:['mailers']}")
                                            .result()
                                            .at("/groups/0/configs"))
                                    .filteredOn(config ->
                                            config.get("source").asText().equals("group"))
                                    .extracting(config -> config.get("value").asText())
                                    .containsExactly("true", "key"));
                }
            }
        }
    }

    /** Each broker leads a partition, so two of them ask another one for the state. */
    @Test
    void leadersAndFollowersDeleteWhatIsFinished() throws IOException {
        try (TestCluster cluster = TestCluster.start(folder, 3);
                RawClient client = new RawClient(cluster.broker(1).address())) {
            BrokerTestBase.createTopic(client, "jobs", 3, "{'retention.consumed.by':'mailers'}");
            for (int partition = 0; partition < 3; partition++) {
                write(client, partition, "done" + partition);
                write(client, partition, "open" + partition);
            }

            Map<String, String> held = QueueCalls.receive(client, "mailers", 6);
            QueueCalls.accept(client, "mailers", held.get("done0"), held.get("done1"), held.get("done2"));

            for (int id : List.of(1, 2, 3)) {
                await().atMost(LIMIT)
                        .untilAsserted(() -> assertThat(
                                        cluster.broker(id).state().registry().partitions())
                                .filteredOn(replica -> replica.id().topic().equals("jobs"))
                                .extracting(Partition::logStartOffset)
                                .containsExactly(1L, 1L, 1L));
            }
        }
    }

    private static void write(RawClient client, int partition, String value) throws IOException {
        BrokerTestBase.produceJson(client, "jobs", partition, value);
    }

    private static void set(RawClient client, String config) throws IOException {
        assertThat(client.call("alterConfigs", "{groups:[{name:'mailers',set:{" + config + "}}]}")
                        .result())
                .hasToString("{\"topics\":[],\"groups\":[{\"name\":\"mailers\"}]}");
    }
}
