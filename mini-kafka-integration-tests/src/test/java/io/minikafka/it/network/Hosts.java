package io.minikafka.it.network;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.tls.ClusterKeyFiles;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.common.tls.TrustStore;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.ProcessCluster;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.cli.CliTestBase;
import io.minikafka.it.cli.Ran;
import io.minikafka.it.soak.CutNetwork;
import io.minikafka.it.soak.Namespaces;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;

/** Broker processes with the default timeouts, each on a host of a {@link CutNetwork}. The coordinators have one partition each. */
final class Hosts {
    static final int PORT = 9092;

    private static final Path FILES = Namespaces.PRIVATE_FOLDER;
    private static final Path COMMAND_CONFIG = FILES.resolve("client.properties");

    final List<Integer> ids;
    final CutNetwork network;
    final ProcessCluster processes;
    private final Map<String, Object> security = new HashMap<>();
    private HttpClient http = HttpClient.newHttpClient();

    /** None is started yet. */
    Hosts(Path logs, int count) throws IOException {
        ids = IntStream.rangeClosed(1, count).boxed().toList();
        network = new CutNetwork(count);
        processes = new ProcessCluster(logs, Collections.nCopies(count, PORT))
                .set(
                        "protected.mode=false",
                        "offsets.topic.num.partitions=1",
                        "transaction.state.log.num.partitions=1");
        for (int id : ids) {
            processes
                    .node(id)
                    .host(network.host(id))
                    .wrapper(network.wrapper(id))
                    .data(FILES.resolve("data-" + id));
            use(BrokerProcess.classPathAndMain(), id);
        }
        Files.createFile(COMMAND_CONFIG);
    }

    /** Sets what {@code java} needs to run the broker, from its next start. */
    void use(List<String> program, int id) {
        List<String> words = new ArrayList<>(List.of("-Xmx192m", Namespaces.NO_PERF_DATA));
        words.addAll(program);
        processes.node(id).program(words);
    }

    /** Encrypts the connections of brokers and clients. Call it before the first start. */
    void useTls() throws IOException, GeneralSecurityException {
        Path certificate = FILES.resolve("cluster.pem");
        ClusterKeyFiles.make(FILES.resolve("cluster.p12"), certificate);
        processes.set("tls=auto", "cluster.keystore.location=" + FILES.resolve("cluster.p12"));
        security.putAll(Map.of(
                "security.protocol",
                "SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                certificate.toString()));
        Files.write(
                COMMAND_CONFIG,
                security.entrySet().stream().map(Object::toString).toList());
        SSLContext trusting = SSLContext.getInstance("TLS");
        trusting.init(
                null,
                new TrustStore(certificate, TrustStore.PEM, "").trustManagers().getTrustManagers(),
                null);
        http = HttpClient.newBuilder().sslContext(trusting).build();
    }

    /** Starts those that do not run, and returns when they are ready. */
    void startAll() {
        processes.start(ids.stream()
                .filter(id -> !processes.started().contains(id))
                .mapToInt(id -> id)
                .toArray());
    }

    List<Integer> allBut(Integer... some) {
        return ids.stream().filter(id -> !List.of(some).contains(id)).toList();
    }

    /** For Kafka's clients and ours. */
    Map<String, Object> clientSettings() {
        Map<String, Object> settings = new HashMap<>(security);
        settings.put("bootstrap.servers", processes.addresses());
        return settings;
    }

    /** Returns the result of a method of JSON-RPC, as this broker gives it. */
    JsonNode ask(int id, String method, String params) throws IOException, InterruptedException {
        String body = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"" + method + "\",\"params\":"
                + RawClient.JSON.readTree(params) + "}";
        HttpRequest request = HttpRequest.newBuilder(URI.create(
                        (security.isEmpty() ? "http://" : "https://") + processes.addresses(List.of(id)) + "/rpc"))
                .version(HttpClient.Version.HTTP_1_1)
                .header("Content-Type", "application/json")
                .timeout(Duration.ofSeconds(10))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        JsonNode answer = RawClient.JSON.readTree(
                http.send(request, HttpResponse.BodyHandlers.ofString()).body());
        assertThat(answer.has("result")).as(answer.toString()).isTrue();
        return answer.get("result");
    }

    /** Runs a command of the command line in this process. */
    Ran run(String command, List<Integer> bootstrap) {
        String line = command + " --bootstrap-server " + processes.addresses(bootstrap) + " --command-config "
                + COMMAND_CONFIG;
        return CliTestBase.runAsIs("", Terminals.NONE, new Interrupts(), line.split(" "));
    }

    /** The same for a command that must succeed. */
    Ran ok(String command, List<Integer> bootstrap) {
        Ran ran = run(command, bootstrap);
        assertThat(ran.status()).as(command + ": " + ran.out() + ran.err()).isZero();
        return ran;
    }
}
