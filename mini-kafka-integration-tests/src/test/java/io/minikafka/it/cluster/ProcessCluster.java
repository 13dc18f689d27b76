package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.cluster.FreePorts;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.it.cli.CliTestBase;
import io.minikafka.it.cli.Ran;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;

/** Three broker processes and room for a fourth, operated with the command line and the health checks. */
final class ProcessCluster implements AutoCloseable {
    private final List<Integer> ports = FreePorts.choose(4);
    private final Map<Integer, BrokerProcess> running = new TreeMap<>();
    private final HttpClient http = HttpClient.newHttpClient();
    private final Path folder;

    ProcessCluster(Path folder) {
        this.folder = folder;
    }

    static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(500));
    }

    /** @param program what {@code java} needs to run a broker */
    void start(List<String> program, int... ids) throws IOException {
        for (int id : ids) {
            List<String> words = List.of(
                    "--broker-id", Integer.toString(id),
                    "--host", "127.0.0.1",
                    "--port", Integer.toString(ports.get(id - 1)),
                    "--data-dir", folder.resolve("broker-" + id).toString(),
                    "--cluster", addresses(List.of(1, 2, 3)),
                    "--set", "offsets.topic.num.partitions=1");
            running.put(id, BrokerProcess.launch(List.of(), program, folder, words));
        }
        running.values().forEach(BrokerProcess::awaitReady);
    }

    void stop(int id) {
        try (BrokerProcess broker = running.remove(id)) {
            assertThat(broker.terminate()).as(broker.err()).isEqualTo(143);
        }
    }

    void kill(int id) {
        running.remove(id).close();
    }

    String bootstrap() {
        return addresses(running.keySet());
    }

    String addresses(Collection<Integer> ids) {
        return ids.stream().map(id -> "127.0.0.1:" + ports.get(id - 1)).collect(Collectors.joining(","));
    }

    Ran run(int broker, String command, String input) {
        String line = command + " --bootstrap-server " + addresses(List.of(broker));
        return CliTestBase.runAsIs(input, Terminals.NONE, new Interrupts(), line.split(" "));
    }

    /** Returns the output of a command that must succeed. */
    String ok(int broker, String command) {
        Ran ran = run(broker, command, "");
        assertThat(ran.status()).as(ran.out() + ran.err()).isZero();
        return ran.out();
    }

    String get(int broker, String path) throws IOException, InterruptedException {
        URI uri = URI.create("http://" + addresses(List.of(broker)) + path);
        return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    void awaitInSync() {
        for (int id : running.keySet()) {
            eventually()
                    .ignoreExceptionsInstanceOf(
                            IOException.class) // a broker refuses clients for a while after its disk has hung
                    .untilAsserted(() -> assertThat(get(id, "/health/in-sync")).contains("\"in sync\""));
        }
    }

    @Override
    public void close() {
        running.values().forEach(BrokerProcess::kill);
        running.values().forEach(BrokerProcess::close); // last, because it may throw
    }
}
