package io.minikafka.it.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.admin.BucketDescription;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.it.TestBroker;
import io.minikafka.it.cli.CliTestBase;
import io.minikafka.it.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The {@code bucket} commands, and what {@code doctor} says about the backup. */
final class BucketCommandsTest extends CliTestBase {
    @TempDir
    private Path own;

    @Test
    void savesAndDescribes() throws IOException {
        try (Broker broker = start()) {
            writeOrders(broker);
            long beforeMs = System.currentTimeMillis();

            JsonNode saved = ok(ask(broker, "bucket", "save", "--json")).json().get(0);

            assertThat(saved.get("savedUpToMs").asLong()).isGreaterThanOrEqualTo(beforeMs);
            assertThat(ok(ask(broker, "bucket", "describe")).out())
                    .startsWith("bucket file://")
                    .containsPattern("(?m)^saved up to \\S+Z \\(.+ ago\\), restorable from \\S+Z$")
                    .containsPattern("(?m)^orders +[1-9]\\d* B$");
            JsonNode described =
                    ok(ask(broker, "bucket", "describe", "--json")).json().get(0);
            assertThat(described.get("bytes").asLong()).isPositive();
        }
    }

    @Test
    void theDoctorWarnsUntilDeletionIsResumed() throws IOException {
        try (Broker broker = start()) {
            ok(ask(broker, "configs", "set", "--broker", "deletion.paused=true", "bucket.history.ms=30d"));
            assertThat(ask(broker, "doctor", "--json").out()).contains("configs unset --broker deletion.paused");
            assertThat(ask(broker, "configs", "set", "--broker-id", "1", "deletion.paused=false")
                            .err())
                    .contains("only be set for all brokers");

            ok(ask(broker, "configs", "unset", "--broker", "deletion.paused"));

            assertThat(ask(broker, "doctor", "--json").out()).doesNotContain("deletion.paused");
        }
    }

    @Test
    void anEmptiedBucketGetsANewBackupOnlyOnRequest() throws IOException {
        try (Broker broker = start()) {
            ok(ask(broker, "bucket", "save"));
            Files.move(own.resolve("bucket"), own.resolve("away"));

            assertFails(ask(broker, "bucket", "save"), ExitCode.FAILED, "bucket save: the bucket is empty");
            assertThat(ok(ask(broker, "bucket", "save", "--begin-anew")).out()).startsWith("saved up to ");
        }
    }

    @Test
    void withoutABucketTheCommandsSaySoAndTheDoctorIsSilent() {
        assertThat(ok(run("bucket", "describe")).out()).startsWith("no bucket").contains("bucket.url");
        assertFails(run("bucket", "save"), ExitCode.FAILED, "bucket save: broker 1 has no bucket");
        assertThat(run("doctor", "--json").json()).noneMatch(BucketCommandsTest::isAboutTheBucket);
    }

    @Test
    void aSaveIntoAStoreThatIsDownFailsAtItsTimeoutWithTheCause() throws IOException {
        try (Broker broker = start()) {
            ok(ask(broker, "bucket", "save"));
            Path points = own.resolve("bucket/restore-points");
            Path aside = Files.move(points, own.resolve("restore-points"));
            Files.createSymbolicLink(points, points); // each read fails with an I/O error
            writeOrders(broker);

            Ran save = ask(broker, "bucket", "save", "--timeout", "4s");

            assertFails(save, ExitCode.FAILED, "bucket save: ");
            assertThat(save.err())
                    .contains(
                            "not everything was saved within",
                            own.resolve("bucket").toString());
            Files.delete(points);
            Files.move(aside, points);
            assertThat(ok(ask(broker, "bucket", "save")).out()).startsWith("saved up to ");
        }
    }

    @Test
    void aTrimOfATieredTopicFreesTheDiskButFailsUntilTheBucketHasIt() throws IOException {
        try (Broker broker = start()) {
            writeOrders(broker);
            ok(ask(broker, "configs", "set", "orders", "remote.storage.enable=true"));
            ok(ask(broker, "topics", "trim", "orders", "--before", "latest", "--yes"));
            ok(run("c\n", Terminals.NONE, at(broker, "produce", "orders")));
        }
        Path points = own.resolve("bucket/restore-points");
        Path aside = Files.move(points, own.resolve("restore-points"));
        Files.createSymbolicLink(points, points); // each read fails with an I/O error

        try (Broker broker = start()) {
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThat(ask(broker, "topics", "trim", "orders", "--before", "latest", "--yes", "--timeout", "3s")
                                .status())
                        .isNotZero();
            }
            assertThat(own.resolve("data/orders-0").toFile().listFiles((directory, name) -> name.endsWith(".log")))
                    .isNotEmpty()
                    .allMatch(segment -> segment.length() == 0);

            Files.delete(points);
            Files.move(aside, points);
            ok(ask(broker, "topics", "trim", "orders", "--before", "latest", "--yes"));
        }
    }

    @Test
    void theDoctorNamesBothCommandsForALogThatCameBackEmpty() throws IOException {
        try (Broker broker = start()) {
            writeOrders(broker);
            ok(ask(broker, "bucket", "save"));
            assertThat(ask(broker, "doctor").out()).containsPattern("(?m)^ok +bucket +the backup in file:.* is fresh");
        }
        Files.move(own.resolve("data/orders-0"), own.resolve("orders-0"));

        try (Broker broker = start()) {
            assertFails(ask(broker, "bucket", "save"), ExitCode.FAILED, "bucket save: everything was saved except");
            Ran doctor = ask(broker, "doctor");

            assertThat(doctor.status()).isEqualTo(ExitCode.FAILED);
            assertThat(doctor.out())
                    .containsPattern("(?m)^FAIL +bucket +.*orders-0")
                    .contains("mini-kafka broker restore --partition orders-0 OPTION...")
                    .contains("mini-kafka broker restore --partition orders-0 --accept-loss OPTION...");
            assertThat(ok(ask(broker, "bucket", "describe")).out()).containsPattern("(?m)^fault: .*orders-0");
        }
    }

    @Test
    void aUserWithoutThePermissionIsToldWhichOneIsMissing() throws IOException {
        try (Broker broker = start("authorization=acl", "super.users=User:admin")) {
            Ran describe = ask(broker, "bucket", "describe");
            Ran doctor = ask(broker, "doctor", "--json");

            assertThat(describe.status()).isEqualTo(ExitCode.FAILED);
            assertThat(describe.err()).contains("acls add ANONYMOUS describe --cluster");
            assertFails(ask(broker, "bucket", "save"), ExitCode.FAILED, "bucket save: ");
            assertThat(doctor.json()).noneMatch(BucketCommandsTest::isAboutTheBucket);
            assertThat(doctor.out()).contains("no permission");
        }
    }

    @Test
    void eachBrokerOfAClusterAnswersForTheOneThatDrivesTheBackup() throws IOException {
        Map<String, String> settings = new HashMap<>(Map.of("bucket.url", url()));
        try (TestCluster cluster = new TestCluster(own.resolve("cluster"), 3, settings)) {
            cluster.start(1, 2, 3);
            Broker last = cluster.broker(3);
            writeOrders(last);

            try (MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", TestBroker.addressOf(last)))) {
                Instant saved = admin.saveBucket(Duration.ofMinutes(1)).join();
                BucketDescription bucket = admin.describeBucket().join().orElseThrow();

                assertThat(bucket.savedUpTo().orElseThrow()).isAfterOrEqualTo(saved);
                assertThat(bucket.bytesByTopic().get("orders")).isPositive();
            }
            assertThat(ok(ask(last, "bucket", "describe")).out()).contains("saved up to");
            assertThat(ask(last, "doctor").out()).contains("is fresh");

            settings.clear();
            assertFaultAfterRestartWithoutBucket(cluster, 3);
            assertFaultAfterRestartWithoutBucket(cluster, 1); // the driver
        }
    }

    private static void assertFaultAfterRestartWithoutBucket(TestCluster cluster, int id) {
        cluster.stop(id);
        cluster.start(id);
        Broker broker = cluster.broker(id);
        String cause = "broker " + id + " has no bucket";

        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            Ran save = ask(broker, "bucket", "save");
            assertFails(save, ExitCode.FAILED, "bucket save: ");
            assertThat(save.err()).contains(cause);
            assertThat(ok(ask(broker, "bucket", "describe")).out()).containsPattern("(?m)^fault: .*" + cause);
            assertThat(ask(broker, "doctor").out()).containsPattern("(?m)^FAIL +bucket +.*has no bucket");
        });
    }

    @Test
    void theDoctorNamesBothCommandsForTheOnlyReplicaInACluster() throws IOException {
        try (TestCluster cluster = new TestCluster(own.resolve("cluster"), 3, Map.of("bucket.url", url()))) {
            cluster.start(1, 2, 3);
            Broker first = cluster.broker(1);
            ok(ask(first, "topics", "create", "orders", "-p", "3", "-r", "1"));
            String lost = List.of("orders-0", "orders-1", "orders-2").stream()
                    .filter(name -> Files.exists(cluster.dataFolder(3).resolve(name)))
                    .findFirst()
                    .orElseThrow();
            ok(run("a\n", Terminals.NONE, at(first, "produce", "orders", "--partition", lost.substring(7))));
            ok(ask(first, "bucket", "save"));

            cluster.stop(3);
            Files.move(cluster.dataFolder(3).resolve(lost), own.resolve(lost));
            cluster.startUnsettled(3);

            await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
                ask(first, "bucket", "save");
                assertThat(ask(first, "doctor").out())
                        .contains("mini-kafka broker restore --partition " + lost + " --accept-loss OPTION...");
            });
        }
    }

    private String url() throws IOException {
        return "file://" + Files.createDirectories(own.resolve("bucket"));
    }

    private Broker start(String... settings) throws IOException {
        List<String> all = new ArrayList<>(List.of(settings));
        all.addAll(List.of("bucket.url=" + url(), "offsets.topic.num.partitions=1"));
        return TestBroker.start(own.resolve("data"), all.toArray(new String[0]));
    }

    private static void writeOrders(Broker broker) {
        ok(ask(broker, "topics", "create", "orders", "-p", "1"));
        ok(run("a\nb\n", Terminals.NONE, at(broker, "produce", "orders")));
    }

    private static Ran ask(Broker broker, String... args) {
        return run(at(broker, args));
    }

    private static String[] at(Broker broker, String... args) {
        List<String> all = new ArrayList<>(List.of(args));
        addOptions(all, "--bootstrap-server", TestBroker.addressOf(broker));
        return all.toArray(new String[0]);
    }

    private static boolean isAboutTheBucket(JsonNode finding) {
        return finding.get("check").asText().equals("bucket");
    }
}
