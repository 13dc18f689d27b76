package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.doubles.ProcessCluster;
import io.minikafka.it.cli.CliTestBase;
import io.minikafka.it.cli.Ran;
import io.minikafka.testing.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ConditionFactory;

/** Operates a cluster of processes with the command line and the health checks. */
final class Operator {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private Operator() {}

    /** Returns three brokers and room for a fourth. None is started. */
    static ProcessCluster newCluster(Path folder) {
        return new ProcessCluster(folder, FreePorts.choose(4), 3).set("offsets.topic.num.partitions=1");
    }

    static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(500));
    }

    static Ran run(ProcessCluster cluster, int broker, String command, String input) {
        String line = command + " --bootstrap-server " + cluster.addresses(List.of(broker));
        return CliTestBase.runAsIs(input, Terminals.NONE, new Interrupts(), line.split(" "));
    }

    /** Returns the output of a command that must succeed. */
    static String ok(ProcessCluster cluster, int broker, String command) {
        Ran ran = run(cluster, broker, command, "");
        assertThat(ran.status()).as(ran.out() + ran.err()).isZero();
        return ran.out();
    }

    static String get(ProcessCluster cluster, int broker, String path) throws IOException, InterruptedException {
        URI uri = URI.create("http://" + cluster.addresses(List.of(broker)) + path);
        return HTTP.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    static void awaitInSync(ProcessCluster cluster) {
        for (int id : cluster.started()) {
            eventually()
                    .ignoreExceptionsInstanceOf(
                            IOException.class) // a broker refuses clients for a while after its disk has hung
                    .untilAsserted(() ->
                            assertThat(get(cluster, id, "/health/in-sync")).contains("\"in sync\""));
        }
    }
}
