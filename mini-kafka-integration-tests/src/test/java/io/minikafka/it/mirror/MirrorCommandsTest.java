package io.minikafka.it.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.it.TestBroker;
import io.minikafka.it.cli.CliTestBase;
import io.minikafka.it.cli.Ran;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The {@code mirror} commands, with another broker as the source. */
final class MirrorCommandsTest extends CliTestBase {
    private static final Duration LONG = Duration.ofSeconds(60);

    private static Broker source;

    @BeforeAll
    static void startsTheSource() throws IOException {
        source = start("source");
    }

    @AfterAll
    static void stopsTheSource() {
        source.close();
    }

    @Test
    void aMoveTakesTwoCommands() {
        write(source, "orders", "a\nb\n");

        Ran created = succeeds(run("mirror", "create", "move", "--from", at(source), "--topics", "orders"));

        assertThat(created.out())
                .startsWith("mirror move was created: it copies 1 topic from " + at(source)
                        + "\nmirror move has caught up");
        assertThat(ok(run("consume", "orders")).out()).isEqualTo("a\nb\n");
        assertThat(ok(run("mirror", "describe", "move")).out())
                .containsPattern("state +running\n")
                .containsPattern(
                        "TOPIC +STATE +PARTITIONS +LAG +BEHIND +LAST RECORD +LAST ERROR\norders +copying +1 +0 +0 ms ");
        assertThat(ok(run("mirror", "list")).out()).containsPattern("move +" + at(source) + " +running +1 +0\n");
        assertThat(ok(run("mirror", "list", "--names")).out().lines()).contains("move");
        assertThat(run("doctor", "--timeout", "30").out())
                .contains("ok    mirrors       mirror move is running, 0 records behind");

        assertThat(succeeds(run("mirror", "promote", "move")).out()).startsWith("mirror move is promoted: ");
        assertThat(ok(run("mirror", "list")).out()).containsPattern("move .* promoted +1 ");

        produce("orders", "c\n");
        assertThat(ok(run("consume", "orders")).out()).isEqualTo("a\nb\nc\n");
    }

    @Test
    @Tag("long")
    void deadLettersAreSettledHereOnlyAfterThePromotion() {
        ok(run("queues", "create", "mailers", "mails", "--bootstrap-server", at(source)));
        produce(
                "dlq.mails",
                "a\nb\n",
                "-H",
                "__dlq.errors.group=mailers",
                "-H",
                "__dlq.errors.topic=mails",
                "-H",
                "__dlq.errors.partition=0",
                "--bootstrap-server",
                at(source));
        succeeds(run("mirror", "create", "letters", "--from", at(source), "--topics", "mails|dlq.mails"));
        await().atMost(LONG)
                .untilAsserted(() -> assertThat(
                                run("queues", "dead-letters", "mailers").out())
                        .contains("0:1"));

        assertFails(
                run("queues", "discard", "mailers", "--at", "0:1", "--yes"),
                1,
                "queues discard: topic dlq.mails is read-only while mirror letters copies it");
        await().atMost(LONG)
                .untilAsserted(() -> assertThat(
                                run("queues", "redrive", "mailers", "--dry-run").err())
                        .contains("is read-only while mirror letters copies it"));

        succeeds(run("mirror", "promote", "letters"));
        assertThat(ok(run("queues", "redrive", "mailers")).out()).startsWith("2 dead letters copied");
    }

    @Test
    void programsGetOneDescriptionFromEachCommand() {
        write(source, "bills", "a\n");

        JsonNode created = only(
                run("mirror", "create", "json", "--from", at(source), "--topics", "bills", "--rate", "2MB", "--json"));
        JsonNode paused = only(run("mirror", "pause", "json", "--json"));
        JsonNode resumed = only(run("mirror", "resume", "json", "--rate", "0", "--json"));
        JsonNode promoted = only(run("mirror", "promote", "json", "--json"));
        JsonNode deleted = only(run("mirror", "delete", "json", "--yes", "--json"));

        assertThat(created.get("bytesPerSecond").asLong()).isEqualTo(2_000_000);
        assertThat(created.at("/topics/0/name").asText()).isEqualTo("bills");
        assertThat(paused.get("state").asText()).isEqualTo("PAUSED");
        assertThat(resumed.get("state").asText()).isEqualTo("RUNNING");
        assertThat(resumed.get("bytesPerSecond").asLong()).isZero();
        assertThat(promoted.get("state").asText()).isEqualTo("PROMOTED");
        assertThat(deleted).hasToString("{\"name\":\"json\",\"deleted\":true,\"dryRun\":false}");
    }

    @Test
    void aLaptopGetsRecentRecordsAndKeepsThemAfterAConfirmedDelete() {
        ok(run(
                "{\"value\":\"old\",\"timestamp\":" + (System.currentTimeMillis() - 86_400_000) + "}",
                Terminals.NONE,
                "produce",
                "clicks",
                "--create",
                "--json",
                "--bootstrap-server",
                at(source)));
        write(source, "clicks", "new\n");
        succeeds(run("mirror", "create", "sample", "--from", at(source), "--topics", "clicks", "--since", "2h"));

        assertFails(run("mirror", "delete", "sample"), 2, "mirror delete: nobody can be asked here");
        assertThat(run("n\n", PERSON, "mirror", "delete", "sample").status()).isEqualTo(5);
        assertThat(ok(run("mirror", "delete", "sample", "--dry-run")).out()).endsWith("nothing was changed\n");
        assertThat(state("sample")).isEqualTo("RUNNING");
        succeeds(run("y\n", PERSON, "mirror", "delete", "sample"));

        assertFails(run("mirror", "describe", "sample"), 4, "mirror describe: there is no mirror sample");
        produce("clicks", "mine\n");
        assertThat(ok(run("consume", "clicks")).out()).isEqualTo("new\nmine\n");
    }

    @Test
    void ctrlCLeavesTheMirrorGoing() throws InterruptedException {
        write(source, "large", ("x".repeat(10_000) + "\n").repeat(500));
        Interrupts interrupts = new Interrupts();
        String create = "mirror create slow --topics large --rate 1KB --from " + at(source);
        CompletableFuture<Ran> creating = showing("%  running, ", PERSON, interrupts, create);

        assertThat(interrupts.shutDown()).isTrue();

        assertThat(creating.join().status()).isEqualTo(130);
        assertThat(creating.join().err()).contains("mini-kafka mirror create: stopped waiting; the mirror goes on");
        assertThat(state("slow")).isEqualTo("RUNNING");
        succeeds(run("mirror", "delete", "slow", "--yes"));
    }

    @Test
    void aPromotionSaysWhatItWaitsForUntilItIsCalledOffOrForced() throws IOException {
        try (Broker lost = start("lost")) {
            write(lost, "stock", "a\n");
            succeeds(run("mirror", "create", "standby", "--from", at(lost)));
        }
        await().atMost(LONG)
                .untilAsserted(() -> assertThat(
                                ok(run("mirror", "describe", "standby")).out())
                        .containsPattern("\nstock +copying +1 +- +- "));
        CompletableFuture<Ran> piped =
                showing("promote with --force", Terminals.NONE, new Interrupts(), "mirror promote standby");
        ok(run("mirror", "resume", "standby"));

        assertThat(piped.join().status()).isEqualTo(1);
        assertThat(piped.join().err())
                .startsWith("mini-kafka mirror promote: promoting")
                .contains("promote with --force", "another command has changed mirror standby: it is running")
                .doesNotContain("\r");
        assertThat(ok(run("mirror", "promote", "standby", "--no-wait")).out()).contains("is being promoted");

        Ran forced = succeeds(run("mirror", "promote", "standby", "--force", "--yes"));

        assertThat(forced.out()).contains("last contact ", "\nstock ", "mirror standby is promoted: ");
        assertThat(forced.err()).contains("was last reached");
        produce("stock", "b\n");
    }

    @Test
    void aSecureSourceIsReachedWithTheFileOfItsClients() throws IOException {
        try (Broker secure = start("secure", "tls=auto", "authentication=required", "admin.password=a long password")) {
            String from = "localhost:" + secure.address().getPort();
            String settings = "security.protocol=SASL_SSL\nacks=all\nuser=admin\nssl.truststore.location="
                    + folder.resolve("secure/tls/broker.pem").toString().replace('\\', '/') + "\npassword=";
            Path right = Files.writeString(folder.resolve("right.properties"), settings + "a long password\n");
            Path wrong = Files.writeString(folder.resolve("wrong.properties"), settings + "a wrong password\n");

            Ran refused = run("mirror", "create", "safe", "--from", from, "--source-config", wrong.toString());
            Ran created =
                    run("mirror", "create", "safe", "--from", from, "--source-config", right.toString(), "--no-wait");

            assertThat(refused.status()).isEqualTo(1);
            assertThat(refused.err())
                    .contains("password")
                    .doesNotContain("a wrong password", "docs/reference/settings.md");
            assertThat(succeeds(created).err()).startsWith("mini-kafka mirror create: ignoring acks in " + right);
            assertThat(run("mirror", "resume", "safe", "--source-config", wrong.toString())
                            .status())
                    .isEqualTo(1);
            succeeds(run("mirror", "delete", "safe", "--yes"));
        }
    }

    @Test
    void aScriptThatLogsItsErrorsIsNotAskedBeforeAFailover() {
        write(source, "scripted", "a\n");
        succeeds(run("mirror", "create", "scripted", "--from", at(source), "--topics", "scripted"));

        succeeds(run("", new Terminals(true, true, false), "mirror", "promote", "scripted", "--force", "--yes"));

        assertThat(state("scripted")).isEqualTo("PROMOTED");
        succeeds(run("mirror", "delete", "scripted", "--yes"));
    }

    @Test
    void aSkippedTopicFailsAPromotionUntilItIsAccepted() {
        write(source, "pay", "a\n");
        write(source, "clash", "theirs\n");
        ok(run("ours\n", Terminals.NONE, "produce", "clash", "--create"));

        Ran created = run("mirror", "create", "partly", "--from", at(source), "--topics", "pay|clash");
        Ran refused = run("mirror", "promote", "partly");

        assertThat(created.status()).isEqualTo(1);
        assertThat(created.out()).doesNotContain("caught up");
        assertThat(refused.status()).isEqualTo(1);
        assertThat(refused.err()).contains("topic clash is not copied", "mirror partly is not promoted", "--force");
        assertThat(ok(run("mirror", "describe", "partly")).out()).containsPattern("obstacle +topic clash");
        assertThat(run("mirror", "promote", "partly", "--dry-run").err())
                .contains("topic clash is not copied", "mirror partly would not be promoted");

        Ran declined = run("n\n", PERSON, "mirror", "promote", "partly", "--force");

        assertThat(declined.status()).isEqualTo(5);
        assertThat(declined.err()).containsSubsequence("topic clash is not copied", "[y/N]");
        assertThat(state("partly")).isEqualTo("RUNNING");

        Ran forced = succeeds(run("", PERSON, "mirror", "promote", "partly", "--force", "--yes"));

        assertThat(forced.err())
                .contains("topic clash is not copied", "topic pay was written within the last minute")
                .doesNotContain("[y/N]");
        assertThat(forced.err() + forced.out()).doesNotContain("delete it");
        assertThat(ok(run("mirror", "describe", "partly")).out())
                .containsPattern("left behind +topic clash")
                .contains("only a new one can copy")
                .doesNotContain("delete");
        assertThat(run("doctor", "--timeout", "30").out()).doesNotContain("topic clash");
    }

    @Test
    void aCreationThatSkipsATopicFailsAlsoIfItDoesNotWait() {
        write(source, "taken", "theirs\n");
        write(source, "free", "theirs\n");
        ok(run("ours\n", Terminals.NONE, "produce", "taken", "--create"));

        Ran alone = run("mirror", "create", "alone", "--from", at(source), "--topics", "taken");
        Ran hurried = run("mirror", "create", "hurried", "--from", at(source), "--topics", "taken|free", "--no-wait");
        succeeds(run("mirror", "delete", "alone", "--yes"));
        succeeds(run("mirror", "delete", "hurried", "--yes"));

        assertThat(List.of(alone, hurried)).allSatisfy(created -> {
            assertThat(created.status()).isEqualTo(1);
            assertThat(created.err()).contains("topic taken is not copied", "does not copy all topics");
        });
    }

    @Test
    void wrongWordsAreRefusedWithWhatIsAllowed() {
        assertFails(run("mirror", "create", "m", "--from", "kafka-1"), 2, "mirror create: --from is 'kafka-1'");
        assertFails(run("mirror", "create", "m", "--from", "http://a:1"), 2, "mirror create: --from is 'http://a:1'");
        assertFails(
                run("mirror", "create", "m", "--from", at(source), "--topics", "*"),
                2,
                "mirror create: --topics is '*'");
        assertFails(
                run("mirror", "create", "m", "--from", at(source), "--topics", "a,b"),
                2,
                "mirror create: --topics is 'a,b'");
        assertThat(run("mirror", "create", "m", "--from", at(source), "--since", "2262-01-01T00:00")
                        .err())
                .contains("allowed: a time in the past");
        assertFails(run("mirror", "create", "m"), 2, "mirror create: Missing required option: '--from");
        assertFails(
                run("mirror", "create", "m", "--from", at(source), "--since", "42"),
                2,
                "mirror create: --since is '42'; allowed: an age");
        assertFails(
                run("mirror", "create", "m", "--from", at(source), "--rate", "fast"),
                2,
                "mirror create: --rate is 'fast'; allowed: ");
        assertFails(
                run("mirror", "resume", "m", "--source-config", "absent"),
                2,
                "mirror resume: --source-config: there is no file absent");
        assertFails(run("mirror", "promote", "absent"), 4, "mirror promote: there is no mirror absent");
    }

    private static Broker start(String name, String... settings) throws IOException {
        return TestBroker.start(folder.resolve(name), settings);
    }

    private static String at(Broker broker) {
        return "127.0.0.1:" + broker.address().getPort();
    }

    private static void write(Broker broker, String topic, String lines) {
        produce(topic, lines, "--create", "--bootstrap-server", at(broker));
    }

    /** Starts a command, and returns when its standard error has this text. */
    private static CompletableFuture<Ran> showing(
            String text, Terminals terminals, Interrupts interrupts, String line) {
        String[] args = (line + " --bootstrap-server " + address()).split(" ", -1);
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        CompletableFuture<Ran> ran = CompletableFuture.supplyAsync(
                () -> runAsIs("", terminals, interrupts, err, args), task -> new Thread(task).start());
        await().atMost(LONG).untilAsserted(() -> assertThat(err.toString(UTF_8)).contains(text));
        return ran;
    }

    /** Standard error may have its progress. */
    private static Ran succeeds(Ran ran) {
        assertThat(ran.status()).as(ran.err()).isZero();
        return ran;
    }

    private static JsonNode only(Ran ran) {
        assertThat(succeeds(ran).json()).hasSize(1);
        return ran.json().get(0);
    }

    private static String state(String mirror) {
        return only(run("mirror", "describe", mirror, "--json")).get("state").asText();
    }
}
