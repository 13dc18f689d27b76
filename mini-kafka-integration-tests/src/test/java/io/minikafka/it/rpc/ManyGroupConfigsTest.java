package io.minikafka.it.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A group need not exist to have configs, so only a limit keeps a short request from getting a huge response. */
final class ManyGroupConfigsTest {
    @Test
    void groupsBeyondTheLimitGetAnError(@TempDir Path folder) throws IOException {
        String names =
                IntStream.rangeClosed(0, 2_000).mapToObj(i -> "'g" + i + "'").collect(Collectors.joining(","));
        try (Broker broker = TestBroker.start(folder);
                RawClient client = new RawClient(broker.address())) {
            JsonNode groups = client.call("describeConfigs", "{groups:[" + names + "]}")
                    .result()
                    .get("groups");

            assertThat(groups.get(1_999).get("configs")).isNotEmpty();
            assertThat(groups.get(2_000).path("error").toString()).contains("2001 groups", "allowed: 2000");
            assertThat(groups.get(2_000).at("/error/code").asInt()).isEqualTo(42);
        }
    }
}
