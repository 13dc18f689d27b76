package io.minikafka.broker.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.minikafka.broker.cluster.controller.ControllerRequest.BrokerGone;
import io.minikafka.broker.cluster.controller.ControllerRequest.ChangeMetadata;
import io.minikafka.broker.cluster.controller.ControllerRequest.Heartbeat;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.BrokerImage.State;
import io.minikafka.broker.metadata.EntryJson;
import io.minikafka.broker.metadata.MetadataChange;
import io.minikafka.broker.metadata.MetadataChange.LeaveIsrs;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.broker.metadata.MetadataFormat;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.common.api.NodeRole;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.Json;
import io.minikafka.testing.Seeds;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** One record takes a broker out of all ISRs. */
final class LeavingIsrsTest {
    private static final int NEWEST = MetadataFormat.NEWEST;
    private static final ControllerRequest GONE = new BrokerGone(1, 1);

    private static MetadataImage cluster(List<TopicImage> topics, int... formats) {
        Map<String, TopicImage> byName = new HashMap<>();
        topics.forEach(topic -> byName.put(topic.name(), topic));
        Map<Integer, BrokerImage> brokers = new HashMap<>();
        for (int id = 1; id <= formats.length; id++) {
            brokers.put(
                    id,
                    new BrokerImage(
                            id,
                            "folder",
                            1,
                            "host",
                            9092,
                            "",
                            formats[id - 1],
                            State.ACTIVE,
                            false,
                            List.of(),
                            NodeRole.COMBINED));
        }
        return new MetadataImage(7, byName, brokers, 0, SecurityImage.EMPTY).withFormat(NEWEST);
    }

    private static TopicImage topic(String name, int partitions, IntFunction<List<Integer>> replicas) {
        List<PartitionImage> all = IntStream.range(0, partitions)
                .mapToObj(replicas)
                .map(PartitionImage::create)
                .toList();
        return new TopicImage(name, "id-" + name, all, 1, Map.of(), 0);
    }

    /** Topics of 100 partitions on three brokers. */
    private static List<TopicImage> spread(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> topic("orders-" + i, 100, at -> List.of(1 + at % 3, 1 + (at + 1) % 3, 1 + (at + 2) % 3)))
                .toList();
    }

    private static Decision decide(MetadataImage image, List<ControllerRequest> requests) {
        return new Controller(1000, ElectionConfig.DEFAULT).decide(image, requests, 0);
    }

    private static List<MetadataEntry> entries(MetadataImage image, ControllerRequest request) {
        return decide(image, List.of(request)).entries(image.version());
    }

    private static byte[] json(MetadataEntry entry) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Json.write(bytes, out -> EntryJson.write(out, entry));
        return bytes.toByteArray();
    }

    /** As a broker does, which reads the entries from the log. */
    private static MetadataImage applied(MetadataImage image, List<MetadataEntry> entries) throws IOException {
        MetadataImage now = image;
        for (MetadataEntry entry : entries) {
            now = EntryJson.read(Json.readTrustedObject("entry", new ByteArrayInputStream(json(entry))))
                    .applyTo(now);
        }
        return now;
    }

    @Test
    void aFailureWithTenThousandPartitionsTakesOneSmallEntry() throws IOException {
        MetadataImage before = cluster(spread(100), NEWEST, NEWEST, NEWEST);

        List<MetadataEntry> entries = entries(before, GONE);

        assertThat(entries).hasSize(1);
        assertThat(json(entries.get(0))).hasSizeLessThan(12_000);
        MetadataImage after = applied(before, entries);
        assertThat(after.brokers().get(1).state()).isEqualTo(State.FENCED);
        assertThat(after.topics().values().stream().flatMap(topic -> topic.replicas().stream()))
                .allMatch(partition ->
                        partition.leader() != 1 && Set.copyOf(partition.isr()).equals(Set.of(2, 3)));
    }

    @Test
    void anEntryStaysWithinItsLimitHoweverManyLeadersChange() throws IOException {
        List<TopicImage> topics = IntStream.range(0, 2 * LeaveIsrs.MAX_LEADERS)
                .mapToObj(i -> topic("t".repeat(244) + i, 1, at -> List.of(1, 2)))
                .toList();
        MetadataImage before = cluster(topics, NEWEST, NEWEST);

        List<MetadataEntry> entries = entries(before, GONE);

        for (MetadataEntry entry : entries) {
            assertThat(json(entry).length).isLessThan(4 << 20);
        }
        assertThat(applied(before, entries).topics().values())
                .allMatch(topic -> topic.replicas().get(0).leader() == 2);
    }

    @Test
    void theRecordChangesWhatTheControllerHasDecided() {
        List<MetadataChange> seen = new ArrayList<>();
        Seeds.range(200).forEach(seed -> {
            Random random = new Random(seed);
            List<TopicImage> topics = IntStream.range(0, 3)
                    .mapToObj(i -> topic("t" + i, 8, at -> someBrokers(random)))
                    .toList();
            MetadataImage image = cluster(topics, NEWEST, NEWEST, NEWEST, NEWEST);
            for (int step = 0; step < 6; step++) {
                Draft draft = new Draft(image, 0);
                Controller controller = new Controller(1000, ElectionConfig.DEFAULT);
                for (int requests = 1 + random.nextInt(3); requests > 0; requests--) {
                    var _ = catchThrowableOfType( // a refusal changes nothing
                            BrokerException.class, () -> controller.apply(someRequest(random), draft));
                }
                draft.electLeaders();
                Decision decision = new Decision(draft.changes(), List.of(), 0);
                seen.addAll(decision.changes());

                image = applied(image, decision.entries(image.version(), 1 + random.nextInt(20)));

                MetadataImage after = image;
                draft.forEachPartition((id, decided) -> assertThat(
                                after.existing(id.topic()).replicas().get(id.partition()))
                        .isEqualTo(decided));
                assertThat(image.brokers()).isEqualTo(draft.brokers());
            }
        });
        assertThat(seen).hasAtLeastOneElementOfType(LeaveIsrs.class);
    }

    private static List<Integer> someBrokers(Random random) {
        List<Integer> brokers = new ArrayList<>(List.of(1, 2, 3, 4));
        Collections.shuffle(brokers, random);
        return brokers.subList(0, 1 + random.nextInt(4));
    }

    private static ControllerRequest someRequest(Random random) {
        int id = 1 + random.nextInt(4);
        return switch (random.nextInt(5)) {
            case 0, 1 -> new BrokerGone(id, 1);
            case 2, 3 ->
                new Heartbeat(id, 1, 7, random.nextInt(4) == 0, Set.of(), Map.of(), Set.of(), AsideReason.NONE);
            default ->
                new ChangeMetadata(
                        new MetadataCommand.CreateTopic(topic("new" + id, 2, at -> someBrokers(random))), false);
        };
    }
}
