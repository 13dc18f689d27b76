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

/** A service of a compose file in {@code config}, with the one port that it publishes. */
record ComposeService(ContainerSpec spec, List<String> healthCheck, int hostPort, int port) {
    static List<ComposeService> read(String name, BuiltImage image) throws IOException {
        Object yaml = new Yaml().load(Files.readString(Path.of("..", "config", name)));
        JsonNode file = RawClient.JSON.valueToTree(yaml);
        List<ComposeService> services = new ArrayList<>();
        file.get("services").properties().forEach(each -> services.add(of(each.getKey(), each.getValue(), image)));
        return services;
    }

    private static ComposeService of(String name, JsonNode service, BuiltImage image) {
        assertThat(service.get("read_only").asBoolean()).isTrue();
        assertThat(service.path("restart").asText()).isEqualTo("unless-stopped");
        Map<String, String> environment = new HashMap<>();
        service.get("environment")
                .properties()
                .forEach(each -> environment.put(each.getKey(), each.getValue().asText()));
        Map<String, String> mounts = anonymousVolumes(name, image);
        for (JsonNode volume : service.get("volumes")) {
            String[] parts = volume.asText().split(":", 2);
            mounts.put(parts[1], parts[0]);
        }
        List<String> test = service.at("/healthcheck/test")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
        String[] ports = service.at("/ports/0").asText().split(":", 3);
        assertThat(ports[0])
                .as("a broker without logins is published on loopback only")
                .isEqualTo("127.0.0.1");
        return new ComposeService(
                new ContainerSpec(name, environment, mounts, List.of()),
                test.isEmpty() ? image.healthCheck() : test.subList(1, test.size()),
                Integer.parseInt(ports[1]),
                Integer.parseInt(ports[2]));
    }

    /** Docker gives a container a volume of its own for each one that the image declares. */
    static Map<String, String> anonymousVolumes(String container, BuiltImage image) {
        Map<String, String> mounts = new HashMap<>();
        image.volumes().forEach(path -> mounts.put(path, container + path.replace('/', '-')));
        return mounts;
    }
}
