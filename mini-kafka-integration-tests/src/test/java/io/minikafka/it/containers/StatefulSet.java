package io.minikafka.it.containers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.Yaml;

/** The pods of {@code config/kubernetes.yaml}, as Kubernetes would make them. */
record StatefulSet(JsonNode set, JsonNode headlessService) {
    static StatefulSet read() throws IOException {
        List<JsonNode> objects = new ArrayList<>();
        new Yaml()
                .loadAll(Files.readString(Path.of("..", "config", "kubernetes.yaml")))
                .forEach(object -> objects.add(RawClient.JSON.valueToTree(object)));
        JsonNode set = PodSpec.find(objects, "/kind", "StatefulSet");
        return new StatefulSet(
                set,
                PodSpec.find(
                        objects, "/metadata/name", set.at("/spec/serviceName").asText()));
    }

    int replicas() {
        return set.at("/spec/replicas").asInt();
    }

    private PodSpec template() {
        return new PodSpec(set.at("/spec/template/spec"));
    }

    ContainerSpec pod(int index) {
        assertThat(template()
                        .container()
                        .at("/securityContext/readOnlyRootFilesystem")
                        .asBoolean())
                .isTrue();
        String name = set.at("/metadata/name").asText() + "-" + index;
        Map<String, String> environment = new HashMap<>(Map.of( // manifests that enable service links get these
                "KAFKA_SERVICE_HOST", "10.0.0.250",
                "KAFKA_SERVICE_PORT", "9092",
                "KAFKA_PORT", "tcp://10.0.0.250:9092",
                "KAFKA_PORT_9092_TCP_PORT", "9092"));
        environment.putAll(template().environment(name, Map.of()));
        Map<String, String> mounts = new HashMap<>();
        template()
                .container()
                .get("volumeMounts")
                .forEach(mount -> mounts.put(
                        mount.get("mountPath").asText(), mount.get("name").asText() + "-" + name));
        String host = name + "." + headlessService.at("/metadata/name").asText() + "." + PodSpec.NAMESPACE + ".svc";
        return new ContainerSpec(host, environment, mounts, List.of());
    }

    int port(String name) {
        return template().port(name);
    }

    /** The command that does what the kubelet does. */
    List<String> probe(String kind, Container pod) {
        return template().probe(kind, pod);
    }
}
