package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.admin.GroupDescription;
import io.minikafka.admin.GroupPartition;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.admin.SharePartitionDescription;
import io.minikafka.admin.StreamsTask;
import io.minikafka.broker.TestCluster;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.cluster.LeaderlessInput;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What commands, admin clients and metrics say about groups and queues while one of their partitions has no leader. */
@Timeout(300)
final class UnknownLagTest extends CliTestBase {
    private static final String GROUP_LAG = "minikafka_group_lag_records{group=\"counter\",topic=\"words\"}";
    private static final String READY = "minikafka_queue_records{group=\"workers\",state=\"ready\",topic=\"words\"}";

    @Test
    void theLagIsUnknownUntilTheLeaderReturns() throws Exception {
        try (TestCluster cluster = TestCluster.start(folder.resolve("cluster"), 3)) {
            LeaderlessInput.createIn(cluster);

            eventually(() -> assertCommandsSayUnknown(cluster));
            eventually(() -> assertAdminClientsSayUnknown(cluster));
            eventually(() -> assertThat(metrics(cluster, 1, 2))
                    .contains("minikafka_group_members{group=\"counter\"}", "state=\"held\"")
                    .doesNotContain(GROUP_LAG, READY, "minikafka_queue_oldest_unfinished_seconds{"));

            cluster.start(3);

            eventually(() -> assertThat(ask(cluster, "groups describe counter"))
                    .containsPattern("0_1 +2 ")
                    .doesNotContainPattern("(?<!verdict: )unknown|no leader"));
            eventually(() -> assertThat(ask(cluster, "queues list --json"))
                    .contains("\"ready\":2")
                    .doesNotContain("lagUnknown"));
            eventually(() -> assertThat(metrics(cluster, 1, 2, 3)).contains(GROUP_LAG + " 2", READY + " 2"));
        }
    }

    @Test
    void theLagIsUnknownUntilANewLeaderKnowsItsHighWatermark() throws Exception {
        try (TestCluster cluster = TestCluster.start(folder.resolve("restarted"), 3);
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            NewTopic topic = new NewTopic("held", Map.of(0, List.of(2, 3)))
                    .configs(Map.of("min.insync.replicas", "2", "flush.policy", "os"));
            admin.createTopics(List.of(topic)).all().get();
            cluster.awaitMetadata();
            admin.alterConsumerGroupOffsets("reader", Map.of(new TopicPartition("held", 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
            cluster.stop(3);
            Map<String, Object> config = Map.of("bootstrap.servers", cluster.bootstrap(), "acks", "1");
            try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
                producer.send(new ProducerRecord<>("held", "not replicated")).get();
            }

            cluster.stop(2);
            cluster.start(2);

            eventually(() -> assertThat(ask(cluster, "topics describe held")).containsPattern("(?m)^ +0 +2 "));
            cluster.awaitMetadata();
            await().during(Duration.ofSeconds(2))
                    .atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(ask(cluster, "groups describe reader"))
                            .containsPattern("held +0 +0 +- +unknown "));
            cluster.start(3);
            eventually(() -> assertThat(ask(cluster, "groups describe reader")).containsPattern("held +0 +0 +1 +1 "));
        }
    }

    @Test
    void aQueueAtItsFirstRecordKeepsItsStartOffsetWithoutALeader() throws Exception {
        try (TestCluster cluster = TestCluster.start(folder.resolve("unread"), 3);
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            LeaderlessInput.createIn(cluster, 0);

            var offsets = admin.listShareGroupOffsets(Map.of("workers", new ListShareGroupOffsetsSpec()))
                    .partitionsToOffsetInfo("workers")
                    .get();

            assertThat(offsets.get(new TopicPartition("words", 1))).isNotNull().satisfies(offset -> {
                assertThat(offset.startOffset()).isZero();
                assertThat(offset.lag()).isEmpty();
            });
        }
    }

    private static void assertCommandsSayUnknown(TestCluster cluster) {
        assertThat(ask(cluster, "groups describe counter"))
                .contains("subtopology 0: 2 tasks, lag unknown", "subtopology 1: 2 tasks, lag 0")
                .containsPattern("0_0 +0 ")
                .containsPattern("0_1 +unknown ")
                .containsPattern("words +1 +1 +- +unknown ");
        assertThat(ask(cluster, "groups describe counter --json")).contains("\"lagMs\":null,\"lagUnknown\":true");
        assertThat(ask(cluster, "groups list"))
                .containsPattern("counter .* unknown +-")
                .containsPattern("workers .* unknown +-");
        assertThat(ask(cluster, "groups list --json").lines())
                .hasSize(2)
                .allMatch(line -> line.contains("\"lagUnknown\":true"));
        assertThat(ask(cluster, "queues describe workers")).containsPattern("words +1 +1 +- +unknown ");
        assertThat(ask(cluster, "queues list")).containsPattern("workers +words +0 +unknown ");
        assertThat(ask(cluster, "queues list --json")).contains("\"lagUnknown\":true");
        assertThat(ask(cluster, "queues delete workers --dry-run")).containsPattern("workers +words +0 +unknown");
        assertThat(ask(cluster, "doctor"))
                .contains(
                        "the lag of counter is unknown, because no leader reports the end of words-1",
                        "the lag of workers is unknown")
                .doesNotContain("none is held up");
    }

    private static void assertAdminClientsSayUnknown(TestCluster cluster) throws Exception {
        try (MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", cluster.bootstrap()));
                Admin kafka = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            GroupDescription group = admin.describeGroup("counter").get();
            assertThat(group.toString()).endsWith("lag unknown");
            assertThat(group.partitions())
                    .extracting(GroupPartition::isLagUnknown)
                    .containsExactly(false, true, false, false);
            assertThat(group.streams().orElseThrow().subtopologies().get(0).tasks())
                    .extracting(StreamsTask::isLagUnknown)
                    .containsExactly(false, true);
            assertThat(admin.describeShareGroups(List.of("workers"))
                            .value("workers")
                            .get()
                            .partitions())
                    .extracting(SharePartitionDescription::isLagUnknown)
                    .containsExactly(false, true);
            var offsets = kafka.listShareGroupOffsets(Map.of("workers", new ListShareGroupOffsetsSpec()))
                    .partitionsToOffsetInfo("workers")
                    .get();
            assertThat(offsets.get(new TopicPartition("words", 1)).lag()).isEmpty();
        }
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofSeconds(60)).untilAsserted(assertion);
    }

    private static String ask(TestCluster cluster, String command) {
        String line = command + " --bootstrap-server " + cluster.bootstrap();
        return runAsIs("", Terminals.NONE, new Interrupts(), line.split(" ", -1))
                .out();
    }

    private static String metrics(TestCluster cluster, int... brokers) throws IOException {
        StringBuilder all = new StringBuilder();
        for (int broker : brokers) {
            try (RawHttp http = new RawHttp(cluster.broker(broker).address())) {
                all.append(http.get("/metrics").body());
            }
        }
        return all.toString();
    }
}
