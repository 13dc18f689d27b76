package io.minikafka.broker.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.testing.Seeds;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Writes and reads random metadata. */
final class MetadataJsonTest {
    @Test
    void anImageIsReadAsItWasWritten() {
        Seeds.range(500).forAll(inputs -> {
            MetadataImage image = inputs.draw(random -> new RandomMetadata(random.nextLong()).image());

            assertThat(MetadataJson.readImage(json(Json.text(out -> MetadataJson.write(out, image)))))
                    .isEqualTo(image);
        });
    }

    @Test
    void anEntryIsReadAsItWasWritten() {
        Seeds.range(500).forAll(inputs -> {
            MetadataEntry entry = inputs.draw(random -> new RandomMetadata(random.nextLong()).entry());

            assertThat(EntryJson.read(json(Json.text(out -> EntryJson.write(out, entry)))))
                    .isEqualTo(entry);
        });
    }

    @Test
    void aCommandForMirrorsIsReadAsItWasWritten() {
        Seeds.range(300).forAll(inputs -> {
            MetadataCommand command = inputs.draw(random -> new RandomMetadata(random.nextLong()).mirrorCommand());

            assertThat(CommandJson.read(json(Json.text(out -> CommandJson.write(out, command)))))
                    .isEqualTo(command);
        });
    }

    @Test
    void theExpectedConfigsReachTheController() {
        for (Optional<Map<String, String>> expected : List.<Optional<Map<String, String>>>of(
                Optional.empty(), Optional.of(Map.of()), Optional.of(Map.of("a", "")))) {
            for (MetadataCommand command : List.of(
                    new MetadataCommand.AlterConfigs("orders", Map.of("a", "1"), Set.of("b"), expected),
                    new MetadataCommand.AlterGroupConfigs("shop", Map.of("a", "1"), Set.of("b"), expected))) {
                assertThat(CommandJson.read(json(Json.text(out -> CommandJson.write(out, command)))))
                        .isEqualTo(command);
            }
        }
    }

    @Test
    void aSingleBrokerWritesNothingAboutClusters() {
        MetadataImage image =
                new MetadataImage(Map.of("orders", new TopicImage("orders", "id", 3, 1, Map.of(), 5)), 1000);

        assertThat(Json.text(out -> MetadataJson.write(out, image)))
                .isEqualTo("{\"format\":1,\"nextProducerId\":1000,\"topics\":[{\"name\":\"orders\",\"topicId\":\"id\","
                        + "\"partitions\":3,\"replicationFactor\":1,\"createdMs\":5,\"configs\":{}}]}");
    }

    @Test
    void unknownFieldsAreIgnored() {
        assertThat(EntryJson.read(json("{\"base\":41,\"nowMs\":5,\"changes\":[{\"removeBroker\":3,\"why\":{}}]}")))
                .isEqualTo(new MetadataEntry(41, List.of(new MetadataChange.RemoveBroker(3))));
    }

    @Test
    void anUnknownChangeIsRefused() {
        assertThatThrownBy(() -> EntryJson.read(json("{\"base\":41,\"changes\":[{\"paint\":\"red\"}]}")))
                .isInstanceOf(BrokerException.class);
    }

    private static JsonObject json(String text) {
        return Json.readObject("entry", new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }
}
