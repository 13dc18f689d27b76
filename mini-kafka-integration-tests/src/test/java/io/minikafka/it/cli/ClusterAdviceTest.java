package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Terminals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;

/** What {@code doctor} and {@code cluster describe} say about brokers that are missing, and about racks. */
final class ClusterAdviceTest extends CliTestBase {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private static Ran ask(TestCluster cluster, String... args) {
        List<String> all = new ArrayList<>(List.of(args));
        all.addAll(List.of("--bootstrap-server", cluster.bootstrap()));
        return runAsIs("", Terminals.NONE, new Interrupts(), all.toArray(new String[0]));
    }

    @Test
    void theBrokersThatAreMissingAreNamed() {
        try (TestCluster cluster = new TestCluster(folder.resolve("waiting"), 3, Map.of())) {
            List<String> addresses = List.of(cluster.bootstrap().split(","));
            CompletableFuture<Broker> first = cluster.startLater(1);
            try {
                await().atMost(LIMIT).untilAsserted(() -> {
                    Ran described = ask(cluster, "cluster", "describe", "--timeout", "1s");
                    assertThat(described.status()).isEqualTo(ExitCode.UNREACHABLE);
                    assertThat(described.err())
                            .contains("the broker is starting: ", addresses.get(1), addresses.get(2));
                });
                await().atMost(LIMIT)
                        .untilAsserted(() -> assertThat(ask(cluster, "doctor", "--timeout", "1s")
                                        .out())
                                .contains("the broker is starting: ", addresses.get(1), addresses.get(2))
                                .doesNotContain("does not answer like"));
            } finally {
                cluster.start(2, 3);
                first.join();
            }
        }
    }

    @Test
    void replicasInOneRackAreNamedAndBalanceSpreadsThem() throws Exception {
        Map<String, String> settings =
                new HashMap<>(Map.of("broker.rack", "r{id}", "offsets.topic.num.partitions", "1"));
        try (TestCluster cluster = new TestCluster(folder.resolve("racks"), 4, settings).foundedBy(3);
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            cluster.start(1, 2, 3);
            settings.put("broker.rack", "r1");
            cluster.start(4);
            admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(1, 4, 2)))))
                    .all()
                    .get();
            String warning = "more replicas in one rack than necessary: orders-0\n";
            await().atMost(LIMIT).untilAsserted(() -> {
                assertThat(ask(cluster, "cluster", "describe").out()).containsPattern("(?m)^ +4 .* active .* r1$");
                assertThat(ask(cluster, "doctor").out()).contains(warning);
            });

            ok(ask(cluster, "cluster", "balance", "--yes"));

            await().atMost(LIMIT)
                    .untilAsserted(() ->
                            assertThat(ask(cluster, "doctor").out()).contains("4 brokers, all partitions are in sync"));
        }
    }
}
