package io.minikafka.it.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.cli.terminal.Terminals;
import io.minikafka.it.cli.CliTestBase;
import io.minikafka.it.cli.Ran;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Where dead letters go, how long they stay, and who reads them. In a command, {@code $} stands for a name that is new in each test. */
@Timeout(300)
abstract class DeadLetterScenarios {
    private static final String PASSWORD = "correct horse battery";
    static final Map<String, String> SETTINGS = Map.of(
            "offsets.topic.num.partitions", "1",
            "authentication", "required",
            "authorization", "acl",
            "admin.password", PASSWORD);

    private static int tests;

    @TempDir
    private Path folder;

    private final String name = "t" + tests++ + "x";

    /** The ways in which a group {@code $} gets its dead-letter topic without anybody naming it. */
    enum Creation {
        PLAIN_GROUP,
        QUEUES_CREATE,
        APPLY
    }

    abstract String address();

    /** Waits until all brokers know each change. */
    abstract void awaitMetadata();

    @BeforeEach
    final void addAUser() {
        admin(PASSWORD, "users add $ --password-stdin");
    }

    @ParameterizedTest
    @EnumSource
    void theTopicTakesOverTheRetentionThatItsSourceSets(Creation creation) {
        admin("", "topics create $ -c retention.ms=36000000");
        create(creation);

        reject("$");

        awaitLetter("admin", "dlq.$");
        assertThat(admin("", "configs show dlq.$")).containsPattern("retention.ms +36000000");
    }

    @ParameterizedTest
    @EnumSource
    void aTopicThatAnEarlyReaderHasCreatedIsAdoptedAndKeepsItsDeadLetters(Creation creation) {
        admin("", "topics create $");
        admin("", "topics create dlq.$");
        create(creation);

        reject("$");

        awaitLetter("admin", "dlq.$");
        assertThat(admin("", "configs show dlq.$")).containsPattern("retention.ms +-1");
    }

    @ParameterizedTest
    @EnumSource
    void recordsOfAnotherKindDoNotGetTheRetentionOfTheSource(Creation creation) {
        admin("", "topics create $ -c retention.ms=36000000");
        admin("other", "produce dlq.$ --create");
        create(creation);

        reject("$");

        awaitLetter("admin", creation == Creation.PLAIN_GROUP ? "dlq.$-2" : "dlq.$");
        assertThat(admin("", "configs show dlq.$")).doesNotContain("36000000");
    }

    @ParameterizedTest
    @EnumSource
    void deadJobsWaitWhileAWildcardOpensTheTopicToSomebodyWhoIsDeniedTheSource(Creation creation) {
        admin("", "topics create $");
        admin("", "acls add $ read dlq.$*");
        admin("", "acls add $ read $*");
        admin("", "acls add $ read $* --deny --yes");
        create(creation);

        reject("$");

        awaitRefusal();
        assertThat(admin("", "consume dlq.$")).isEmpty();
        admin("", "acls add $ read dlq.$* --deny --yes");
        awaitLetter("admin", "dlq.$");
    }

    @ParameterizedTest
    @EnumSource
    void aLaterAclDoesNotOpenDeadLettersEvenIfTheirSourceIsDeleted(Creation creation) {
        admin("", "topics create $");
        create(creation);
        reject("$");
        awaitLetter("admin", "dlq.$");

        admin("", "acls add $ read dlq.$");

        assertHidden("dlq.$", "$");
        admin("", "topics delete $ --yes");
        assertHidden("dlq.$", "$");
        admin("", "acls add $ read $");
        awaitLetter("$", "dlq.$");
    }

    @Test
    void theNameProtectsDeadLettersWhoseSourceIsNotStored() {
        admin("", "topics create $");
        admin("salary", "produce dlq.$ --create");
        admin("", "acls add $ read dlq.$");
        awaitLetter("$", "dlq.$");

        admin("", "configs set dlq.$ errors.deadletterqueue.group.enable=true");

        assertHidden("dlq.$", "$");
        admin("", "topics delete $ --yes");
        assertHidden("dlq.$", "$");
    }

    @Test
    void theDeletionOfTheFirstTopicOfAQueueSharesNothingOfItsSecond() {
        admin("", "queues create $ $");
        admin("", "queues create $ $.second");
        admin("", "topics delete $ --yes");
        reject("$.second");
        awaitLetter("admin", "dlq.$");

        admin("", "acls add $ read $");
        admin("", "acls add $ read dlq.$");

        assertHidden("dlq.$", "$.second");
    }

    @Test
    @Tag("representative")
    void theReadersOfTheFirstTopicOfAQueueGetNothingOfItsSecond() {
        admin("", "queues create $ $");
        admin("", "queues create $ $.second");
        admin("", "acls add $ read $");
        admin("", "acls add $ read dlq.$");
        reject("$.second");
        awaitRefusal();

        admin("", "acls add $ read $.second");
        awaitLetter("$", "dlq.$");

        admin("", "acls add $ read $.second --deny --yes");
        admin("", "queues delete $ --yes");
        assertHidden("dlq.$", "$.second");
    }

    @Test
    void onlyAnAdministratorSharesDeadLettersByNamingTheirTopic() {
        admin("", "queues create $ $ --dead-letters dlq.review-$");
        admin("", "acls add $ read dlq.review-$");
        reject("$");
        awaitLetter("$", "dlq.review-$");

        admin(PASSWORD, "users add owner$ --password-stdin --read $ --write dlq.review-$");
        admin("", "acls add owner$ alter-configs --group $");
        assertThat(run(
                                "owner$",
                                "",
                                "configs set --group $ errors.deadletterqueue.topic.name=dlq.review-$ share.ordering=key")
                        .status())
                .isZero();
        awaitMetadata();
        reject("$");

        awaitRefusal();
    }

    @Test
    void applyLetsAGroupThatAWorkerHasCreatedHonourDelays() {
        admin("", "topics create $");
        create(Creation.PLAIN_GROUP);
        admin("now", "produce $");
        admin("", "queues work $ $ --create --max 1 --exec cat");

        create(Creation.APPLY);

        assertThat(admin("", "configs show --group $")).containsPattern("share.delay.enable +true");
    }

    private void create(Creation creation) {
        switch (creation) {
            case PLAIN_GROUP -> admin("", "configs set --group $ share.auto.offset.reset=earliest");
            case QUEUES_CREATE -> admin("", "queues create $ $");
            case APPLY -> admin("queues: {$: {topics: $}}", "apply - --yes");
        }
    }

    private void reject(String topic) {
        admin("salary", "produce " + topic);
        admin("", "queues work $ " + topic + " --create --max 1 --exec sh -c exit\t65");
    }

    private void awaitRefusal() {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(
                        () -> assertThat(admin("", "queues describe $ --json")).contains("who may not read topic"));
    }

    private void awaitLetter(String user, String topic) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() ->
                        assertThat(run(user, "", "consume " + topic).out()).contains("salary"));
    }

    private void assertHidden(String topic, String source) {
        Ran ran = run("$", "", "consume " + topic);

        assertThat(ran.out()).isEmpty();
        assertThat(ran.status()).isNotZero();
        assertThat(ran.err()).contains("without READ on " + source.replace("$", name) + ",");
        assertThat(run("admin", "", "acls explain $ read " + topic).out()).contains("dead letters of topic");
    }

    private String admin(String input, String command) {
        Ran ran = run("admin", input, command);
        assertThat(ran.status()).as("%s: %s", command, ran).isZero();
        awaitMetadata();
        return ran.out();
    }

    private Ran run(String user, String input, String command) {
        try {
            Path login = Files.writeString(
                    folder.resolve("login"), "user=" + user.replace("$", name) + "\npassword=" + PASSWORD);
            List<String> words =
                    new ArrayList<>(List.of(command.replace("$", name).split(" ", -1)));
            CliTestBase.addOptions(words, "--command-config", login.toString(), "--bootstrap-server", address());
            return CliTestBase.run(input.replace("$", name), Terminals.NONE, words.toArray(new String[0]));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
