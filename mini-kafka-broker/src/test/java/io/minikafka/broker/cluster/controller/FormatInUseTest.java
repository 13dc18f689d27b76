package io.minikafka.broker.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.EntryJson;
import io.minikafka.broker.metadata.MetadataChange;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.broker.metadata.MetadataFormat;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataJson;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.broker.storage.PreviousRelease;
import io.minikafka.common.api.NodeRole;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The controller admits no broker that is older than what the cluster uses. */
final class FormatInUseTest {
    private static final int PREVIOUS = PreviousRelease.METADATA_FORMAT;
    private static final int NEWEST = MetadataFormat.NEWEST;

    private MetadataImage image;

    /** The brokers 1, 2 and so on have these formats. No format is stored, as in the metadata of an earlier release. */
    private static MetadataImage cluster(int... formats) {
        Map<Integer, BrokerImage> brokers = new HashMap<>();
        for (int id = 1; id <= formats.length; id++) {
            brokers.put(
                    id,
                    new BrokerImage(
                            id,
                            "folder",
                            5,
                            "host",
                            9092,
                            "",
                            formats[id - 1],
                            BrokerImage.State.ACTIVE,
                            false,
                            List.of(),
                            NodeRole.COMBINED));
        }
        return new MetadataImage(9, Map.of(), brokers, 0, SecurityImage.EMPTY);
    }

    private Optional<BrokerException> decide(ControllerRequest request) {
        Decision decision = new Controller(1000, ElectionConfig.DEFAULT).decide(image, List.of(request), 0);
        for (MetadataEntry entry : decision.entries(image.version())) {
            image = entry.applyTo(image);
        }
        return decision.answers().get(0).refusal();
    }

    private Optional<BrokerException> change(MetadataCommand command) {
        return decide(new ControllerRequest.ChangeMetadata(command, false));
    }

    private Optional<BrokerException> register(int id, int format) {
        return decide(TestRegistrations.of(id, "folder", "host", 9092, "", format, false));
    }

    private void assertRefusedWithoutAMark(int format) {
        MetadataImage before = image;

        BrokerException refusal = register(7, format).orElseThrow();

        assertThat(refusal.code()).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        assertThat(refusal).hasMessageContainingAll("broker 7", "up to " + format, "upgrade the broker");
        assertThat(image).isSameAs(before);
    }

    @Test
    void aFormatIsUsedOnlyWhenAllBrokersKnowIt() {
        image = cluster(PREVIOUS + 1, PREVIOUS);
        assertThat(change(new MetadataCommand.UseFormat(PREVIOUS + 1))).isPresent();
        assertThat(register(2, PREVIOUS)).isEmpty();
        assertThat(register(2, PREVIOUS + 1)).isEmpty();

        assertThat(change(new MetadataCommand.UseFormat(PREVIOUS + 1))).isEmpty();

        assertRefusedWithoutAMark(PREVIOUS);
    }

    @Test
    void afterAFullStopOlderBrokersAreExcludedAlthoughTheyAreStillRegistered() {
        image = cluster(PREVIOUS - 1, PREVIOUS - 1);
        assertRefusedWithoutAMark(PREVIOUS - 1);

        assertThat(change(new MetadataCommand.UseFormat(PREVIOUS))).isEmpty();

        assertThat(image.format()).isEqualTo(PREVIOUS);
        BrokerException refusal = decide(
                        new ControllerRequest.Heartbeat(2, 5, 9, false, Set.of(), Map.of(), Set.of(), AsideReason.NONE))
                .orElseThrow();
        assertThat(refusal.code()).isEqualTo(ErrorCode.STALE_BROKER_EPOCH);
        assertThat(refusal).hasMessageContaining(PreviousRelease.HOW_TO_UPGRADE);
    }

    @Test
    void theMetadataOfALaterReleaseIsNotRead() throws IOException {
        JsonObject entry = object(json(NEWEST + 1));
        JsonObject snapshot = object("{\"formatInUse\":" + (NEWEST + 1) + ",\"nextProducerId\":0,\"topics\":[]}");

        assertThatThrownBy(() -> EntryJson.read(entry)).hasMessageContaining("upgrade the broker");
        assertThatThrownBy(() -> MetadataJson.readImage(snapshot)).hasMessageContaining("upgrade the broker");
    }

    private static String json(int format) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Json.write(
                bytes,
                out -> EntryJson.write(out, new MetadataEntry(1, List.of(new MetadataChange.PutFormat(format)))));
        return bytes.toString(StandardCharsets.UTF_8);
    }

    private static JsonObject object(String json) {
        return Json.readTrustedObject("metadata", new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8)));
    }
}
