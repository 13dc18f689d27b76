package io.minikafka.it.cluster;

import static io.minikafka.it.cli.CliTestBase.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.clock.TestClock;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import io.minikafka.it.cli.CliTestBase;
import io.minikafka.it.cli.Ran;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Offsets that nobody uses, on two brokers. Each leads one partition of each topic, and one coordinates all groups. */
@Timeout(240)
final class LeftOffsetsTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir
    private Path folder;

    private final TestClock clock = TestClock.ticking();
    private TestCluster cluster;
    private RawClient client;

    private void start(Map<String, String> more) throws IOException {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("offsets.topic.num.partitions", "1");
        settings.put("offsets.topic.replication.factor", "1");
        settings.put("group.initial.rebalance.delay.ms", "0");
        settings.put("offsets.retention.check.interval.ms", "1000");
        cluster = new TestCluster(folder, 2, settings).withClock(clock);
        cluster.start(1, 2);
        client = new RawClient(cluster.broker(1).address());
        for (String topic : List.of("old", "new")) {
            insist("createTopics", "topics:[{name:'" + topic + "',partitions:2,replicationFactor:1}]");
        }
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        cluster.close();
    }

    private JsonNode insist(String method, String params) {
        return await().atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .until(
                        () -> client.call(method, "{forward:true," + params + "}")
                                .envelope(),
                        response -> response.findValue("error") == null);
    }

    private void commit(String group, String topic, int first, int second, String metadata) {
        insist(
                "offsetCommit",
                "groupId:'%s',partitions:[{topic:'%s',partition:0,offset:%d},{topic:'%2$s',partition:1,offset:%d,metadata:'%s'}]"
                        .formatted(group, topic, first, second, metadata));
    }

    private List<String> topicsOf(String group) {
        return insist("offsetFetch", "groupId:'" + group + "'").findValuesAsText("topic");
    }

    private KafkaConsumer<String, String> billingThatHasLeftTheOldTopic() {
        commit("billing", "old", 0, 0, "");
        commit("billing", "new", 0, 0, "");
        KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers", cluster.bootstrap(),
                        "group.id", "billing",
                        "group.protocol", "classic",
                        "enable.auto.commit", "false",
                        "session.timeout.ms", "1800000",
                        "max.poll.interval.ms", "1800000"),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.subscribe(List.of("new"));
        await().pollInSameThread().atMost(LIMIT).until(() -> {
            consumer.poll(Duration.ofMillis(100));
            return consumer.assignment().size() == 2;
        });
        return consumer;
    }

    private Ran delete(int broker, String... options) {
        List<String> args = new ArrayList<>(List.of("groups", "delete", "billing"));
        args.addAll(List.of(options));
        args.addAll(List.of("--bootstrap-server", TestBroker.addressOf(cluster.broker(broker))));
        return CliTestBase.run(args.toArray(new String[0]));
    }

    @Test
    void oneCommandDeletesTheOffsetsOfATopicThatARunningGroupHasLeft() throws IOException {
        start(Map.of());
        try (var _ = billingThatHasLeftTheOldTopic()) {
            for (int broker = 1; broker <= 2; broker++) {
                assertThat(ok(delete(broker, "--topic", "old", "--dry-run")).out())
                        .contains("the offsets in old of 1 group would be deleted");
                assertThat(delete(broker, "--topic", "new", "--dry-run").err()).contains("subscribe to new");
            }
            assertThat(delete(1, "--topic", "old").status()).isEqualTo(2);
            assertThat(delete(1, "--topic", "new", "--yes").status()).isEqualTo(1);
            assertThat(delete(1, "--topic", "typo", "--yes").status()).isEqualTo(4);
            assertThat(topicsOf("billing")).hasSize(4);

            ok(delete(1, "--topic", "old", "--yes"));

            assertThat(topicsOf("billing")).containsExactly("new", "new");
        }
    }

    @Test
    void anExplicitRetentionExpiresThem() throws IOException {
        start(Map.of("offsets.retention.minutes", "5"));
        try (var _ = billingThatHasLeftTheOldTopic()) {
            clock.advance(Duration.ofMinutes(6));

            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(topicsOf("billing")).containsExactly("new", "new"));
        }
    }

    @Test
    void idleGroupsWithUnreadRecordsOnEitherBrokerGiveWayLast() throws IOException {
        start(Map.of("group.memory.max.bytes", "40000"));
        insist("produce", "partitions:[{topic:'old',partition:0,records:[{value:'a'}]}]");
        insist("produce", "partitions:[{topic:'old',partition:1,records:[{value:'b'}]}]");
        commit("monthly-0", "old", 0, 1, "");
        commit("monthly-1", "old", 1, 0, "");
        for (int group = 0; group < 5; group++) {
            commit("throwaway-" + group, "old", 1, 1, "x".repeat(4_000));
        }

        clock.standStill(Duration.ofDays(8));

        await().atMost(LIMIT).untilAsserted(() -> {
            clock.standStill(Duration.ofHours(1));
            assertThat(topicsOf("throwaway-0")).isEmpty();
        });
        assertThat(topicsOf("monthly-0")).hasSize(2);
        assertThat(topicsOf("monthly-1")).hasSize(2);
    }
}
