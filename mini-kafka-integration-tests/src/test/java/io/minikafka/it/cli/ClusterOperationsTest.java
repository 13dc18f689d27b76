package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.TestCluster;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.it.TestBroker;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What the checks and the dry runs tell an operator before a broker is stopped or removed. */
final class ClusterOperationsTest extends CliTestBase {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final HttpClient http = HttpClient.newHttpClient();

    private static Ran ask(TestCluster cluster, String command) {
        String line = command + " --bootstrap-server " + TestBroker.addressOf(cluster.broker(1));
        return runAsIs("", Terminals.NONE, new Interrupts(), line.split(" "));
    }

    /** Returns the status and the body. */
    private String get(String address, String path) throws Exception {
        URI uri = URI.create("http://" + address + path);
        HttpResponse<String> response =
                http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }

    @Test
    void stoppingASingleBrokerIsAnUnavoidableOutage() throws Exception {
        assertThat(get(address(), "/health/can-stop")).startsWith("503").contains("unavoidable");
        assertThat(get(address(), "/health/can-stop?ignoreUnavoidable=true")).startsWith("200");
        assertThat(get(address(), "/health/can-stop?ignoreUnavoidable=1"))
                .startsWith("400")
                .contains("true or false");
    }

    @Test
    void theLossOfOneOfThreeBrokersIsReportedAtEachStep() throws Exception {
        try (TestCluster cluster = TestCluster.start(folder.resolve("three"), 3)) {
            ok(ask(cluster, "topics create orders -p 1 -r 3"));
            await().atMost(LIMIT).untilAsserted(() -> ok(ask(cluster, "cluster can-stop 3")));
            assertFails(ask(cluster, "cluster can-stop 9"), ExitCode.NOT_FOUND, "cluster can-stop: the cluster has no");
            assertThat(ask(cluster, "cluster elect --unclean --dry-run orders-0 orders-7")
                            .out())
                    .contains("orders-0 would stay as it is: it has leader", "orders-7 would stay", "leaders for []");

            cluster.stop(3);
            cluster.awaitState(3, BrokerImage.State.FENCED);

            assertTheOthersAreNeeded(cluster);
            Ran dryRun = ask(cluster, "cluster remove 3 --dry-run");
            assertThat(dryRun.out()).matches("would move 0 replicas away from broker 3 and drop \\d+ replicas; .*\n");
            assertThat(dryRun.err()).contains("no other broker takes its replicas of orders-0", "only one voter");

            assertThat(ask(cluster, "cluster remove 3 -y").err()).contains(dryRun.err());

            assertThat(ask(cluster, "doctor").out()).contains("orders (2 of 3)", "regain their replicas");
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(get(TestBroker.addressOf(cluster.broker(1)), "/metrics")
                                    + get(TestBroker.addressOf(cluster.broker(2)), "/metrics"))
                            .containsPattern("(?m)^minikafka_cluster_under_replicated_partitions 1\\b"));
        }
    }

    private void assertTheOthersAreNeeded(TestCluster cluster) {
        await().atMost(LIMIT).untilAsserted(() -> {
            assertThat(get(TestBroker.addressOf(cluster.broker(2)), "/health/in-sync"))
                    .startsWith("200");
            assertThat(get(TestBroker.addressOf(cluster.broker(2)), "/health/can-stop"))
                    .startsWith("503")
                    .contains("no controller", "orders-0");
        });
        Ran check = ask(cluster, "cluster can-stop 2 --ignore-unavoidable");
        assertThat(check.status()).isEqualTo(ExitCode.FAILED);
        assertThat(check.out()).contains("broker 2 cannot be stopped now", "no controller", "orders-0");
        assertFails(
                ask(cluster, "cluster remove 2 --dry-run"), ExitCode.FAILED, "cluster remove: broker 2 cannot leave");
    }
}
