package io.minikafka.it.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/**
 * Stands in for the kubelet: it runs the pods of a {@link ControlPlane} in an {@link Engine}, and reports their state. It restarts
 * a container that has ended with status 0. One that has failed stays down, as during a long back-off.
 *
 * <p>Threads: the test's. Nothing happens outside {@link #runUntil}.
 */
final class PodRunner {
    private final Engine engine;
    private final ControlPlane kubernetes;
    private final Map<String, Pod> pods = new TreeMap<>(); // by name
    private final List<Container> started = new ArrayList<>();

    private record Pod(String uid, ContainerSpec spec, String user, Container container) {}

    PodRunner(Engine engine, ControlPlane kubernetes) {
        this.engine = engine;
        this.kubernetes = kubernetes;
    }

    boolean has(String pod) {
        return pods.containsKey(pod);
    }

    Container container(String pod) {
        return pods.get(pod).container();
    }

    /** The logs of all containers so far. */
    String logs() throws IOException {
        StringBuilder all = new StringBuilder();
        for (Container container : started) {
            all.append("\n== ").append(container.address()).append('\n').append(container.log());
        }
        return all.toString();
    }

    void restart(String name) throws IOException {
        Pod pod = pods.get(name);
        start(name, pod.uid(), pod.spec(), pod.user());
    }

    void runUntil(Callable<Boolean> condition) {
        await().atMost(Container.DEADLINE.multipliedBy(2))
                .pollInSameThread()
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> {
                    boolean isMet = condition.call();
                    synchronize();
                    assertThat(isMet).as(logs()).isTrue();
                });
    }

    private void synchronize() throws IOException, InterruptedException {
        JsonNode wanted = kubernetes.get("api/v1", "pods").get("items");
        List<String> uids = wanted.valueStream()
                .map(pod -> pod.at("/metadata/uid").asText())
                .toList();
        for (String name : List.copyOf(pods.keySet())) {
            if (!uids.contains(pods.get(name).uid())) {
                container(name).stop();
                engine.removeName(pods.remove(name).spec().host());
            }
        }
        for (JsonNode pod : wanted) {
            String name = pod.at("/metadata/name").asText();
            if (pods.containsKey(name)) {
                watch(name, pod);
            } else {
                create(name, pod.at("/metadata/uid").asText(), new PodSpec(pod.get("spec")));
            }
        }
    }

    private void watch(String name, JsonNode pod) throws IOException, InterruptedException {
        Process process = container(name).process();
        String phase = "Running";
        String ready = "False";
        if (pod.at("/spec/restartPolicy").asText().equals("Never")) {
            if (!process.isAlive()) {
                phase = process.exitValue() == 0 ? "Succeeded" : "Failed";
            }
        } else if (process.isAlive()) {
            List<String> probe = new PodSpec(pod.get("spec")).probe("readinessProbe", container(name));
            ready = Engine.run(engine.onHost(probe)).status() == 0 ? "True" : "False";
        } else if (process.exitValue() == 0) {
            restart(name);
            // Only a removed broker ends that way. Let it refuse to start before its pod is deleted.
            container(name).process().waitFor(Container.DEADLINE);
        }
        if (!pod.at("/status/phase").asText().equals(phase)
                || !pod.at("/status/conditions/0/status").asText().equals(ready)) {
            kubernetes.report(pod, phase, ready);
        }
    }

    private void create(String name, String uid, PodSpec pod) throws IOException {
        Map<String, Map<String, byte[]>> secrets = kubernetes.secrets();
        String group = pod.spec().at("/securityContext/fsGroup").asText();
        Map<String, String> claims = claims();
        Map<String, String> mounts = new HashMap<>();
        for (JsonNode mount : pod.container().get("volumeMounts")) {
            JsonNode source = PodSpec.find(
                    pod.spec().get("volumes"), "/name", mount.get("name").asText());
            JsonNode claim = source.at("/persistentVolumeClaim/claimName");
            String volume = claim.isMissingNode() ? mount.get("name").asText() + uid : claims.get(claim.asText());
            if (volume == null) {
                return; // the pod is pending until its claim has been created again
            }
            if (source.has("secret")) {
                for (var file :
                        secrets.get(source.at("/secret/secretName").asText()).entrySet()) {
                    Path written = Files.write(engine.volume(volume).resolve(file.getKey()), file.getValue());
                    Files.setAttribute(
                            written,
                            "unix:mode",
                            source.at("/secret/defaultMode").asInt());
                }
            }
            engine.shareVolume(volume, group);
            mounts.put(mount.get("mountPath").asText(), volume);
        }
        Map<String, String> environment = pod.environment(name, secrets);
        String host = pod.spec().has("subdomain")
                ? name + "." + pod.spec().get("subdomain").asText() + "." + PodSpec.NAMESPACE + ".svc"
                : name;
        String user = pod.spec().at("/securityContext/runAsUser").asText() + ":" + group;
        start(name, uid, new ContainerSpec(host, environment, mounts, pod.arguments(environment)), user);
    }

    /** The uid of each claim, by its name. It names the volume, so a new claim gets an empty one. */
    private Map<String, String> claims() throws IOException {
        Map<String, String> claims = new HashMap<>();
        for (JsonNode claim : kubernetes.get("api/v1", "persistentvolumeclaims").findValues("metadata")) {
            if (claim.has("uid") && !claim.has("deletionTimestamp")) {
                claims.put(claim.get("name").asText(), claim.get("uid").asText());
            }
        }
        return claims;
    }

    private void start(String name, String uid, ContainerSpec spec, String user) throws IOException {
        Container container = engine.start(spec, user);
        started.add(container);
        pods.put(name, new Pod(uid, spec, user, container));
    }
}
