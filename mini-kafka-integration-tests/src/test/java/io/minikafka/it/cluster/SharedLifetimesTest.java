package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.broker.BrokerInternals;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.doubles.RawClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
final class SharedLifetimesTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    private final TestClock clock = TestClock.ticking();
    private final Map<String, String> settings = new HashMap<>(Map.of(
            "offsets.topic.num.partitions", "1",
            "offsets.topic.replication.factor", "1",
            "transaction.state.log.num.partitions", "1",
            "transaction.state.log.replication.factor", "1",
            "offsets.retention.check.interval.ms", "60000"));

    @Test
    void aCoordinatorKeepsOffsetsAndTransactionalIdsAsLongAsTheOtherBrokerWould() throws Exception {
        try (TestCluster cluster = new TestCluster(folder, 2, settings).foundedBy(1);
                Broker first = start(cluster, 1, Duration.ofMinutes(5));
                RawClient client = new RawClient(first.address())) {
            insist(client, "createTopics", "{topics:[{name:'orders',partitions:1}]}");
            insist(client, "offsetCommit", "{groupId:'billing',partitions:[{topic:'orders',partition:0,offset:0}]}");
            insist(client, "initProducerId", "{forward:true,transactionalId:'copier'}");
            Broker second = start(cluster, 2, Duration.ofMinutes(20));
            try (second) {
                await().atMost(LIMIT)
                        .until(() -> insist(client, "describeRetention", "{}")
                                .toString()
                                .contains("20 on broker 2"));
            }

            clock.advance(Duration.ofMinutes(10));
            assertThat(state(client)).contains("orders", "copier");
            clock.advance(Duration.ofMinutes(20));

            await().atMost(LIMIT).untilAsserted(() -> assertThat(state(client)).doesNotContain("orders", "copier"));
        }
    }

    private Broker start(TestCluster cluster, int id, Duration lifetime) throws Exception {
        settings.put("offsets.retention.minutes", "" + lifetime.toMinutes());
        settings.put("transactional.id.expiration.ms", "" + lifetime.toMillis());
        return BrokerInternals.start(cluster.config(id), FileSystem.local(), clock, cluster.quorum());
    }

    private static String state(RawClient client) {
        return insist(client, "offsetFetch", "{groupId:'billing'}") + " " + insist(client, "listTransactions", "{}");
    }

    private static JsonNode insist(RawClient client, String method, String params) {
        return await().atMost(LIMIT)
                .until(() -> client.call(method, params).envelope(), response -> response.findValue("error") == null);
    }
}
