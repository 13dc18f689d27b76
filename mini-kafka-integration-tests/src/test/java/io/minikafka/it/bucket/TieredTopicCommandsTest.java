package io.minikafka.it.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.Broker;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.it.TestBroker;
import io.minikafka.it.cli.CliTestBase;
import io.minikafka.it.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
final class TieredTopicCommandsTest {
    private static final String CREATE = "topics create clicks -c remote.storage.enable=true";

    @TempDir
    private Path folder;

    private Broker broker;

    private void start(String setting) throws IOException {
        broker = TestBroker.start(
                folder.resolve("data"),
                "offsets.topic.num.partitions=1",
                "bucket.url=" + folder.resolve("bucket").toUri(),
                setting);
    }

    @AfterEach
    void stop() {
        if (broker != null) {
            broker.close();
        }
    }

    private Ran run(String command) {
        return CliTestBase.run(
                (command + " --bootstrap-server 127.0.0.1:" + broker.address().getPort()).split(" ", -1));
    }

    private String succeeds(String command) {
        Ran ran = run(command);
        assertThat(ran.status()).as(ran.err()).isZero();
        return ran.out();
    }

    private void isRefused(String command, String reason) {
        for (String mode : new String[] {" --dry-run", ""}) {
            Ran ran = run(command + mode);
            assertThat(ran.err()).as(command + mode).contains(reason);
            assertThat(ran.status()).isEqualTo(1);
        }
    }

    @Test
    void aTieredTopicKeepsToKafkasRules() throws IOException {
        start("remote.log.storage.system.enable=true");

        isRefused(CREATE + " -c cleanup.policy=compact", "cleanup.policy has compact");
        isRefused(CREATE + " -c local.retention.ms=8d", "at most retention.ms");
        succeeds(CREATE + " -c local.retention.ms=1h -c retention.ms=365d -c local.retention.bytes=1GiB");
        assertThat(succeeds("configs show clicks")).containsPattern("local.retention.ms\\s+3600000");

        isRefused("configs set clicks retention.ms=1m", "at most retention.ms");
        isRefused("configs set clicks cleanup.policy=compact", "cleanup.policy has compact");
        isRefused("configs set clicks remote.storage.enable=false", "remote.log.delete.on.disable=true");
        isRefused("configs unset clicks remote.storage.enable", "remote.log.delete.on.disable=true");
        succeeds("configs set clicks remote.storage.enable=false remote.log.delete.on.disable=true");
    }

    @Test
    void anEarlierConsentDoesNotTurnTieringOff() throws IOException {
        start("create.topics=clicks --config remote.log.delete.on.disable=true");
        succeeds("bucket save");
        assertThat(run("configs set clicks remote.storage.enable=true").err())
                .contains("warning: remote.log.delete.on.disable is true");

        for (String change :
                new String[] {"set clicks remote.storage.enable=FALSE", "unset clicks remote.storage.enable"}) {
            Ran ran = run("configs " + change);
            assertThat(ran.err()).contains("remote.log.delete.on.disable=true in one command");
            assertThat(ran.status()).isEqualTo(2);
        }

        assertThat(succeeds("topics describe clicks")).contains("remote.storage.enable=true");
        succeeds("configs set clicks remote.storage.enable=false remote.log.delete.on.disable=true");
    }

    @Test
    void allowingTheDeletionOfATieredTopicsRecordsGivesAWarning() throws IOException {
        start("remote.log.storage.system.enable=true");
        succeeds(CREATE);

        assertThat(run("configs set clicks remote.log.delete.on.disable=true").err())
                .contains("warning: remote.log.delete.on.disable is true");
    }

    @Test
    void aTerminalShowsWhatATieredTopicHasInTheBucket() throws IOException {
        startWithOldRecord();

        for (String command : new String[] {"list", "describe"}) {
            assertThat(CliTestBase.run(
                                    "",
                                    CliTestBase.PERSON,
                                    "topics",
                                    command,
                                    "clicks",
                                    "--bootstrap-server",
                                    TestBroker.addressOf(broker))
                            .out())
                    .contains("the bucket has 71 B");
        }
    }

    @Test
    void deleteShowsWhatATieredTopicHasInTheBucket() throws IOException {
        startWithOldRecord();
        succeeds("topics create plain");

        assertThat(succeeds("topics delete clicks plain --dry-run"))
                .containsPattern("clicks +1 +1 +0 B")
                .containsPattern("clicks is tiered.* in the bucket \\(71 B\\)")
                .doesNotContain("plain is tiered");
        assertThat(succeeds("topics delete clicks plain --yes --json"))
                .containsOnlyOnce("bucketBytes")
                .contains("\"bucketBytes\":71");
    }

    @Test
    void theDefaultsOfBrokersMustFitTieredTopics() throws IOException {
        start("log.local.retention.ms=1h");
        isRefused("configs set --broker log.retention.ms=1m", "at most log.retention.ms");
        succeeds(CREATE + " -c retention.ms=1d");

        isRefused("configs set --broker log.local.retention.ms=2d", "topic clicks");
        isRefused("configs set --broker log.cleanup.policy=compact", "topic clicks");
        succeeds("configs set --broker log.local.retention.ms=2h");

        assertThat(succeeds("configs show clicks")).containsPattern("local.retention.ms\\s+7200000");
        assertThat(succeeds("configs show --broker")).containsPattern("remote.log.storage.system.enable\\s+true");
    }

    @Test
    void aBrokerCanHaveABackupWithoutTieredTopics() throws IOException {
        start("remote.log.storage.system.enable=false");

        isRefused(CREATE, "remote.log.storage.system.enable=false");
    }

    @Test
    void theRulesApplyToTopicsThatAreCreatedAtTheStart() {
        assertThatThrownBy(() -> start("create.topics=clicks:1:1:compact --config remote.storage.enable=true"))
                .hasMessageContaining("cleanup.policy has compact");
    }

    @Test
    void aBrokerWithTieredTopicsDoesNotStartWithTieringTurnedOff() throws IOException {
        start("create.topics=clicks --config remote.storage.enable=true");
        broker.close();

        assertThatThrownBy(() -> start("remote.log.storage.system.enable=false"))
                .hasMessageContaining("topic clicks is tiered");
    }

    private void startWithOldRecord() throws IOException {
        start("log.retention.check.interval.ms=20");
        String address = TestBroker.addressOf(broker);
        succeeds(CREATE + " -p 1 -c local.retention.ms=1");
        CliTestBase.ok(CliTestBase.run("old\n", Terminals.NONE, "produce", "clicks", "--bootstrap-server", address));
        await().atMost(Duration.ofSeconds(40)).untilAsserted(() -> {
            succeeds("bucket save");
            assertThat(folder.resolve("data/clicks-0/00000000000000000000.log")).doesNotExist();
        });
    }

    @Test
    @Tag("long")
    void consumeSaysThatItWaitsForAMissingObject() throws Exception {
        startWithOldRecord();
        Path segments = folder.resolve("bucket/segments");
        Path away = Files.move(segments, folder.resolve("away"));

        CompletableFuture<Ran> consume = CompletableFuture.supplyAsync(() -> run("consume clicks"));
        await().atMost(Duration.ofSeconds(40))
                .until(() -> run("bucket describe").out().contains("is missing"));
        await().during(Duration.ofSeconds(14)).atMost(Duration.ofSeconds(40)).until(() -> !consume.isDone());
        Files.move(away, segments);

        assertThat(consume.get().out()).isEqualTo("old\n");
        assertThat(consume.get().err()).contains("still waiting for 1 record");
    }
}
