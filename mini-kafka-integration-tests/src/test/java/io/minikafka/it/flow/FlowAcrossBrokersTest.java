package io.minikafka.it.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** These wait for real samples, which are 5 seconds apart. */
@Timeout(300)
@Tag("process")
final class FlowAcrossBrokersTest {
    @TempDir
    private Path folder;

    private static void eventually(ThrowingRunnable check) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(300))
                .untilAsserted(check);
    }

    @Test
    void eachBrokerShowsTheClusterWithTheClientsOfForwardedWritesAndNamesAMissingBroker() throws IOException {
        try (TestCluster cluster = TestCluster.start(folder, 3)) {
            FlowCalls shop = new FlowCalls(cluster.broker(1), "shop");
            shop.call("createTopics", "topics:[{name:'orders',partitions:3,replicationFactor:3}]");
            cluster.awaitMetadata();
            eventually(() -> shop.commit("billing", "orders", 0));
            shop.call("describeFlow", "");

            for (int id = 1; id <= 3; id++) {
                FlowCalls asking = new FlowCalls(cluster.broker(id), "console");
                eventually(() -> {
                    for (int partition = 0; partition < 3; partition++) {
                        shop.write("orders", partition, 10);
                    }
                    JsonNode flow = asking.call("describeFlow", "");
                    long written = flow.at("/topics/0/writtenPerMinute").asLong();
                    assertThat(written).isPositive(); // -1 until the rate is known
                    assertThat(flow.get("writers").findValuesAsText("name")).containsExactly("shop");
                    assertThat(flow.at("/writers/0/perMinute").asLong())
                            .isPositive()
                            .isBetween(written * 3 / 4, written * 5 / 4);
                    assertThat(flow.at("/readers/0/lag").asLong()).isPositive();
                    assertThat(flow.get("missing")).isEmpty();
                    assertThat(asking.call("describeThroughput", "groupId:'billing'")
                                    .findValues("lag"))
                            .anyMatch(lag -> lag.asLong() > 0);
                });
            }
            assertThat(new FlowCalls(cluster.broker(2), "console")
                            .call("checkLoss", "deleteTopics:['orders']")
                            .toString())
                    .contains("\"groups\":[\"billing\"]")
                    .doesNotContain("unknown");

            cluster.stop(3);

            eventually(() -> assertThat(
                            shop.call("describeFlow", "").get("missing").toString())
                    .contains("broker 3: its part is missing"));
            assertThat(shop.call("describeThroughput", "").get("missing").toString())
                    .contains("broker 3: its part is missing");
        }
    }

    @Test
    void aMirrorReadsAtItsSourceAndWritesAtItsTarget() throws IOException {
        try (Broker source = TestBroker.start(folder.resolve("source"), "offsets.topic.num.partitions=1");
                Broker target = TestBroker.start(folder.resolve("target"), "offsets.topic.num.partitions=1")) {
            FlowCalls shop = new FlowCalls(source, "shop");
            FlowCalls operator = new FlowCalls(target, "operator");
            shop.call("createTopics", "topics:[{name:'orders',partitions:1}]");
            operator.call("createMirror", "name:'move',source:'" + TestBroker.addressOf(source) + "'");

            eventually(() -> {
                shop.write("orders", 0, 10);
                assertThat(shop.links("readers", "topic", "kind")).containsExactly("orders mirror");
                assertThat(operator.links("writers", "topic", "kind", "name", "verdict"))
                        .containsExactly("orders mirror move copying");
                assertThat(operator.links("writers", "perMinute")).doesNotContain("0");
            });
        }
    }
}
