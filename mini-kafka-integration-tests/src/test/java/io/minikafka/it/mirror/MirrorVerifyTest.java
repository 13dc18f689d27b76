package io.minikafka.it.mirror;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import io.minikafka.it.cli.CliTestBase;
import io.minikafka.it.cli.Ran;
import io.minikafka.it.clients.Clients;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How a user checks a move before the promotion: {@code mirror verify}, the offsets in {@code describe}, and dry runs. */
final class MirrorVerifyTest extends CliTestBase {
    private static Broker source;

    @BeforeAll
    static void startsTheSource() throws IOException {
        source = TestBroker.start(folder.resolve("source"), "offsets.topic.num.partitions=1");
    }

    @AfterAll
    static void stopsTheSource() {
        source.close();
    }

    @Test
    void anEqualCopyIsShownAndVerifiedAndAPromotedMirrorKeepsItsTopics() throws IOException {
        write(source, "orders", ("x".repeat(10_000) + "\n").repeat(1_000)); // several steps
        ok(at(source, "topics", "trim", "orders", "--before", "3", "--yes"));
        ok(at(source, "queues", "create", "packers", "orders"));
        eventually(() -> {
            try (RawClient client = new RawClient(source.address())) {
                String commit = "{groupId:'billing',partitions:[{topic:'orders',partition:0,offset:5}]}";
                assertThat(client.call("offsetCommit", commit).envelope().toString())
                        .doesNotContain("error");
            }
        });
        create("move", source, "orders|dlq.orders");

        assertThat(ok(run("mirror", "verify", "move")).out()).contains("mirror move has no difference in 997 records;");
        // The copy begins with a whole batch, and is trimmed afterwards.
        eventually(() -> assertThat(ok(run("mirror", "verify", "move")).out())
                .containsPattern("orders +equal +997 +0\n")
                .endsWith("mirror move has no difference in 997 records; nothing was left out\n"));
        eventually(() -> assertThat(
                        ok(run("", PERSON, "mirror", "describe", "move")).out())
                .containsPattern("SOURCE START +START HERE +SOURCE END +END HERE\n(.*\n)?orders +3 +3 +1,000 +1,000\n")
                .containsPattern("billing +consumer group +copied +1\n")
                .containsPattern("packers +queue +copied +1\n"));
        assertThat(ok(run("mirror", "describe", "move")).out()).doesNotContain("SOURCE START");
        eventually(() -> assertThat(run("mirror", "delete", "move", "--dry-run").out())
                .contains("had no lag when the source was last reached")
                .doesNotContain("records and offsets may be missing"));

        eventually(() -> {
            Ran preview = run("mirror", "promote", "move", "--dry-run");
            assertThat(preview.out()).as(preview.err()).contains("would be promoted as soon as");
        });
        assertThat(run("", PERSON, "mirror", "promote", "move", "--force", "--dry-run")
                        .out())
                .endsWith("nothing was changed\n");
        assertThat(describe("move").get("state").asText()).isEqualTo("RUNNING");
        assertThat(run("mirror", "promote", "move", "--force", "--yes").status())
                .isZero();

        assertThat(ok(run("mirror", "describe", "move", "--offsets")).out())
                .contains("at the promotion", "END HERE can be higher")
                .containsPattern("\norders +3 +3 +1,000 +1,00[01]\n");
        assertThat(describe("move").get("topics")).isEmpty();
        assertFails(run("mirror", "verify", "move"), 1, "mirror verify: mirror move has ended");
    }

    @Test
    void whatOnlyOneSideHasIsLeftOutAndATopicThatIsNotCopiedFails() {
        write(source, "lag.a", "a\nb\nc\n");
        create("lagging", source, "lag[.].*");
        ok(run("mirror", "pause", "lagging"));
        write(source, "lag.a", "d\ne\n");
        ok(at(source, "topics", "trim", "lag.a", "--before", "1", "--yes"));
        write(source, "lag.b", "a\n");

        Ran all = run("mirror", "verify", "lagging");
        Ran one = ok(run("mirror", "verify", "lagging", "lag.a", "--json"));

        assertThat(all.status()).isEqualTo(1);
        assertThat(all.out())
                .containsPattern("lag.a +equal where compared +2 +3\n")
                .contains(
                        "2 offsets that the mirror has not copied yet",
                        "1 offset that the source has deleted already",
                        "topic lag.b is not verified: the mirror has not created it here");
        assertThat(one.out())
                .isEqualTo(
                        "{'topic':'lag.a','result':'EQUAL_WHERE_COMPARED','equalRecords':2,'leftOut':[{'reason':'LAG','count':2},{'reason':'DELETED_AT_SOURCE','count':1}],'differences':[],'problems':[]}\n"
                                .replace('\'', '"'));
        assertThat(run("mirror", "verify", "lagging", "absent").status()).isEqualTo(1);
        assertThat(run("mirror", "promote", "lagging", "--dry-run").err())
                .contains("a paused mirror does not examine its source");
    }

    @Test
    void aCopyMayBeginLaterThanItsSourceOnlyWithSince() throws IOException {
        write(source, "whole", "a\nb\nc\n");
        write(source, "recent", "a\nb\nc\n");
        String from = TestBroker.addressOf(source);
        try (Broker here = TestBroker.start(folder.resolve("later"), "offsets.topic.num.partitions=1")) {
            at(here, "mirror", "create", "whole", "--from", from, "--topics", "whole");
            at(here, "mirror", "create", "recent", "--from", from, "--topics", "recent", "--since", "1h");
            for (String name : List.of("whole", "recent")) {
                eventually(() ->
                        assertThat(at(here, "mirror", "verify", name).out()).containsPattern(name + " +equal +3 +0\n"));
                here.state()
                        .registry()
                        .replica(new TopicPartition(name, 0))
                        .orElseThrow()
                        .hideRecordsBefore(1);
            }

            Ran whole = at(here, "mirror", "verify", "whole");

            assertThat(whole.status()).as(whole.out()).isEqualTo(1);
            assertThat(whole.out())
                    .contains("differs at offset 0: the source begins at this offset, and the copy at 1");
            assertThat(ok(at(here, "mirror", "verify", "recent")).out())
                    .containsPattern("recent +equal where compared +2 +1\n");
        }
    }

    @Test
    void aDamagedFileAndALostSourceFail() throws IOException {
        try (Broker lost = TestBroker.start(folder.resolve("lost"))) {
            write(lost, "stock", "first\n");
            write(lost, "stock", "second\n");
            create("standby", lost, "stock");
            damage("stock", "second");

            Ran damaged = run("mirror", "verify", "standby");

            assertThat(damaged.status()).isEqualTo(1);
            assertThat(damaged.out())
                    .contains("topic stock, partition 0, differs at offset 1: the batch here is damaged");
        }

        Ran unreachable = run("mirror", "verify", "standby");

        assertThat(unreachable.status()).isEqualTo(1);
        assertThat(unreachable.err()).contains("127.0.0.1").doesNotContain("INVALID_CONFIG");
        assertThat(unreachable.out()).isEmpty();

        eventually(() -> assertThat(
                        run("", PERSON, "mirror", "describe", "standby").out())
                .containsPattern("state +failing\n"));
        assertThat(run("mirror", "describe", "standby").out()).containsPattern("state +running\n");
        Ran preview = run("mirror", "promote", "standby", "--dry-run");
        assertThat(preview.status()).isEqualTo(1);
        assertThat(preview.err()).contains("would not be promoted", "--force");
        assertThat(run("mirror", "promote", "standby", "--force", "--dry-run").status())
                .isZero();
    }

    @Test
    void aLostRecordOfACompactedTopicIsNotTakenForCompacted() throws IOException {
        ok(at(source, "topics", "create", "prices", "-p", "1", "--config", "cleanup.policy=compact"));
        for (String key : List.of("a", "b", "c")) {
            produce("prices", "1\n", "--key", key, "--bootstrap-server", TestBroker.addressOf(source));
        }
        Path data = folder.resolve("lossy");
        try (Broker here = TestBroker.start(data, "offsets.topic.num.partitions=1")) {
            at(here, "mirror", "create", "lossy", "--from", TestBroker.addressOf(source), "--topics", "prices");
            eventually(
                    () -> assertThat(ok(at(here, "mirror", "verify", "lossy")).out())
                            .containsPattern("prices +equal +3 +0\n"));
        }
        removeSecondBatch(logOf(data, "prices"));

        try (Broker here = TestBroker.start(data, "offsets.topic.num.partitions=1")) {
            eventually(() -> assertThat(ok(at(here, "mirror", "verify", "lossy", "--assume-compacted"))
                            .out())
                    .containsPattern("prices +equal where compared +2 +1\n"));
            Ran strict = at(here, "mirror", "verify", "lossy");

            assertThat(strict.status()).isEqualTo(1);
            assertThat(strict.out())
                    .contains("topic prices is not verified: only one side has 1 record", "--assume-compacted");
        }
    }

    @Test
    @Tag("long")
    void aStepEndsAfter64MiBDecompressedAndTheNextGoesOn() throws Exception {
        ok(at(source, "topics", "create", "packed", "-p", "1", "--config", "cleanup.policy=compact"));
        try (MiniKafkaProducer<String, String> producer =
                new Clients(TestBroker.addressOf(source)).producer("compression.type", "gzip")) {
            for (int key = 0; key < 40; key++) {
                producer.send(new ProducerRecord<>("packed", "" + key, "x".repeat(1_000_000)))
                        .get();
            }
        }
        Path data = folder.resolve("inflating");
        String step = "{name:'zip',topic:'packed',partition:0,offset:0,endOffset:40}";
        try (Broker here = TestBroker.start(data, "offsets.topic.num.partitions=1")) {
            at(here, "mirror", "create", "zip", "--from", TestBroker.addressOf(source), "--topics", "packed");
            eventually(() -> assertThat(nextOffset(here, step)).isEqualTo(40)); // equal batches stay compressed
        }
        rewriteBatches(logOf(data, "packed"));

        try (Broker here = TestBroker.start(data, "offsets.topic.num.partitions=1")) {
            eventually(() -> assertThat(ok(at(here, "mirror", "verify", "zip")).out())
                    .containsPattern("packed +equal +40 +0\n"));

            assertThat(nextOffset(here, step)).isEqualTo(34); // each offset has 1 MB on each side
        }
    }

    @Test
    void aFifthStepAtOnceIsRefusedAndTheCommandTriesAgain() throws Exception {
        write(source, "patient", "a\n");
        List<RawClient> clients = new ArrayList<>();
        try (Broker here = TestBroker.start(folder.resolve("busy"), "offsets.topic.num.partitions=1")) {
            at(here, "mirror", "create", "patient", "--from", TestBroker.addressOf(source), "--topics", "patient");
            eventually(() -> ok(at(here, "mirror", "verify", "patient")));
            int port;
            try (Broker gone = TestBroker.start(folder.resolve("gone"))) {
                port = gone.address().getPort();
                write(gone, "stuck", "a\n");
                at(here, "mirror", "create", "stuck", "--from", TestBroker.addressOf(gone), "--topics", "stuck");
                eventually(() -> ok(at(here, "mirror", "verify", "stuck")));
            }
            CompletableFuture<Ran> command;

            try (ServerSocket silent = new ServerSocket()) {
                silent.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
                String step = "{name:'stuck',topic:'stuck',partition:0,offset:0,endOffset:1}";
                for (int i = 0; i < 5; i++) {
                    RawClient client = new RawClient(here.address());
                    clients.add(client);
                    client.send("verifyMirror", step);
                }
                await().until(() -> !answered(clients).isEmpty());

                command = CompletableFuture.supplyAsync(() -> at(here, "mirror", "verify", "patient"));

                await().during(Duration.ofSeconds(1))
                        .atMost(Duration.ofSeconds(9))
                        .until(() -> !command.isDone());
                assertThat(answered(clients)).hasSize(1);
                assertThat(answered(clients).get(0).read().code()).isEqualTo(89);
            }

            assertThat(ok(command.get()).out()).containsPattern("patient +equal +1 +0\n");
        } finally {
            for (RawClient client : clients) {
                client.close();
            }
        }
    }

    @Test
    void onlyATerminalShowsAProgressBar() {
        write(source, "paced", "x".repeat(30_000) + "\n"); // takes 0.3 s at this rate, and the bar appears after 0.1 s
        run(
                "mirror",
                "create",
                "paced",
                "--from",
                TestBroker.addressOf(source),
                "--topics",
                "paced",
                "--rate",
                "100KB");
        eventually(() -> ok(run("mirror", "verify", "paced")));

        Ran ran = run("", PERSON, "mirror", "verify", "paced");

        assertThat(ran.status()).as(ran.err()).isZero();
        assertThat(ran.err()).endsWith("[" + "=".repeat(24) + "] 100 %  paced-0\r\u001b[K");
    }

    @Test
    void aCreationThatTimesOutMayHaveSucceeded() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            Ran ran =
                    run("mirror", "create", "slow", "--from", "127.0.0.1:" + silent.getLocalPort(), "--timeout", "2s");

            assertThat(ran.status()).as(ran.err()).isEqualTo(3);
            assertThat(ran.err()).contains("may have been created", "mini-kafka mirror describe slow");
        }
    }

    @Test
    void eachLeaderOfAClusterComparesItsPartitions() {
        ok(at(source, "topics", "create", "spread", "-p", "4"));
        for (int partition = 0; partition < 4; partition++) {
            produce(
                    "spread",
                    "a\nb\n",
                    "--partition",
                    "" + partition,
                    "--bootstrap-server",
                    TestBroker.addressOf(source));
        }
        try (TestCluster cluster = TestCluster.start(folder.resolve("cluster"), 2)) {
            Broker any = cluster.broker(2);
            at(any, "mirror", "create", "wide", "--from", TestBroker.addressOf(source), "--topics", "spread");

            eventually(() ->
                    assertThat(ok(at(any, "mirror", "verify", "wide")).out()).containsPattern("spread +equal +8 +0\n"));
        }
    }

    @Test
    void aShellPatternThatFindsNothingGetsItsRegularExpression() {
        write(source, "shop.carts", "a\n");

        assertThat(create("glob", source, "shop*").err()).contains("you may mean 'shop.*'");
        assertThat(create("none", source, "absent.*").err()).doesNotContain("you may mean");
        assertFails(run("mirror", "verify", "glob"), 1, "mirror verify: mirror glob has no topic to compare");
    }

    private static void damage(String topic, String value) throws IOException {
        Path log = logOf(folder.resolve("data"), topic);
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
            file.seek(Files.readString(log, ISO_8859_1).indexOf(value));
            file.write('X');
        }
    }

    /** The log has three batches of the same size. */
    private static void removeSecondBatch(Path log) throws IOException {
        byte[] all = Files.readAllBytes(log);
        int size = all.length / 3;
        Files.write(
                log,
                ByteBuffer.allocate(2 * size)
                        .put(all, 0, size)
                        .put(all, 2 * size, size)
                        .array());
    }

    /** Gives each batch other bytes and the same records, so that the comparison has to decompress it. */
    private static void rewriteBatches(Path log) throws IOException {
        ByteBuffer all = ByteBuffer.wrap(Files.readAllBytes(log));
        for (int at = 0; at < all.limit(); ) {
            ByteBuffer batch = all.slice(at, RecordBatch.at(all, at).sizeInBytes());
            batch.putLong(RecordBatch.MAX_TIMESTAMP_AT, batch.getLong(RecordBatch.MAX_TIMESTAMP_AT) + 1);
            CRC32C crc = new CRC32C();
            crc.update(batch.position(RecordBatch.ATTRIBUTES_AT));
            batch.putInt(RecordBatch.CRC_AT, (int) crc.getValue());
            at += batch.limit();
        }
        Files.write(log, all.array());
    }

    private static List<RawClient> answered(List<RawClient> clients) throws IOException {
        List<RawClient> answered = new ArrayList<>();
        for (RawClient client : clients) {
            if (client.hasUnread()) {
                answered.add(client);
            }
        }
        return answered;
    }

    private static long nextOffset(Broker broker, String step) throws IOException {
        try (RawClient client = new RawClient(broker.address())) {
            return client.call("verifyMirror", step).result().get("nextOffset").asLong();
        }
    }

    private static Path logOf(Path data, String topic) throws IOException {
        try (Stream<Path> files = Files.walk(data)) {
            return files.filter(file -> file.toString().endsWith(".log")
                            && folder.relativize(file).toString().contains(topic))
                    .findAny()
                    .orElseThrow();
        }
    }

    private static Ran create(String name, Broker from, String topics) {
        Ran ran = run("mirror", "create", name, "--from", TestBroker.addressOf(from), "--topics", topics);
        assertThat(ran.status()).as(ran.err()).isZero();
        return ran;
    }

    private static Ran at(Broker broker, String... args) {
        Stream<String> address = Stream.of("--bootstrap-server", TestBroker.addressOf(broker));
        return run("", Terminals.NONE, Stream.concat(Stream.of(args), address).toArray(String[]::new));
    }

    private static void write(Broker broker, String topic, String lines) {
        produce(topic, lines, "--create", "--bootstrap-server", TestBroker.addressOf(broker));
    }

    private static JsonNode describe(String mirror) {
        return ok(run("mirror", "describe", mirror, "--json")).json().get(0);
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofSeconds(40)).pollInSameThread().untilAsserted(assertion);
    }
}
