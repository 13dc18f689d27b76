package io.minikafka.broker.cluster.controller;

import static io.minikafka.broker.metadata.TestMirrors.FIRST_PRODUCER_ID;
import static io.minikafka.broker.metadata.TestMirrors.LOGIN;
import static io.minikafka.broker.metadata.TestMirrors.PASSWORD;
import static io.minikafka.broker.metadata.TestMirrors.createMirror;
import static io.minikafka.broker.metadata.TestMirrors.createTopic;
import static io.minikafka.broker.metadata.TestMirrors.mirror;
import static io.minikafka.common.mirror.MirrorState.PAUSED;
import static io.minikafka.common.mirror.MirrorState.PROMOTED;
import static io.minikafka.common.mirror.MirrorState.PROMOTING;
import static io.minikafka.common.mirror.MirrorState.RUNNING;
import static io.minikafka.common.mirror.MirrorState.SEALING;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataCommand.AlterConfigs;
import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MirrorCommand;
import io.minikafka.broker.metadata.MirrorCommand.ChangeState;
import io.minikafka.broker.metadata.MirrorHistory;
import io.minikafka.broker.metadata.MirrorImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.metadata.TopicMirror;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.common.mirror.MirrorState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each command that is taken is also repeated, which must change nothing. */
final class MirrorCommandsTest {
    private static final MetadataCommand FINISH = new MirrorCommand.Finish("move", 1, 9);
    private static final MetadataCommand CREATE_OURS =
            new MetadataCommand.CreateTopic(new TopicImage("ours", "id", 1, 1, Map.of(), 0));

    private final List<MetadataImage> history = new ArrayList<>();
    private MetadataImage image = cluster(0);

    private static MetadataImage cluster(long nextProducerId) {
        BrokerImage broker = new BrokerImage(1, "folder", 1, "host", 9092, BrokerImage.State.ACTIVE, false);
        return new MetadataImage(1, Map.of(), Map.of(1, broker), nextProducerId, SecurityImage.EMPTY);
    }

    private Decision decide(ControllerRequest request) {
        return new Controller(1000, ElectionConfig.DEFAULT).decide(image, List.of(request), 0);
    }

    private void applyOnce(MetadataCommand command) {
        Decision decision = decide(new ControllerRequest.ChangeMetadata(command, true));
        assertThat(decision.answers().get(0).refusal()).isEmpty();
        for (MetadataEntry entry : decision.entries(image.version(), 1)) {
            image = entry.applyTo(image);
            history.add(image);
        }
    }

    private void apply(MetadataCommand... commands) {
        for (MetadataCommand command : commands) {
            applyOnce(command);
            MetadataImage first = image;
            applyOnce(command);
            assertThat(List.of(image.mirrors(), image.topics(), image.groupConfigs(), image.nextProducerId()))
                    .isEqualTo(List.of(first.mirrors(), first.topics(), first.groupConfigs(), first.nextProducerId()));
        }
    }

    private String refusal(ControllerRequest request) {
        Decision decision = decide(request);
        assertThat(decision.changes()).isEmpty();
        return decision.answers().get(0).refusal().orElseThrow().getMessage();
    }

    private String refusal(MetadataCommand command) {
        return refusal(new ControllerRequest.ChangeMetadata(command, false));
    }

    private MirrorImage move() {
        return image.existingMirror("move");
    }

    private ChangeState to(MirrorState next) {
        return new ChangeState(move(), next, false, false, 5);
    }

    @Test
    void producerIdsMoveAwayBeforeTheFirstMirrorExistsAndOnlyThen() {
        apply(createMirror("move"), new MirrorCommand.Create(mirror("second", LOGIN, 1), 1L << 50));

        assertThat(history.get(0).mirrors())
                .as("the first entry has only the format")
                .isEmpty();
        assertThat(history.subList(1, history.size())).allMatch(each -> each.nextProducerId() == FIRST_PRODUCER_ID);
        assertThat(move().sharesProducerIds()).isFalse();
    }

    @Test
    void aClusterThatHasGivenOutProducerIdsMayShareThem() {
        image = cluster(1000);

        apply(createMirror("move"));

        assertThat(move().sharesProducerIds()).isTrue();
        assertThat(image.nextProducerId()).isEqualTo(FIRST_PRODUCER_ID);
    }

    @Test
    void aTopicThatIsReleasedCountsItsOwnGrowth() {
        MetadataCommand mark = new MirrorCommand.Mark("move", "ours", "id", "theirs", 6);
        MetadataCommand release = new MirrorCommand.Release("move", "ours", "id");
        apply(CREATE_OURS, createMirror("move"), mark, release);
        assertThat(image.existing("ours").hasGrown()).isFalse();

        apply(new MetadataCommand.CreatePartitions("ours", 2, List.of()), mark, release);

        assertThat(image.existing("ours").hasGrown()).isTrue();
    }

    @Test
    void namesNumberAndSizeOfMirrorsHaveLimits() {
        Map<String, String> huge = Map.of("ssl.truststore.certificates", "x".repeat(300_000));
        apply(createMirror("move"));

        assertThat(refusal(createMirror("a/b"))).startsWith("the mirror name \"a/b\" has the character '/'");
        assertThat(refusal(new MirrorCommand.Create(mirror("move", LOGIN, 2), 0)))
                .contains("already exists");
        assertThat(refusal(new MirrorCommand.Create(mirror("big", huge, 2), 0))).contains("allowed: 262144");
        assertThat(refusal(new MirrorCommand.Reconfigure("move", Optional.of(huge), OptionalLong.empty())))
                .contains("allowed: 262144");
        IntStream.range(1, 100).forEach(i -> apply(createMirror("m" + i)));
        assertThat(refusal(createMirror("more"))).contains("101 mirrors; allowed: 100");
    }

    @Test
    void aDecisionAboutAnEarlierPromotionDoesNotEndALaterOne() {
        apply(createMirror("move"));
        apply(to(PROMOTING));
        MetadataCommand late = to(SEALING);
        apply(to(RUNNING));
        apply(to(PROMOTING));

        assertThat(refusal(late)).contains("has become PROMOTING meanwhile");
        assertThat(refusal(FINISH)).contains("only after SEALING");
        assertThat(refusal(new MirrorCommand.Remove("move"))).contains("once it is PROMOTED");
    }

    @Test
    void whileItSealsThereIsNoWayBackAndNoNewPartition() {
        apply(createMirror("move"), createTopic("move", "orders", 1));
        apply(to(SEALING));
        apply(to(PROMOTING));

        assertThat(refusal(to(PAUSED))).contains("is SEALING and cannot become PAUSED");
        assertThat(refusal(createTopic("move", "late", 1))).contains("copies no more");
        assertThat(refusal(new MirrorCommand.Follow("move", "orders", "orders-id", 2, 0, Map.of())))
                .contains("copies no more");
    }

    @Test
    void aMirrorIsPromotedOnlyOnceAllItsTopicsAreOrdinaryAndThenHasNoLogin() {
        apply(
                createMirror("move"),
                createMirror("other"),
                createTopic("move", "a", 2),
                createTopic("move", "b", 2),
                createTopic("other", "c", 1));
        apply(to(SEALING));
        history.clear();

        apply(FINISH);

        assertThat(history)
                .allMatch(each -> each.existingMirror("move").state() == SEALING
                        || each.topicsOf("move").isEmpty());
        assertThat(move().state()).isEqualTo(PROMOTED);
        assertThat(move().sourceConfig()).isEmpty();
        assertThat(image.topicsOf("other")).hasSize(1);
        apply(new MirrorCommand.Remove("move"));
        assertThat(image.mirrors()).containsOnlyKeys("other");
    }

    @Test
    void aDeletedMirrorLeavesItsTopicsAndALaterOneOfItsNameAlone() {
        apply(createMirror("move"), createTopic("move", "orders", 1));
        MetadataCommand delete = new ChangeState(move(), SEALING, false, true, 5);

        apply(delete, FINISH, delete);

        assertThat(image.mirrors()).isEmpty();
        assertThat(image.existing("orders").mirror()).isEmpty();
        apply(new MirrorCommand.Create(mirror("move", LOGIN, 20), 0));
        apply(to(SEALING), FINISH);
        assertThat(move().state()).isEqualTo(SEALING);
    }

    @Test
    void anExistingTopicIsMarkedAndThenReleasedOrConfirmed() {
        MetadataCommand mark = new MirrorCommand.Mark("move", "ours", "id", "theirs", 1);
        MetadataCommand release = new MirrorCommand.Release("move", "ours", "id");
        MetadataCommand confirm = new MirrorCommand.Confirm("move", "ours", "id");
        apply(createMirror("move"), createMirror("other"), CREATE_OURS, mark);
        assertThat(image.existing("ours").isCopiedBy("move")).isFalse();
        assertThat(refusal(new MirrorCommand.Follow("move", "ours", "id", 2, 0, Map.of())))
                .contains("not known to be empty");
        assertThat(refusal(new MirrorCommand.Mark("other", "ours", "id", "", 1)))
                .contains("belongs to mirror move");
        assertThat(refusal(new MirrorCommand.Confirm("move", "ours", "old id"))).contains("created again");

        apply(release);
        assertThat(refusal(confirm)).contains("is not mirrored");
        apply(mark, confirm, mark);

        assertThat(image.existing("ours").mirror()).hasValue(new TopicMirror("move", "theirs", true, Map.of()));
        assertThat(image.existing("ours").isCopiedBy("move")).isTrue();
        assertThat(image.existing("ours").isCopiedBy("other")).isFalse();
        assertThat(refusal(release)).contains("copies topic ours already");
    }

    @Test
    void aConfigThatHasChangedSinceItWasReadIsNotOverwritten() {
        apply(CREATE_OURS);
        setIfAbsent("1").forEach(this::apply);

        assertThat(setIfAbsent("2")).map(this::refusal).allMatch(why -> why.contains("was changed by another request"));
    }

    private static List<MetadataCommand> setIfAbsent(String value) {
        Optional<Map<String, String>> none = Optional.of(Map.of());
        return List.of(
                new AlterConfigs("ours", Map.of(TopicImage.CONSUMED_BY, value), Set.of(), none),
                new MetadataCommand.AlterGroupConfigs(
                        "shop", Map.of("streams.num.standby.replicas", value), Set.of(), none));
    }

    @Test
    void theSourceDecidesPartitionsAndRetentionAndTheOperatorReplication() {
        apply(createMirror("move"), createTopic("move", "orders", 1));

        apply(
                new MirrorCommand.Follow("move", "orders", "orders-id", 3, 0, Map.of("segment.ms", "7")),
                new AlterConfigs(
                        "orders", Map.of("min.insync.replicas", "1", "segment.ms", "7"), Set.of("retention.ms")),
                new MirrorCommand.Follow(
                        "move", "orders", "orders-id", 2, 0, Map.of("retention.ms", "5", "min.insync.replicas", "3")));

        assertThat(image.existing("orders").configs())
                .isEqualTo(Map.of("retention.ms", "5", "min.insync.replicas", "1"));
        assertThat(image.existing("orders").replicas()).hasSize(3).allMatch(partition -> partition.leader() == 1);
        assertThat(refusal(new AlterConfigs("orders", Map.of(), Set.of("retention.ms"))))
                .contains("gets retention.ms from the source of mirror move");
        assertThat(refusal(new MetadataCommand.CreatePartitions("orders", 4, List.of())))
                .contains("mirror promote move");
        apply(new MetadataCommand.DeleteTopic("orders"));
        assertThat(image.topics()).isEmpty();
    }

    @Test
    void aStoppedPartitionKeepsItsFirstReasonAndReasonsAreBounded() {
        Map<Integer, String> all = IntStream.range(0, 1_001)
                .boxed()
                .collect(Collectors.toMap(Function.identity(), i -> "x".repeat(5_000)));
        apply(createMirror("move"), createTopic("move", "orders", 1_001));

        apply(
                new MirrorCommand.Stop("move", "orders", "orders-id", Map.of(0, "first")),
                new MirrorCommand.Stop("move", "orders", "orders-id", all));

        assertThat(image.existing("orders").mirror().orElseThrow().stopped())
                .containsEntry(0, "first")
                .containsEntry(1, "x".repeat(1_000))
                .containsEntry(1_000, "see the other partitions");
    }

    @Test
    void theHistoryIsBoundedAndKeepsOnlyWhatWasLeftAfterTheEnd() {
        apply(createMirror("move"), createTopic("move", "orders", 1));

        apply(
                new MirrorCommand.Remember("move", MirrorHistory.Kind.ACLS, Set.of(7L)),
                new MirrorCommand.Advance("move", "orders", "orders-id", Map.of(0, new TopicMirror.Progress(4, 1, 7))),
                new MirrorCommand.Advance("move", "orders", "orders-id", Map.of(0, new TopicMirror.Progress(3, 9, 8))));

        assertThat(image.existing("orders").mirror().orElseThrow().progressOf(0))
                .isEqualTo(new TopicMirror.Progress(4, 9, TopicMirror.Progress.SEVERAL_BROKERS));

        apply(new MirrorCommand.ChangeState(move(), MirrorState.SEALING, true, false, 5));
        apply(
                new MirrorCommand.Leave(
                        "move",
                        1,
                        IntStream.range(0, 300)
                                .mapToObj(i -> i + "x".repeat(5_000))
                                .toList()),
                new MirrorCommand.Leave("move", 0, List.of("of an earlier mirror")),
                FINISH);

        assertThat(move().history().copied()).isEmpty();
        assertThat(move().history().left())
                .hasSize(201)
                .allMatch(text -> text.length() <= 1_000)
                .last()
                .asString()
                .contains("logs");
    }

    @Test
    void whatIsLeftIsStoredWithTheStateAndNotByAStaleCommand() {
        apply(createMirror("move"));
        apply(to(MirrorState.PROMOTING));
        MetadataCommand stale = to(SEALING).leaving(List.of("of a cancelled promotion"));
        apply(to(MirrorState.RUNNING));
        assertThat(refusal(stale)).contains("has become RUNNING meanwhile");
        history.clear();

        apply(to(SEALING).leaving(List.of("three jobs")), stale);

        assertThat(history)
                .map(each -> each.existingMirror("move"))
                .filteredOn(mirror -> mirror.state() == SEALING)
                .isNotEmpty()
                .allSatisfy(mirror -> assertThat(mirror.history().left()).containsExactly("three jobs"));
    }

    @Test
    void theCommandThatEndsAMirrorHasABoundedSize() {
        apply(createMirror("move"));
        List<String> messages =
                IntStream.range(0, 10_000).mapToObj(i -> "queue " + i).toList();

        ChangeState seal = to(SEALING).leaving(messages);
        apply(seal);

        assertThat(seal.left()).hasSize(201).isEqualTo(move().history().left());
    }

    @Test
    void theLoginIsInNoTextAndInNoImageForClients() {
        MetadataCommand change =
                new MirrorCommand.Reconfigure("move", Optional.of(Map.of("key", PASSWORD)), OptionalLong.empty());

        apply(
                createMirror("move"),
                change,
                new MirrorCommand.Reconfigure("move", Optional.empty(), OptionalLong.of(7)));

        assertThat(move().sourceConfig()).containsOnlyKeys("key");
        assertThat(move().bytesPerSecond()).isEqualTo(7);
        assertThat(List.of(image, change, createMirror("move")).toString()).doesNotContain(PASSWORD);
        assertThat(image.withoutSecurity().existingMirror("move").sourceConfig())
                .isEmpty();
    }
}
