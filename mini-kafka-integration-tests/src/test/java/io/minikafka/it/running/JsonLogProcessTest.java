package io.minikafka.it.running;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** With {@code log.format=json}, each line that the process prints is JSON. */
@Timeout(180)
@Tag("process")
@Tag("black-box")
final class JsonLogProcessTest {
    @TempDir
    private Path folder;

    private static List<String> messages(String printed) throws IOException {
        List<String> messages = new ArrayList<>();
        for (String line : printed.lines().toList()) {
            JsonNode entry = RawClient.JSON.readTree(line);
            messages.add(
                    entry.get("level").asText() + " " + entry.get("message").asText());
        }
        return messages;
    }

    @Test
    void theLogAndTheReadyLine() throws IOException {
        try (BrokerProcess broker = BrokerProcess.start(folder.resolve("data"), "--set", "log.format=json")) {
            broker.terminate();

            assertThat(messages(broker.out())).singleElement().asString().startsWith("INFO mini-kafka ready: broker 1");
            assertThat(messages(broker.err())).containsOnlyOnce("INFO Stopping broker 1");
        }
    }

    @Test
    void theReasonWhyItCannotStart() throws IOException {
        try (BrokerProcess broker =
                BrokerProcess.launch(folder, "--broker-id", "1", "--set", "log.format=json", "--set", "port=none")) {
            assertThat(broker.awaitEnd()).isEqualTo(2);
            assertThat(messages(broker.err())).anyMatch(message -> message.matches("ERROR .*port is \"none\".*"));
        }
    }
}
