package io.minikafka.it.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.it.cli.CliTestBase;
import io.minikafka.it.cli.Ran;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the jobs are scripts for sh")
@Tag("quick")
final class QueuesCommandsTest extends CliTestBase {
    private static final Duration LONG = Duration.ofSeconds(60);

    @Test
    @Tag("slow")
    void createMakesTopicsGroupAndConfigsAndCanBeRepeated() {
        Ran created = ok(run("queues", "create", "mailers", "mails", "--backoff", "1s,10s,1m", "-p", "2"));

        assertThat(created.out())
                .isEqualTo("queue mailers was created: it reads mails, and dead letters go to dlq.mails\n");
        assertThat(ok(run("configs", "show", "mails", "--changed")).out())
                .containsPattern("retention.consumed.by +mailers")
                .containsPattern("retention.ms +-1")
                .contains("16MiB");
        assertThat(ok(run("queues", "describe", "mailers")).out())
                .contains("mailers: queue, 0 workers")
                .contains(
                        "5 deliveries; backoff 1.0 s, 10.0 s, 1 min; delays on; ordering none; dead letters dlq.mails")
                .containsPattern("(?m)^mails +1 +0 +0 ");
        assertThat(ok(run("queues", "list")).out()).containsPattern("(?m)^mailers +mails +0 +0 ");
        assertThat(ok(run("queues", "create", "mailers", "mails")).out())
                .contains("exists already")
                .hasLineCount(1);
        assertThat(ok(run("queues", "create", "mailers", "mails", "--deliveries", "3"))
                        .out())
                .hasLineCount(2)
                .endsWith("share.delivery.count.limit was changed from 5 to 3\n");
        ok(run("queues", "create", "archivers", "mails"));
        assertThat(config("mails", "retention.consumed.by")).isEqualTo("mailers,archivers");
    }

    @Test
    @Tag("slow")
    void anExistingTopicKeepsItsRecords() {
        create("audit", 1);

        assertThat(ok(run("queues", "create", "auditors", "audit", "--dead-letters", "none"))
                        .out())
                .contains("drops dead records", "topic audit keeps its retention");
        assertThat(config("audit", "retention.consumed.by")).isEmpty();
        assertFails(run("queues", "redrive", "auditors"), 1, "queues redrive: queue auditors has no dead-letter topic");
    }

    @Test
    @Tag("slow")
    void createSaysHowAnExistingTopicCanDeleteFinishedRecords() {
        create("invoices", 1);

        assertThat(ok(run("queues", "create", "printers", "invoices")).out())
                .endsWith("topic invoices keeps its retention settings, so finishing a record does not delete it;"
                        + " you can change that with"
                        + " mini-kafka configs set invoices retention.consumed.by=printers\n");

        ok(run("configs", "set", "invoices", "retention.consumed.by=printers"));
        assertThat(ok(run("queues", "create", "printers", "invoices")).out()).hasLineCount(1);
    }

    @Test
    @Tag("slow")
    void wrongInputIsNamedAndCreatesNothing() {
        create("read", 1);
        ok(run("groups", "reset-offsets", "readers", "-t", "read", "--to", "earliest", "--yes"));

        Ran wrong = run("queues", "create", "g", "never", "--deliveries", "1");
        assertFails(wrong, 1, "queues create: ");
        assertThat(wrong.err()).contains("share.delivery.count.limit", "2 to 1000");
        assertFails(
                run("queues", "create", "g", "never", "--backoff", "1s,5"),
                2,
                "queues create: --backoff is '1s,5'; allowed: times");
        assertFails(run("queues", "set", "g", "--lock", "5000"), 2, "queues set: --lock is '5000'");
        assertFails(run("queues", "work", "g", "read", "--exec"), 2, "queues work: --exec needs a program");
        assertFails(run("queues", "create", "a,b", "never"), 2, "queues create: the group is 'a,b'");
        assertFails(
                run("queues", "create", "g", "never", "--dead-letters", "never"),
                2,
                "queues create: the queue reads never");
        assertFails(run("queues", "create", "readers", "never"), 1, "queues create: readers is a consumer group");
        assertFails(run("queues", "describe", "nobody"), 4, "queues describe: there is no queue nobody");
        assertFails(run("queues", "set", "nobody", "--lock", "1m"), 4, "queues set: there is no queue nobody");
        assertFails(run("queues", "work", "g", "never", "--exec", "true"), 4, "queues work: there is no topic never");
        assertFails(
                run("queues", "work", "g", "read", "--exec", "echo hi"),
                2,
                "queues work: --exec: 'echo hi' is not a program");
        assertThat(ok(run("topics", "list", "--names")).out()).doesNotContain("never");
    }

    @Test
    @Tag("slow")
    void aScriptThatCannotStartCostsNoDeliveryAndAProgramKeepsItsOptions() throws IOException {
        ok(run("queues", "create", "scripters", "scripts"));
        produce("scripts", "a\n");
        Path script = Files.writeString(folder.resolve("job.sh"), "#!/bin/sh\r\ntrue\r\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();
        String[] work = {
            "queues", "work", "scripters", "scripts", "--json", "-n", "1", "--exec", script.toString(), "-n", "2"
        };

        assertFails(run(work), 2, "queues work: --exec: the script " + script + " has the line ends of Windows");
        Files.writeString(script, "#! /no/sh -e\ntrue\n");
        assertFails(run(work), 2, "queues work: --exec: the script " + script + " needs /no/sh,");
        Files.writeString(script, "#!/bin/sh\ntest \"$*\" = '-n 2'\n");
        assertThat(outcomes(run(work))).containsExactly("0 x1 accepted");
    }

    @Test
    @Tag("slow")
    void aMistypedQueueAndAnUnreadableDelayGetAWarning() {
        ok(run("queues", "create", "typists", "texts"));
        ok(run("configs", "set", "--group", "typist", "share.auto.offset.reset=earliest"));

        assertThat(run(
                                "{\"value\":\"a\",\"headers\":[{\"key\":\"x-delay\",\"value\":\"soon\"}]}\n".repeat(2),
                                Terminals.NONE,
                                "produce",
                                "texts",
                                "--json")
                        .err())
                .hasLineCount(1)
                .contains("would be a dead letter in a queue: x-delay is 'soon'");
        assertThat(run("queues", "work", "typist", "texts", "--exec", "true").err())
                .contains("did you mean typists?", "queues delete");
    }

    @Test
    @Tag("slow")
    void aResetAsksBeforeRecordsAreLost() {
        ok(run("queues", "create", "skippers", "skips"));
        produce("skips", "a\n");

        assertThat(run("n\n", PERSON, "queues", "reset", "skippers", "--to", "latest")
                        .err())
                .startsWith("Topic skips deletes finished records, so the skipped ones are lost for good. Change ");
        assertThat(run("n\n", PERSON, "queues", "reset", "skippers", "--to", "earliest")
                        .err())
                .startsWith("Change ");
    }

    @Test
    @Tag("slow")
    void aJobGetsItsRecordAsDataAndNeverAsACommand() throws IOException {
        ok(run("queues", "create", "printers", "prints"));
        Path touched = folder.resolve("touched");
        String text = "$(touch " + touched + "); `touch " + touched + "`";
        produce(
                "prints",
                text + "|" + text + "\n",
                "-k",
                "|",
                "-H",
                "trace-id=" + text,
                "-H",
                "raw=a\0b",
                "-H",
                "big=" + "x".repeat(200_000));

        Ran worked = work("printers", "prints", 1, "cat; echo; env | grep ^QUEUE_");

        assertThat(worked.err().lines())
                .contains(text, "QUEUE_KEY=" + text, "QUEUE_HEADER_TRACE_ID=" + text, "QUEUE_HEADER_RAW_BASE64=YQBi")
                .contains("QUEUE_GROUP=printers", "QUEUE_TOPIC=prints", "QUEUE_OFFSET=0", "QUEUE_DELIVERY_COUNT=1")
                .anyMatch(line -> line.endsWith("do not all fit into the variables"));
        assertThat(Files.exists(touched)).isFalse();
        assertThat(outcomes(worked)).containsExactly("0 x1 accepted");
    }

    @Test
    void exitCodesDecideAndDeadLettersAreRedrivenOnce() {
        ok(run("queues", "create", "coders", "codes", "--deliveries", "2"));
        produce("codes", "0\n65\n1\n", "-H", "x-delay=1", "-H", "own=kept");

        assertThat(outcomes(work("coders", "codes", 4, "exit $(cat)")))
                .containsExactlyInAnyOrder("0 x1 accepted", "1 x1 rejected", "2 x1 released", "2 x2 released");
        await().atMost(LONG).until(() -> count("coders", "lag") == 0);
        assertThat(ok(run("consume", "dlq.codes", "--json")).out()).contains("exit code 65 of sh");

        assertThat(ok(run("queues", "redrive", "coders", "--dry-run")).out())
                .startsWith("2 dead letters would be copied");
        assertThat(ok(run("queues", "describe", "coders")).out()).contains("2 dead letters in dlq.codes; ");
        assertThat(ok(run("queues", "list")).out()).containsPattern("coders +codes +\\d+ +0 +0 +0 +2 ");
        assertThat(ok(run("configs", "show", "--group", "coders")).out())
                .containsPattern("share.isolation.level +read_committed");
        assertThat(ok(run("queues", "redrive", "coders")).out())
                .isEqualTo("2 dead letters copied from dlq.codes to codes\n");
        assertThat(run("groups", "delete", "coders.redrive", "--yes").err())
                .contains("the next one would repeat all dead letters in dlq.codes", "queues delete");
        assertThat(ok(run("queues", "redrive", "coders")).out()).contains("no new dead letters");
        assertThat(ok(run("queues", "describe", "coders")).out()).doesNotContain("redrive");
        assertThat(work("coders", "codes", 2, "env | grep ^QUEUE_HEADER").err().lines())
                .containsExactly("QUEUE_HEADER_OWN=kept", "QUEUE_HEADER_OWN=kept");
        ok(run("queues", "delete", "coders", "--yes"));
        ok(run("groups", "delete", "coders.redrive", "--yes"));
    }

    @Test
    @Tag("slow")
    void redriveMindsOtherReadersAndOnlyWritesToTheTopicsOfTheQueue() {
        ok(run("queues", "create", "payers", "bills"));
        create("secrets", 1);
        letter("payers", "bills");
        letter("payers", "secrets");
        letter("payers", "");
        letter("others", "bills");
        ok(run("groups", "reset-offsets", "counters", "-t", "bills", "--to", "earliest", "--yes"));

        assertFails(
                run("queues", "redrive", "payers"),
                1,
                "queues redrive: other groups read bills, and would get the records again: counters; nothing was changed; --force copies them anyway; mini-kafka queues delete");
        Ran ran = run("queues", "redrive", "payers", "--force", "--json");
        JsonNode forced = ran.json().get(0);

        assertThat(ran.status()).isOne();

        assertThat(List.of(forced.get("records").asInt(), forced.get("skipped").asInt()))
                .containsExactly(1, 2);
        assertThat(ok(run("consume", "bills")).out()).isEqualTo("payers\n");
        assertThat(run("consume", "secrets").out()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"5000000, none", "100000, lz4"})
    @Tag("slow")
    void aJobThatIsTooLargeForTheDeadLetterTopicDiesAndIsRedriven(String limit, String codec) {
        String queue = "large-" + codec;
        ok(run("queues", "create", queue, queue));
        ok(run("configs", "set", queue, "max.message.bytes=" + limit));
        ok(run("configs", "set", "dlq." + queue, "max.message.bytes=1000", "compression.type=uncompressed"));
        String job = "x".repeat(2_000_000) + "\n";
        produce(queue, job, "--set", "max.request.size=5000000", "--set", "compression.type=" + codec);

        work(queue, queue, 1, "cat > /dev/null; exit 65");
        await().atMost(LONG).until(() -> count(queue, "lag") == 0);

        assertThat(ok(run("consume", "dlq." + queue)).out().equals(job)).isTrue();
        assertThat(ok(run("queues", "redrive", queue)).out()).startsWith("1 dead letter copied");
        assertThat(work(queue, queue, 1, "wc -c").err()).contains("2000000");
    }

    @Test
    @Tag("slow")
    void theTopicsOfAQueueTakeNoRetentionFromTheBrokerAndDeadLettersAreNeverCompacted() {
        ok(run("queues", "create", "keepers", "kept"));
        ok(run("topics", "create", "latest-only", "--config", "cleanup.policy=compact"));

        for (String topic : List.of("kept", "dlq.kept")) {
            assertThat(ok(run("configs", "show", topic, "--changed")).out())
                    .containsPattern("retention.bytes +-1")
                    .containsPattern("cleanup.policy +delete");
        }
        assertThat(run("queues", "set", "keepers", "--dead-letters", "latest-only")
                        .err())
                .contains("compaction would keep only the last dead letter of each key");
        assertThat(ok(run("queues", "describe", "keepers")).out()).contains("dead letters dlq.kept");
    }

    @Test
    @Tag("slow")
    void laterRecordsPassADelayedOne() {
        ok(run("queues", "create", "timers", "timed"));
        produce("timed", "tomorrow\n", "-H", "x-delay=86400000");
        produce("timed", "now\n");

        assertThat(outcomes(work("timers", "timed", 1, "true"))).containsExactly("1 x1 accepted");
        await().atMost(LONG).until(() -> count("timers", "waitingDelay") == 1);
    }

    @Test
    @Tag("slow")
    void aWorkerRenewsAndAfterCtrlCFinishesItsJobAndTakesNoOther() throws Exception {
        ok(run("queues", "create", "slowers", "slow", "--lock", "3s"));
        produce("slow", "a\nb\n");
        Path started = folder.resolve("started");
        Path mayEnd = folder.resolve("may-end");
        Interrupts interrupts = new Interrupts();
        CompletableFuture<Ran> worker = CompletableFuture.supplyAsync(
                () -> run(
                        "",
                        Terminals.NONE,
                        interrupts,
                        "queues",
                        "work",
                        "slowers",
                        "slow",
                        "--json",
                        "--exec",
                        "sh",
                        "-c",
                        "touch \"$0\"; until [ -e \"$1\" ]; do sleep 0.1; done",
                        started.toString(),
                        mayEnd.toString()),
                task -> new Thread(task).start());
        Thread ctrlC = new Thread(() -> assertThatCode(interrupts::shutDown).doesNotThrowAnyException());
        try {
            await().atMost(LONG).until(() -> Files.exists(started));
            double before = acknowledgeCalls();
            await().atMost(LONG).until(() -> acknowledgeCalls() > before);
            assertThat(ok(run("groups", "describe", "slowers")).out()).contains("slowers: queue, 1 worker");
            ctrlC.start();
            await().atMost(LONG).until(() -> ctrlC.getState() == Thread.State.TIMED_WAITING);
        } finally {
            Files.createFile(mayEnd);
        }

        assertThat(worker.get().status()).isZero();
        assertThat(outcomes(worker.get())).singleElement().asString().endsWith("accepted");
        ctrlC.join();
    }

    @Test
    @Tag("slow")
    void setResetAndDeleteChangeAQueue() {
        ok(run("queues", "create", "movers", "moves"));
        ok(run("queues", "create", "stayers", "moves"));
        produce("moves", "a\nb\nc\n");

        assertThat(ok(run(
                                "queues",
                                "set",
                                "movers",
                                "--lock",
                                "5m",
                                "--dead-letters",
                                "morgue",
                                "share.redelivery.backoff.ms=1s,2s"))
                        .out())
                .contains("300000 (5m)", "1000,2000", "morgue");
        ok(run("configs", "unset", "--group", "movers", "share.record.lock.duration.ms"));
        assertThat(ok(run("configs", "show", "--group", "movers", "--changed")).out())
                .contains("morgue")
                .doesNotContain("lock");
        ok(run("queues", "reset", "movers", "--to", "2", "--yes"));
        assertThat(count("movers", "lag")).isEqualTo(1);
        ok(run("groups", "reset-offsets", "movers", "--to", "earliest", "--yes"));
        assertThat(count("movers", "lag")).isEqualTo(3);
        assertThat(ok(run("groups", "list")).out()).containsPattern("movers +empty \\(queue\\) +0 +3 ");

        assertFails(run("queues", "delete", "movers"), 2, "queues delete: nobody can be asked");
        ok(run("queues", "delete", "movers", "--yes"));

        assertThat(ok(run("queues", "list", "--names")).out())
                .contains("stayers")
                .doesNotContain("movers");
        assertThat(config("moves", "retention.consumed.by")).isEqualTo("stayers");
        assertThat(ok(run("configs", "show", "--group", "movers", "--changed", "--json"))
                        .out())
                .isEmpty();
    }

    private static Ran work(String group, String topic, int deliveries, String script) {
        Ran ran = run("queues", "work", group, topic, "--json", "--max", "" + deliveries, "--exec", "sh", "-c", script);
        assertThat(ran.status()).as(ran.err()).isZero();
        return ran;
    }

    private static List<String> outcomes(Ran worked) {
        return worked.json().stream()
                .map(one -> one.get("offset") + " x" + one.get("deliveryCount") + " "
                        + one.get("outcome").asText())
                .toList();
    }

    private static void letter(String group, String topic) {
        produce(
                "dlq.bills",
                group + "\n",
                "-H",
                "__dlq.errors.group=" + group,
                "-H",
                "__dlq.errors.topic=" + topic,
                "-H",
                "__dlq.errors.partition=0");
    }

    private static double acknowledgeCalls() throws IOException {
        try (InputStream metrics =
                URI.create("http://" + address() + "/metrics").toURL().openStream()) {
            return new String(metrics.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("minikafka_requests_total") && line.contains("\"acknowledge\""))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .sum();
        }
    }

    private static long count(String group, String field) {
        return ok(run("queues", "describe", group, "--json"))
                .json()
                .get(0)
                .at("/partitions/0/" + field)
                .asLong(-1);
    }

    private static String config(String topic, String name) {
        return ok(run("configs", "show", topic, name, "--json"))
                .json()
                .get(0)
                .get("value")
                .asText();
    }
}
