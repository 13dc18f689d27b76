package io.minikafka.broker.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Random metadata; jqwik prints the seed of what fails. */
final class MetadataJsonTest {
    @Property(tries = 500)
    void anImageIsReadAsItWasWritten(@ForAll long seed) {
        MetadataImage image = new RandomMetadata(seed).image();

        assertThat(MetadataJson.readImage(json(Json.text(out -> MetadataJson.write(out, image)))))
                .isEqualTo(image);
    }

    @Property(tries = 500)
    void anEntryIsReadAsItWasWritten(@ForAll long seed) {
        MetadataEntry entry = new RandomMetadata(seed).entry();

        assertThat(EntryJson.read(json(Json.text(out -> EntryJson.write(out, entry)))))
                .isEqualTo(entry);
    }

    @Property(tries = 300)
    void aCommandForMirrorsIsReadAsItWasWritten(@ForAll long seed) {
        MetadataCommand command = new RandomMetadata(seed).mirrorCommand();

        assertThat(CommandJson.read(json(Json.text(out -> CommandJson.write(out, command)))))
                .isEqualTo(command);
    }

    @Example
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

    @Example
    void aSingleBrokerWritesNothingAboutClusters() {
        MetadataImage image =
                new MetadataImage(Map.of("orders", new TopicImage("orders", "id", 3, 1, Map.of(), 5)), 1000);

        assertThat(Json.text(out -> MetadataJson.write(out, image)))
                .isEqualTo("{\"format\":1,\"nextProducerId\":1000,\"topics\":[{\"name\":\"orders\",\"topicId\":\"id\","
                        + "\"partitions\":3,\"replicationFactor\":1,\"createdMs\":5,\"configs\":{}}]}");
    }

    @Example
    void unknownFieldsAreIgnored() {
        assertThat(EntryJson.read(json("{\"base\":41,\"nowMs\":5,\"changes\":[{\"removeBroker\":3,\"why\":{}}]}")))
                .isEqualTo(new MetadataEntry(41, List.of(new MetadataChange.RemoveBroker(3))));
    }

    @Example
    void anUnknownChangeIsRefused() {
        assertThatThrownBy(() -> EntryJson.read(json("{\"base\":41,\"changes\":[{\"paint\":\"red\"}]}")))
                .isInstanceOf(BrokerException.class);
    }

    private static JsonObject json(String text) {
        return Json.readObject("entry", new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }
}
