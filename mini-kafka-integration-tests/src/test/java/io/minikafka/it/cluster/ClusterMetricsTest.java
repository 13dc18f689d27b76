package io.minikafka.it.cluster;

import static io.minikafka.it.QueueCalls.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.doubles.RawHttp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The metrics of a cluster in which a topic has fewer replicas than there are brokers. */
@Timeout(180)
final class ClusterMetricsTest {
    @TempDir
    private Path folder;

    @Test
    void aBrokerReportsOnlyTheTopicsOfWhichItHasAReplica() throws Exception {
        try (TestCluster cluster = TestCluster.start(folder, 2);
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            Broker broker = cluster.broker(1);
            NewTopic here = new NewTopic("here", Map.of(0, List.of(1)));
            NewTopic elsewhere = new NewTopic("elsewhere", Map.of(0, List.of(2)));

            admin.createTopics(List.of(here, elsewhere)).all().get();
            await().atMost(LIMIT)
                    .until(() -> broker.state().registry().topicId("elsewhere").isPresent());

            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(metricsOf(broker))
                            .contains("minikafka_topic_partitions{topic=\"here\"} 1")
                            .doesNotContain("elsewhere"));
        }
    }

    private static String metricsOf(Broker broker) throws IOException {
        try (RawHttp http = new RawHttp(broker.address())) {
            RawHttp.Response response = http.get("/metrics");
            assertThat(response.status()).isEqualTo(200);
            return response.body();
        }
    }
}
