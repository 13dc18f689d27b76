package io.minikafka.broker.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.metadata.BrokerConfigs;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.EntryJson;
import io.minikafka.broker.metadata.GroupConfigs;
import io.minikafka.broker.metadata.MetadataChange;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.broker.metadata.MetadataFeatures;
import io.minikafka.broker.metadata.MetadataFormat;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataJson;
import io.minikafka.broker.metadata.StandaloneImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.SecurityChange;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.broker.storage.FolderFeature;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.ResourceType;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The controller admits no broker that is older than what the cluster uses. */
final class FormatInUseTest {
    private static final int OF_26A612FE = 3;
    private static final int OF_8D47A080 = 8;
    private static final int OF_64E12DB1C = 10;
    private static final int OF_80856147C = 11;
    private static final int NEWEST = MetadataFormat.NEWEST;
    private static final MetadataCommand KEEP_FOREVER =
            new MetadataCommand.AlterBrokerConfigs(BrokerConfigs.ALL, Map.of("log.retention.ms", "-1"), Set.of());
    private static final MetadataCommand UNSET =
            new MetadataCommand.AlterBrokerConfigs(BrokerConfigs.ALL, Map.of(), Set.of("log.retention.ms"));

    private MetadataImage image;

    /** The brokers 1, 2 and so on have these formats. No format is stored, as in the metadata of an earlier release. */
    private static MetadataImage cluster(int... formats) {
        Map<Integer, BrokerImage> brokers = new HashMap<>();
        for (int id = 1; id <= formats.length; id++) {
            brokers.put(
                    id,
                    new BrokerImage(
                            id, "folder", 5, "host", 9092, "", formats[id - 1], BrokerImage.State.ACTIVE, false));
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
    void anOlderBrokerIsAdmittedUntilTheClusterUsesSomethingNewer() {
        image = cluster(NEWEST, NEWEST);
        assertThat(register(2, OF_26A612FE)).isEmpty();
        assertThat(change(KEEP_FOREVER)).isPresent();
        assertThat(register(2, OF_26A612FE)).as("after a refused command").isEmpty();

        assertThat(register(2, NEWEST)).isEmpty();
        assertThat(change(KEEP_FOREVER)).isEmpty();

        assertRefusedWithoutAMark(OF_26A612FE);
        assertThat(register(2, OF_8D47A080)).isEmpty();
    }

    @Test
    void growthIsRecordedOnceAllBrokersCanKeepIt() {
        image = cluster(NEWEST, OF_8D47A080);
        assertThat(change(new MetadataCommand.CreateTopic(new TopicImage("orders", "id", 1, 1, Map.of(), 0))))
                .isEmpty();
        assertThat(change(new MetadataCommand.CreatePartitions("orders", 2, List.of())))
                .isEmpty();
        assertThat(register(2, OF_8D47A080)).isEmpty();

        assertThat(register(2, NEWEST)).isEmpty();
        assertThat(change(new MetadataCommand.CreatePartitions("orders", 3, List.of())))
                .isEmpty();

        assertThat(image.existing("orders").hasGrown()).isTrue();
        assertThat(image.format()).isEqualTo(MetadataFormat.GROWN_TOPICS);
        assertThat(MetadataFeatures.of(image)).contains(FolderFeature.GROWN_TOPICS);
        assertRefusedWithoutAMark(OF_8D47A080);
    }

    @Test
    void streamsGroupsHaveTheirOwnMarkWhichNeedsAllBrokers() {
        image = cluster(NEWEST, OF_8D47A080);
        assertThat(change(new MetadataCommand.UseStreamsGroups())).isPresent();
        assertThat(register(2, NEWEST)).isEmpty();
        assertThat(change(new MetadataCommand.UseFormat(NEWEST))).isEmpty();
        assertThat(image.mayHaveStreamsGroups()).isFalse();

        assertThat(change(new MetadataCommand.UseStreamsGroups())).isEmpty();
        assertThat(change(KEEP_FOREVER)).isEmpty();

        assertThat(image.mayHaveStreamsGroups()).isTrue();
        assertThat(MetadataFeatures.of(StandaloneImage.toSave(image))).contains(FolderFeature.STREAMS_GROUPS);
    }

    static Stream<MetadataCommand> configsOfKafka44() {
        Stream<MetadataCommand> ofTopics = Stream.of(
                        "remote.copy.lag.ms", "remote.copy.lag.bytes", "max.decompressed.message.bytes")
                .map(name ->
                        new MetadataCommand.CreateTopic(new TopicImage("orders", "id", 1, 1, Map.of(name, "1"), 0)));
        Stream<MetadataCommand> ofGroups = Stream.of(
                        "consumer.assignor.offload.enable",
                        "streams.acceptable.recovery.lag",
                        "streams.assignor.name",
                        "streams.assignor.offload.enable",
                        "streams.num.warmup.replicas",
                        "streams.rack.aware.assignment.tags",
                        "streams.task.offset.interval.ms")
                .map(name -> new MetadataCommand.AlterGroupConfigs("counts", Map.of(name, "1"), Set.of()));
        return Stream.concat(ofTopics, ofGroups);
    }

    @ParameterizedTest
    @MethodSource("configsOfKafka44")
    void aConfigThatKafka44IntroducedWaitsForAllBrokersAndRaisesBothFormats(MetadataCommand command) {
        image = cluster(NEWEST, OF_64E12DB1C);
        assertThat(change(command)).isPresent();
        assertThat(register(2, NEWEST)).isEmpty();

        assertThat(change(command)).isEmpty();

        assertRefusedWithoutAMark(OF_64E12DB1C);
        assertThat(MetadataFeatures.of(image)).contains(FolderFeature.KAFKA_4_4_CONFIGS);
    }

    @Test
    void aFormatStaysInUseWhenItsCauseIsGone() {
        image = KEEP_FOREVER.applyTo(cluster(NEWEST));

        assertThat(change(UNSET)).isEmpty();

        assertThat(image.brokerConfigs().isEmpty()).isTrue();
        assertRefusedWithoutAMark(OF_26A612FE);
    }

    @Test
    void aFormatCanBeUsedWithoutAnotherChange() {
        image = cluster(NEWEST, OF_8D47A080);
        assertThat(change(new MetadataCommand.UseFormat(NEWEST))).isPresent();
        assertThat(register(2, NEWEST)).isEmpty();

        assertThat(change(new MetadataCommand.UseFormat(NEWEST))).isEmpty();

        assertRefusedWithoutAMark(NEWEST - 1);
    }

    @Test
    void aClusterThatCouldCreateShareGroupsWithoutATraceIsTakenToHaveThem() {
        image = cluster(OF_8D47A080, OF_8D47A080);
        assertRefusedWithoutAMark(OF_26A612FE);

        assertThat(register(1, NEWEST)).isEmpty();
        assertThat(register(2, NEWEST)).isEmpty();

        assertRefusedWithoutAMark(OF_26A612FE);
        assertThat(register(2, OF_8D47A080)).isEmpty();
    }

    @Test
    void aBrokerThatAnEarlierControllerHasWronglyAdmittedIsEnded() {
        image = KEEP_FOREVER.applyTo(cluster(OF_8D47A080, OF_26A612FE));

        Optional<BrokerException> refusal = decide(new ControllerRequest.Heartbeat(2, 5, 9, false, Set.of(), Map.of()));

        assertThat(refusal.orElseThrow().code()).isEqualTo(ErrorCode.STALE_BROKER_EPOCH);
        assertThat(refusal.orElseThrow()).hasMessageContaining("upgrade the broker");
        assertThat(register(2, OF_26A612FE)).isPresent();
    }

    @Test
    void aNodeWithOneRoleDoesNotLockOutTheBrokersThatStillWaitForTheirUpgrade() {
        image = cluster(NEWEST, OF_26A612FE);
        assertThat(decide(new ControllerRequest.RegisterBroker(
                        3, "folder", "host", 9092, "", NEWEST, false, List.of(), NodeRole.BROKER, 0)))
                .isEmpty();
        assertThat(register(2, OF_26A612FE)).isEmpty();

        assertThat(register(2, NEWEST)).isEmpty();

        assertRefusedWithoutAMark(OF_26A612FE);
    }

    @Test
    void olderReleasesCanReadTheChangeOnlyIfTheyHaveItsFormat() throws IOException {
        assertThat(json(MetadataFormat.QUEUES)).contains("{\"putFormat\":6,\"removeTopic\":\"\"}");
        assertThat(json(NEWEST)).contains("{\"putFormat\":" + NEWEST + "}");
        assertThat(EntryJson.read(object(json(MetadataFormat.QUEUES))).changes())
                .containsExactly(new MetadataChange.PutFormat(MetadataFormat.QUEUES));
    }

    @Test
    void theMetadataOfALaterReleaseIsNotRead() throws IOException {
        JsonObject entry = object(json(NEWEST + 1));
        JsonObject snapshot = object("{\"formatInUse\":" + (NEWEST + 1) + ",\"nextProducerId\":0,\"topics\":[]}");

        assertThatThrownBy(() -> EntryJson.read(entry)).hasMessageContaining("upgrade the broker");
        assertThatThrownBy(() -> MetadataJson.readImage(snapshot)).hasMessageContaining("upgrade the broker");
    }

    /** Fails if a release raises one of the two formats and forgets how they belong together. */
    static Stream<MetadataCommand> groupsOfUsers() {
        Acl acl = Acl.of(AclPermission.DENY, "Group:temps", Acl.ANY, AclOperation.READ, ResourceType.TOPIC, "pay");
        return Stream.of(
                new MetadataCommand.ChangeSecurity(new SecurityChange.PutAcls(List.of(acl))),
                new MetadataCommand.AlterGroupConfigs(
                        "mailers", Map.of(GroupConfigs.DEAD_LETTER_USER, "10.0.0.7,ann,temps"), Set.of()));
    }

    @ParameterizedTest
    @MethodSource("groupsOfUsers")
    void aGroupOfUsersWaitsForAllBrokersAndRaisesBothFormats(MetadataCommand command) {
        image = cluster(NEWEST, OF_80856147C);
        assertThat(change(command)).isPresent();
        assertThat(register(2, NEWEST)).isEmpty();

        assertThat(change(command)).isEmpty();

        assertRefusedWithoutAMark(OF_80856147C);
        assertThat(MetadataFeatures.of(image)).contains(FolderFeature.METADATA_FORMAT_12);
    }

    @Test
    void theNewestFormatsOfTheMetadataAndOfTheFolderBelongTogether() {
        int folder = Stream.of(FolderFeature.values())
                .mapToInt(FolderFeature::format)
                .max()
                .orElseThrow();

        assertThat(MetadataFormat.ofFolder(folder)).isEqualTo(NEWEST);
        assertThat(MetadataFeatures.of(cluster(NEWEST).withFormat(NEWEST)))
                .anyMatch(feature -> feature.format() == folder);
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
