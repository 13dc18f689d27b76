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
import java.util.regex.Pattern;
import org.yaml.snakeyaml.Yaml;

/** The pods of {@code config/kubernetes.yaml}, as Kubernetes would make them. */
record StatefulSet(JsonNode set, JsonNode headlessService) {
    private static final String NAMESPACE = "shop";
    private static final Pattern REFERENCE = Pattern.compile("\\$\\((\\w+)\\)");

    static StatefulSet read() throws IOException {
        List<JsonNode> objects = new ArrayList<>();
        new Yaml()
                .loadAll(Files.readString(Path.of("..", "config", "kubernetes.yaml")))
                .forEach(object -> objects.add(RawClient.JSON.valueToTree(object)));
        JsonNode set = find(objects, "/kind", "StatefulSet");
        return new StatefulSet(
                set, find(objects, "/metadata/name", set.at("/spec/serviceName").asText()));
    }

    private static JsonNode find(Iterable<JsonNode> nodes, String pointer, String value) {
        for (JsonNode node : nodes) {
            if (node.at(pointer).asText().equals(value)) {
                return node;
            }
        }
        throw new AssertionError("nothing has " + value + " at " + pointer);
    }

    int replicas() {
        return set.at("/spec/replicas").asInt();
    }

    private JsonNode container() {
        return set.at("/spec/template/spec/containers/0");
    }

    ContainerSpec pod(int index) {
        assertThat(container().at("/securityContext/readOnlyRootFilesystem").asBoolean())
                .isTrue();
        String name = set.at("/metadata/name").asText() + "-" + index;
        Map<String, String> fields = Map.of(
                "metadata.name", name,
                "metadata.namespace", NAMESPACE,
                "metadata.labels['apps.kubernetes.io/pod-index']", Integer.toString(index));
        Map<String, String> environment = new HashMap<>(Map.of( // those of the service kafka
                "KAFKA_SERVICE_HOST", "10.0.0.250",
                "KAFKA_SERVICE_PORT", "9092",
                "KAFKA_PORT", "tcp://10.0.0.250:9092",
                "KAFKA_PORT_9092_TCP_PORT", "9092"));
        for (JsonNode variable : container().get("env")) {
            environment.put(
                    variable.get("name").asText(),
                    variable.has("value")
                            ? REFERENCE
                                    .matcher(variable.get("value").asText())
                                    .replaceAll(found -> environment.get(found.group(1)))
                            : fields.get(
                                    variable.at("/valueFrom/fieldRef/fieldPath").asText()));
        }
        Map<String, String> mounts = new HashMap<>();
        container()
                .get("volumeMounts")
                .forEach(mount -> mounts.put(
                        mount.get("mountPath").asText(), mount.get("name").asText() + "-" + name));
        String host = name + "." + headlessService.at("/metadata/name").asText() + "." + NAMESPACE + ".svc";
        return new ContainerSpec(host, environment, mounts, List.of());
    }

    int port(String name) {
        return find(container().get("ports"), "/name", name)
                .get("containerPort")
                .asInt();
    }

    /** The command that does what the kubelet does. */
    List<String> probe(String kind, Container pod) {
        JsonNode get = container().at("/" + kind + "/httpGet");
        String url = "http://" + pod.address() + ":" + port(get.get("port").asText())
                + get.get("path").asText();
        return List.of("curl", "--fail-with-body", "-sSLk", "--noproxy", "*", url);
    }
}
