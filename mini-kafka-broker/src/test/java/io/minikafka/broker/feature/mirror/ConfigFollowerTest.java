package io.minikafka.broker.feature.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.broker.metadata.GroupConfigs;
import io.minikafka.broker.metadata.LocalMetadata;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MirrorHistory;
import io.minikafka.broker.metadata.TestMirrors;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.topic.GroupChanges;
import io.minikafka.broker.topic.TopicChanges;
import io.minikafka.broker.topic.config.TopicDefaults;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator's change is stored after the mirror has read the configs. Tasks run only in {@link #complete}, which fixes the order. */
final class ConfigFollowerTest {
    private static final String NAME = "shop";
    private static final String ACCEPTED = GroupConfigs.ACCEPTED_GROWN_TOPICS;
    private static final String STANDBYS = "streams.num.standby.replicas";
    private static final Map<String, String> NAMED_BY_USER =
            Map.of(GroupConfigs.DEAD_LETTER_TOPIC, "ours", GroupConfigs.DEAD_LETTER_USER, "127.0.0.1 User:app");

    private final BrokerConfig config = BrokerConfig.of(Map.of("broker.id", "1"));
    private final EmbeddedChannel tasks = new EmbeddedChannel();
    private LocalMetadata metadata;

    @BeforeEach
    void create(@TempDir Path folder) {
        metadata = new LocalMetadata(FileSystem.local(), folder.resolve("topics.json"), tasks.eventLoop());
        complete(metadata.submit(TestMirrors.createMirror("move")));
    }

    @Test
    void aWithdrawnAcceptanceIsNotOverwritten() {
        syncGroup(Map.of(ACCEPTED, "orders:6", STANDBYS, "1"));
        Map<String, String> theirs = Map.of(ACCEPTED, "orders:6,users:4", STANDBYS, "2");

        CompletableFuture<?> change = setForGroup(ACCEPTED, "");
        SyncProblems problems = syncGroup(theirs);
        complete(change);

        assertThat(ofGroup(NAME)).isEqualTo(Map.of(ACCEPTED, "", STANDBYS, "1"));
        assertThat(problems.delays)
                .containsExactly("a config of group shop is not copied: " + ACCEPTED
                        + " was changed by another request at the same time");
        assertThat(syncGroup(theirs).obstacleTexts()).anyMatch(text -> text.contains("orders:6,users:4 at the source"));
    }

    @Test
    void aChangedConfigIsNotUnset() {
        syncGroup(Map.of(STANDBYS, "1"));

        CompletableFuture<?> change = setForGroup(STANDBYS, "2");
        syncGroup(Map.of());
        complete(change);
        syncGroup(Map.of());

        assertThat(ofGroup(NAME)).isEqualTo(Map.of(STANDBYS, "2"));
    }

    @Test
    void aChangeOfAnotherConfigIsNotTakenForTheMirrorsOwn() {
        syncGroup(Map.of(ACCEPTED, "orders:6"));
        Map<String, String> theirs = Map.of(ACCEPTED, "orders:6", STANDBYS, "1");

        CompletableFuture<?> change = setForGroup(ACCEPTED, "");
        syncGroup(theirs);
        complete(change);

        assertThat(syncGroup(theirs).obstacleTexts()).singleElement().asString().contains("orders:6 at the source");
        assertThat(ofGroup(NAME)).isEqualTo(Map.of(ACCEPTED, "", STANDBYS, "1"));
    }

    @Test
    void aQueueThatKeepsTheRecordsOfATopicIsNotReplaced() {
        complete(metadata.submit(TestMirrors.createTopic("move", NAME, 1)));
        Map<String, String> ours = Map.of(TopicImage.CONSUMED_BY, "audit");
        Map<String, String> theirs = Map.of(TopicImage.CONSUMED_BY, "mailers");

        CompletableFuture<?> change = metadata.submit(new MetadataCommand.AlterConfigs(NAME, ours, Set.of()));
        syncTopic(theirs);
        complete(change);

        assertThat(ofTopic(NAME)).isEqualTo(ours);
        assertThat(syncTopic(theirs).obstacleTexts())
                .singleElement()
                .asString()
                .contains("audit here and mailers at the source");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ours", "theirs"})
    void aDeadLetterTopicThatAUserHasNamedRemainsWithThatUser(String atSource) {
        String copyRecord = "errors.deadletterqueue.copy.record.enable";
        Map<String, String> theirs = Map.of(GroupConfigs.DEAD_LETTER_TOPIC, atSource, copyRecord, "true");

        CompletableFuture<?> change = nameDeadLetterTopic();
        syncGroup(theirs);
        complete(change);
        syncGroup(theirs);

        assertThat(ofGroup(NAME)).containsAllEntriesOf(NAMED_BY_USER).containsEntry(copyRecord, "true");
    }

    @Test
    void theUserGoesWhenAnAdministratorNamesTheDeadLetterTopicAtTheSource() {
        complete(nameDeadLetterTopic());
        syncGroup(ofGroup(NAME));
        Map<String, String> theirs = Map.of(GroupConfigs.DEAD_LETTER_TOPIC, "theirs");

        syncGroup(theirs);

        assertThat(ofGroup(NAME)).isEqualTo(theirs);
    }

    @Test
    void theSameTopicAtTheSourceDoesNotRemoveAUserWhoHasNamedItHere() {
        complete(nameDeadLetterTopic());
        syncGroup(Map.of(GroupConfigs.DEAD_LETTER_TOPIC, "ours"));

        syncGroup(Map.of(GroupConfigs.DEAD_LETTER_TOPIC, "ours "));

        assertThat(ofGroup(NAME)).isEqualTo(NAMED_BY_USER);
    }

    @Test
    void theUserStaysIfTheNextDeadLetterTopicIsRefused() {
        complete(nameDeadLetterTopic());
        syncGroup(NAMED_BY_USER);

        syncGroup(Map.of(GroupConfigs.DEAD_LETTER_TOPIC, "missing", STANDBYS, "1"));

        assertThat(ofGroup(NAME)).containsAllEntriesOf(NAMED_BY_USER).containsEntry(STANDBYS, "1");
    }

    @Test
    void aDeadLetterTopicIsNeverCopiedWithoutItsUser() {
        createDeadLetterTopics();
        Map<String, String> theirs = new HashMap<>(NAMED_BY_USER);
        theirs.put(STANDBYS, "invalid");

        syncGroup(Map.of(GroupConfigs.DEAD_LETTER_TOPIC, "ours", GroupConfigs.DEAD_LETTER_USER, "invalid"));
        assertThat(ofGroup(NAME)).isEmpty();

        syncGroup(theirs);
        assertThat(ofGroup(NAME)).isEqualTo(NAMED_BY_USER);
    }

    @Test
    void aUserWhoNamesAnotherTopicDuringTheSyncIsNotRemoved() {
        complete(nameDeadLetterTopic());
        syncGroup(NAMED_BY_USER);

        CompletableFuture<?> change = setForGroup(GroupConfigs.DEAD_LETTER_TOPIC, "theirs");
        syncGroup(Map.of(GroupConfigs.DEAD_LETTER_TOPIC, "ours"));
        complete(change);

        assertThat(ofGroup(NAME))
                .containsEntry(GroupConfigs.DEAD_LETTER_TOPIC, "theirs")
                .containsKey(GroupConfigs.DEAD_LETTER_USER);
    }

    @Test
    void anotherTopicGetsNeitherTheUserNorTheRestriction() {
        Map<String, String> restricted = new HashMap<>(NAMED_BY_USER);
        restricted.put(GroupConfigs.COPY_RECORD, "false");
        createDeadLetterTopics();
        complete(setForGroup(GroupConfigs.DEAD_LETTER_TOPIC, "theirs"));

        assertThat(syncGroup(restricted).obstacleTexts())
                .hasSize(2)
                .anyMatch(text -> text.contains("=false only at the source"));

        assertThat(ofGroup(NAME)).isEqualTo(Map.of(GroupConfigs.DEAD_LETTER_TOPIC, "theirs"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAddedDeadLetterTopicGetsWholeRecordsOnlyIfBothSidesWantThem(boolean here) {
        createDeadLetterTopics();
        complete(setForGroup(GroupConfigs.COPY_RECORD, Boolean.toString(here)));

        SyncProblems problems = syncGroup(
                Map.of(GroupConfigs.DEAD_LETTER_TOPIC, "theirs", GroupConfigs.COPY_RECORD, Boolean.toString(!here)));

        assertThat(ofGroup(NAME))
                .isEqualTo(Map.of(GroupConfigs.DEAD_LETTER_TOPIC, "theirs", GroupConfigs.COPY_RECORD, "false"));
        assertThat(problems.obstacleTexts()).hasSize(here ? 0 : 1);
    }

    @Test
    void aSourcesDefaultAgainstWholeRecordsIsCopiedWithItsDeadLetterTopic() {
        Map<String, Source.Config> values = new HashMap<>();
        values.put(GroupConfigs.COPY_RECORD, new Source.Config("false", Source.Origin.DEFAULT));
        assertThat(GroupConfigCopy.wanted(new Source.Configs(values, Optional.empty()), Map.of()))
                .isEmpty();

        values.put(GroupConfigs.DEAD_LETTER_TOPIC, new Source.Config("", Source.Origin.OWN));
        assertThat(GroupConfigCopy.wanted(new Source.Configs(values, Optional.empty()), Map.of()))
                .containsOnlyKeys(GroupConfigs.DEAD_LETTER_TOPIC);
        values.put(GroupConfigs.DEAD_LETTER_TOPIC, new Source.Config("theirs", Source.Origin.OWN));

        assertThat(GroupConfigCopy.wanted(new Source.Configs(values, Optional.empty()), Map.of()))
                .containsEntry(GroupConfigs.COPY_RECORD, "false");
        values.put(GroupConfigs.COPY_RECORD, new Source.Config("true", Source.Origin.DEFAULT));
        assertThat(GroupConfigCopy.wanted(new Source.Configs(values, Optional.empty()), Map.of()))
                .containsOnlyKeys(GroupConfigs.DEAD_LETTER_TOPIC);
    }

    @Test
    void anEmptyDeadLetterTopicOverridesNothing() {
        complete(setForGroup(GroupConfigs.COPY_RECORD, "true"));

        syncGroup(Map.of(GroupConfigs.DEAD_LETTER_TOPIC, "", GroupConfigs.COPY_RECORD, "false"));

        assertThat(ofGroup(NAME)).containsEntry(GroupConfigs.COPY_RECORD, "true");
    }

    @Test
    void differentUsersAreAnObstacle() {
        complete(nameDeadLetterTopic());

        SyncProblems problems = syncGroup(
                Map.of(GroupConfigs.DEAD_LETTER_TOPIC, "ours", GroupConfigs.DEAD_LETTER_USER, "127.0.0.1 User:other"));

        assertThat(problems.obstacleTexts())
                .singleElement()
                .asString()
                .contains("User:app here", "User:other at the source");
        assertThat(ofGroup(NAME)).isEqualTo(NAMED_BY_USER);
    }

    private void createDeadLetterTopics() {
        for (String topic : List.of("ours", "theirs")) {
            complete(metadata.submit(new MetadataCommand.CreateTopic(
                    new TopicImage(topic, topic, 1, 1, Map.of(TopicImage.TAKES_DEAD_LETTERS, "true"), 0))));
        }
    }

    private CompletableFuture<?> nameDeadLetterTopic() {
        createDeadLetterTopics();
        return metadata.submit(new MetadataCommand.AlterGroupConfigs(NAME, NAMED_BY_USER, Set.of()));
    }

    private CompletableFuture<?> setForGroup(String name, String value) {
        return metadata.submit(new MetadataCommand.AlterGroupConfigs(NAME, Map.of(name, value), Set.of()));
    }

    private Map<String, String> ofGroup(String id) {
        return metadata.image().groupConfigs().stored(id);
    }

    private Map<String, String> ofTopic(String name) {
        return metadata.image().existing(name).configs();
    }

    private SyncProblems syncGroup(Map<String, String> theirs) {
        GroupChanges changes =
                new GroupChanges(metadata, config.settings(), queue -> CompletableFuture.completedFuture(Set.of()));
        return sync("group", MirrorHistory.Kind.GROUP_CONFIGS, this::ofGroup, changes::alterIfUnchanged, theirs);
    }

    private SyncProblems syncTopic(Map<String, String> theirs) {
        TopicDefaults defaults = new TopicDefaults(1, config.topicDefaults(), config.tiering());
        TopicChanges changes = new TopicChanges(metadata, null, defaults, config.internalConfigs(), null);
        return sync("topic", MirrorHistory.Kind.QUEUE_TOPICS, this::ofTopic, changes::alterIfUnchanged, theirs);
    }

    private SyncProblems sync(
            String noun,
            MirrorHistory.Kind kind,
            Function<String, Map<String, String>> here,
            ConfigFollower.Alteration alteration,
            Map<String, String> theirs) {
        TargetCluster cluster = new TargetCluster(1, metadata, null, null, null, tasks.eventLoop());
        Fingerprints fingerprints = new Fingerprints(cluster, metadata.image().existingMirror("move"), kind);
        SyncProblems problems = new SyncProblems();
        ConfigFollower follower = new ConfigFollower(noun, List.of(NAME), here, alteration, fingerprints, problems);
        complete(follower.follow(NAME, here.apply(NAME), theirs).thenCompose(done -> follower.finish()));
        return problems;
    }

    private void complete(CompletableFuture<?> future) {
        tasks.runPendingTasks();
        assertThat(future).isCompleted();
    }
}
