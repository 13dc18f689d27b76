package io.minikafka.it.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.security.TestCertificate;
import io.minikafka.testing.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Kubernetes' real API server and controllers, on the loopback address of an {@link Engine}'s host, where all ports are free. */
final class ControlPlane implements AutoCloseable {
    static final Path CHART =
            Path.of("../mini-kafka-distribution/helm/mini-kafka").toAbsolutePath();

    private static final String SERVER = "https://127.0.0.1:16443";
    private static final String CONFIG = """
            apiVersion: v1
            kind: Config
            clusters: [{name: test, cluster: {server: "%s", certificate-authority: server.pem}}]
            users: [{name: test, user: {token: test-token}}]
            contexts: [{name: test, context: {cluster: test, user: test, namespace: %s}}]
            current-context: test
            """.formatted(SERVER, PodSpec.NAMESPACE);

    private final Engine engine;
    private final Path folder;
    private final List<Process> processes = new ArrayList<>();

    /** @param folder the working directory of all commands */
    ControlPlane(Engine engine, Path folder) {
        this.engine = engine;
        this.folder = folder;
    }

    static void requirePrograms(String... names) throws IOException, InterruptedException {
        for (String name : names) {
            boolean isFound =
                    Engine.run(List.of("sh", "-c", "command -v " + name)).status() == 0;
            Prerequisite.require(isFound, name + " is not on the PATH; .ci/run container installs it");
        }
    }

    /** The namespace admits only pods that meet the standard "restricted". */
    void start() throws IOException, GeneralSecurityException {
        TestCertificate.root().server(-1, 1, "127.0.0.1").writeTo(folder.resolve("server.pem"));
        Files.writeString(folder.resolve("tokens.csv"), "test-token,test,test,system:masters\n");
        Files.writeString(folder.resolve("kubeconfig"), CONFIG);
        Files.createSymbolicLink(folder.resolve("helm"), CHART.getParent()); // as in the archive
        launch(
                "etcd --data-dir etcd --listen-client-urls http://127.0.0.1:12379 --advertise-client-urls http://127.0.0.1:12379"
                        + " --listen-peer-urls http://127.0.0.1:12380");
        Running server = launch(
                "kube-apiserver --etcd-servers=http://127.0.0.1:12379 --bind-address=127.0.0.1 --secure-port=16443"
                        + " --advertise-address=127.0.0.1 --endpoint-reconciler-type=none --token-auth-file=tokens.csv"
                        + " --tls-cert-file=server.pem --tls-private-key-file=server.pem --service-account-issuer=test"
                        + " --service-account-key-file=server.pem --service-account-signing-key-file=server.pem");
        await().atMost(Container.DEADLINE)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> !server.process().isAlive()
                        || Engine.run(curl("/readyz")).status() == 0);
        assertThat(server.process().isAlive())
                .as(Files.readString(server.log()))
                .isTrue();
        startControllers("statefulset,serviceaccount,job,disruption");
        succeeds("kubectl create namespace " + PodSpec.NAMESPACE);
        succeeds("kubectl label namespace " + PodSpec.NAMESPACE + " pod-security.kubernetes.io/enforce=restricted");
    }

    /** Starts the controllers without which no claim can be deleted, and no pod goes with its StatefulSet. */
    void startDeletions() throws IOException {
        startControllers("garbagecollector,pvc-protection");
    }

    private void startControllers(String names) throws IOException {
        launch("kube-controller-manager --kubeconfig kubeconfig --leader-elect=false --secure-port=0 --controllers="
                + names);
    }

    record Running(Process process, Path log) {
        Engine.Ran end() throws IOException {
            return new Engine.Ran(process.onExit().join().exitValue(), Files.readString(log));
        }
    }

    /** Starts a shell command, in which $CHART is the chart. It gets none of the user's settings, so it finds no other cluster. */
    Running launch(String command) throws IOException {
        Path log = folder.resolve("command-" + processes.size() + ".log");
        ProcessBuilder builder = Engine.withTools(engine.onHost(List.of("sh", "-c", "exec " + command)));
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment()
                .putAll(Map.of("HOME", folder.toString(), "KUBECONFIG", "kubeconfig", "CHART", CHART.toString()));
        Process process =
                builder.directory(folder.toFile()).redirectOutput(log.toFile()).start();
        processes.add(process);
        return new Running(process, log);
    }

    String succeeds(String command) throws IOException {
        Engine.Ran ran = launch(command).end();
        assertThat(ran.status()).as("%s: %s", command, ran.output()).isZero();
        return ran.output();
    }

    /** @param group such as {@code api/v1} */
    JsonNode get(String group, String resource) throws IOException {
        return RawClient.JSON.readTree(Engine.output(curl(path(group, resource))));
    }

    Map<String, Map<String, byte[]>> secrets() throws IOException {
        Map<String, Map<String, byte[]>> secrets = new HashMap<>();
        for (JsonNode secret :
                get("api/v1", "secrets?fieldSelector=type=Opaque").get("items")) {
            Map<String, byte[]> content = new HashMap<>();
            secret.get("data")
                    .forEachEntry(
                            (key, value) -> content.put(key, Base64.getDecoder().decode(value.asText())));
            secrets.put(secret.at("/metadata/name").asText(), content);
        }
        return secrets;
    }

    /** Has no effect if the pod has been deleted or replaced. */
    void report(JsonNode pod, String phase, String ready) throws IOException, InterruptedException {
        String patch = """
                {"metadata":{"resourceVersion":%s},"status":{"phase":"%s","conditions":[{"type":"Ready","status":"%s"}]}}
                """.formatted(pod.at("/metadata/resourceVersion"), phase, ready);
        List<String> command =
                curl(path("api/v1", "pods/" + pod.at("/metadata/name").asText() + "/status"));
        command.addAll(List.of("-X", "PATCH", "-H", "Content-Type: application/merge-patch+json", "-d", patch));
        Engine.run(command);
    }

    private static String path(String group, String resource) {
        return "/" + group + "/namespaces/" + PodSpec.NAMESPACE + "/" + resource;
    }

    private List<String> curl(String path) {
        return engine.onHost(
                List.of("curl", "-fsSk", "--noproxy", "*", "-H", "Authorization: Bearer test-token", SERVER + path));
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
