package io.minikafka.it.containers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The {@code spec} of a pod with one container, read as a kubelet reads it. */
record PodSpec(JsonNode spec) {
    static final String NAMESPACE = "shop";
    private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([^)]*)\\)");

    JsonNode container() {
        return spec.at("/containers/0");
    }

    /** @param secrets the content of each Secret, by its name */
    Map<String, String> environment(String pod, Map<String, Map<String, byte[]>> secrets) {
        Map<String, String> fields = Map.of(
                "metadata.name", pod,
                "metadata.namespace", NAMESPACE,
                "metadata.labels['apps.kubernetes.io/pod-index']", pod.substring(pod.lastIndexOf('-') + 1));
        Map<String, String> environment = new HashMap<>();
        for (JsonNode source : container().path("envFrom")) {
            secrets.get(source.at("/secretRef/name").asText())
                    .forEach((key, value) -> environment.put(key, new String(value, UTF_8)));
        }
        for (JsonNode variable : container().get("env")) {
            String name = variable.get("name").asText();
            JsonNode secret = variable.at("/valueFrom/secretKeyRef");
            if (variable.has("value")) {
                environment.put(name, expand(variable.get("value").asText(), environment));
            } else if (secret.isObject()) {
                byte[] value = secrets.get(secret.get("name").asText())
                        .get(secret.get("key").asText());
                environment.put(name, new String(value, UTF_8));
            } else {
                environment.put(
                        name,
                        fields.get(variable.at("/valueFrom/fieldRef/fieldPath").asText()));
            }
        }
        return environment;
    }

    /** The image's entry point runs a command that it gets as its arguments. */
    List<String> arguments(Map<String, String> environment) {
        return Stream.concat(
                        container().path("command").valueStream(),
                        container().path("args").valueStream())
                .map(word -> expand(word.asText(), environment))
                .toList();
    }

    private static String expand(String text, Map<String, String> environment) {
        return REFERENCE
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) == null ? "$" : environment.getOrDefault(found.group(1), found.group())));
    }

    int port(String name) {
        return find(container().get("ports"), "/name", name)
                .get("containerPort")
                .asInt();
    }

    /** The command that does what the kubelet does. */
    List<String> probe(String kind, Container pod) {
        JsonNode get = container().at("/" + kind + "/httpGet");
        String url = get.get("scheme").asText() + "://" + pod.address() + ":"
                + port(get.get("port").asText()) + get.get("path").asText();
        return List.of("curl", "--fail-with-body", "-sSk", "-m", "30", "--noproxy", "*", url);
    }

    static JsonNode find(Iterable<JsonNode> nodes, String pointer, String value) {
        for (JsonNode node : nodes) {
            if (node.at(pointer).asText().equals(value)) {
                return node;
            }
        }
        throw new AssertionError("nothing has " + value + " at " + pointer);
    }
}
