package io.minikafka.it.upgrade;

import static io.minikafka.it.upgrade.Brokers.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minikafka.admin.Admin;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.broker.feature.bucket.restore.RestoreCommand;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.RatisCluster;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The data of every release opens, whole, and can be used further. {@link ArchiveWriter} has written the archives. */
@Timeout(300)
final class EveryReleaseTest {
    /** The commits of all releases. The newest directory format of each is its position, counted from 1. */
    private static final List<String> RELEASES =
            List.of("7656b21", "26a612fe", "8d47a080", "9a2d52a28", "64e12db1c", "10bf9b7b0", "f6f128350", "99d5e49a1");

    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    /** The archives age, so nothing may expire. */
    private final List<String> settings = new ArrayList<>(List.of(
            "log.retention.ms=-1",
            "offsets.retention.minutes=" + Integer.MAX_VALUE,
            "transactional.id.expiration.ms=" + Long.MAX_VALUE,
            "group.max.session.timeout.ms=1800000"));

    @TempDir
    private Path folder;

    static List<String> releases() {
        return RELEASES;
    }

    /** The first with a cluster, and the last. */
    static List<String> outerClusters() {
        return List.of(RELEASES.get(1), RELEASES.getLast());
    }

    static List<String> innerClusters() {
        return RELEASES.subList(2, RELEASES.size() - 1);
    }

    static List<String> withBuckets() {
        return RELEASES.subList(3, RELEASES.size());
    }

    static List<String> withJournals() {
        return RELEASES.subList(4, RELEASES.size());
    }

    /** Their archives also have a restored directory, a certificate, a loss, and the bucket of the cluster. */
    static List<String> withRestores() {
        return RELEASES.subList(7, RELEASES.size());
    }

    @ParameterizedTest
    @MethodSource("releases")
    void theDirectoryOfAKilledBrokerOpens(String release) throws Exception {
        JsonNode expected = unpack(release + "-single.zip");
        keepMachineRunning(1);

        assertWhole(release, expected, folder.resolve("broker-1"));
    }

    @ParameterizedTest
    @MethodSource("withJournals")
    void aJournalIsReplayedAfterAPowerFailure(String release) throws Exception {
        JsonNode expected = unpack(release + "-single.zip");
        Path data = folder.resolve("broker-1");
        assertThat(expected.get("syncedBytes")).isNotEmpty();
        for (Map.Entry<String, JsonNode> segment : expected.get("syncedBytes").properties()) {
            if (segment.getValue().asLong() < 0) {
                Files.delete(data.resolve(segment.getKey()));
                continue;
            }
            try (FileChannel file = FileChannel.open(data.resolve(segment.getKey()), StandardOpenOption.WRITE)) {
                assertThat(file.size()).isGreaterThan(segment.getValue().asLong());
                file.truncate(segment.getValue().asLong());
            }
        }

        assertWhole(release, expected, data);
    }

    @ParameterizedTest
    @MethodSource("withBuckets")
    void aBucketIsRestored(String release) throws Exception {
        JsonNode expected = afterRestore(unpack(release + "-single.zip"));
        if (format(release) == 4) { // it saved no settings, so the restore pauses deletion
            expected.get("answers").findValues("broker").stream()
                    .filter(list -> list.isArray() && !list.isEmpty())
                    .forEach(list -> ((ArrayNode) list)
                            .addObject()
                            .put("name", "deletion.paused")
                            .put("value", "true")
                            .put("source", "dynamic"));
        }

        assertWhole(release, expected, restore());
    }

    @ParameterizedTest
    @MethodSource("withRestores")
    void theBucketOfAClusterIsRestored(String release) throws Exception {
        JsonNode expected = afterRestore(unpack(release + "-cluster.zip"));
        for (JsonNode answer : expected.get("answers")) { // one broker has all replicas now
            for (String field : List.of("replicas", "replicationFactor")) {
                answer.findParents(field).forEach(parent -> ((ObjectNode) parent).remove(field));
            }
        }

        assertWhole(release, expected, restore());
    }

    @ParameterizedTest
    @MethodSource("withRestores")
    void aDirectoryThatTheReleaseHasRestoredOpens(String release) throws Exception {
        JsonNode expected = afterRestore(unpack(release + "-single.zip"));
        settings.removeIf(setting -> setting.startsWith("bucket."));
        ((ArrayNode) expected.get("answers")) // a copy has no tiered topics, and nothing in it expires
                .removeIf(answer -> answer.get("method").asText().matches("metadata|describeConfigs"));

        assertWhole(release, expected, folder.resolve(ArchiveWriter.RESTORED));
    }

    @ParameterizedTest
    @MethodSource("withRestores")
    void theGeneratedCertificateIsKept(String release) throws Exception {
        unpack(release + "-single.zip");
        Path certificate = folder.resolve("broker-1/tls/broker.pem");
        String trusted = Files.readString(certificate);
        settings.add("tls=auto");

        try (Broker broker = TestBroker.start(folder.resolve("broker-1"), settings.toArray(String[]::new));
                Admin admin = new MiniKafkaAdmin(Map.of(
                        "bootstrap.servers",
                        "127.0.0.1:" + broker.address().getPort(),
                        "security.protocol",
                        "SSL",
                        "ssl.truststore.type",
                        "PEM",
                        "ssl.truststore.certificates",
                        trusted))) {
            assertThat(admin.rpc("metadata", "{}").join()).contains("orders");
        }
    }

    /** A bucket has no reports of losses, but it has the records that compaction removed after they were saved. */
    private static JsonNode afterRestore(JsonNode expected) {
        ((ArrayNode) expected.get("answers"))
                .removeIf(answer -> answer.get("params").asText().startsWith("{topic:'prices'"));
        return ((ObjectNode) expected).without("losses");
    }

    private Path restore() {
        Path data = folder.resolve("restored");
        List<String> words =
                new ArrayList<>(List.of("--take-over", "--ignore-environment", "--data-dir", data.toString()));
        settings.forEach(setting -> words.addAll(List.of("--set", setting)));

        assertThat(RestoreCommand.run(words.toArray(String[]::new), System.out, System.err))
                .isZero();
        return data;
    }

    @ParameterizedTest
    @MethodSource("outerClusters")
    void aClusterIsUpgradedWithAFullStop(String release) throws Exception {
        assertClusterIsUpgraded(release);
    }

    @ParameterizedTest
    @MethodSource("innerClusters")
    @Tag("long")
    void soAreTheClustersOfTheReleasesBetween(String release) throws Exception {
        assertClusterIsUpgraded(release);
    }

    private void assertClusterIsUpgraded(String release) throws Exception {
        JsonNode expected = unpack(release + "-cluster.zip");
        keepMachineRunning(1, 2, 3);
        eventually().ignoreExceptions().untilAsserted(EveryReleaseTest::requireFreePorts); // of another build

        try (RatisCluster cluster = new RatisCluster(folder, ArchiveWriter.PORTS, settings.toArray(String[]::new))) {
            if (format(release) >= 3) {
                cluster.set(3, "process.roles=controller");
            }
            cluster.start(1, 2, 3);

            Brokers brokers = new Brokers(ArchiveWriter.PORTS);
            Answers.assertSame(expected.get("answers"), brokers);
            assertThat(Answers.collectLosses(brokers)).containsAll(expected.path("losses"));
            assertWorkGoesOn(format(release), brokers);
        }
    }

    private void assertWhole(String release, JsonNode expected, Path data) throws Exception {
        try (Broker broker = TestBroker.start(data, settings.toArray(String[]::new))) {
            Brokers brokers = new Brokers(List.of(broker.address().getPort()));
            Answers.assertSame(expected.get("answers"), brokers);
            assertThat(Answers.collectLosses(brokers)).containsExactlyElementsOf(expected.path("losses"));
            assertThat(brokers.call("describeLogDirs", "{}").findValues("loss")).hasSameSizeAs(expected.path("losses"));
            assertWorkGoesOn(format(release), brokers);
        }
        if (format(release) >= 2) {
            settings.addAll(List.of("authentication=required", "authorization=acl"));
            try (Broker broker = TestBroker.start(data, settings.toArray(String[]::new))) {
                Brokers ann = new Brokers(List.of(broker.address().getPort())).as("ann", SampleData.PASSWORD);
                Answers.assertSame(expected.get("security"), ann.as("admin", SampleData.PASSWORD));
                assertThat(ann.values("bills", 0)).endsWith("one more");
                assertThat(ann.call("metadata", "{}").findValuesAsText("name")).containsExactly("bills");
            }
        }
    }

    private static void assertWorkGoesOn(int format, Brokers brokers) throws Exception {
        assertThat(brokers.values("prices", 0)).endsWith("2.60", "null", "3.50", "1.00");
        brokers.produce("orders", 2, "{value:'one more'}");
        assertThat(brokers.values("orders", 2)).containsExactly("late 1", "late 2", "late 3", "one more");
        if (format >= 2) {
            try (KafkaProducer<String, String> copier = brokers.producer("copier")) {
                copier.beginTransaction();
                copier.send(new ProducerRecord<>("bills", "one more")).get();
                copier.commitTransaction();
            }
            eventually()
                    .untilAsserted(() -> assertThat(brokers.values("bills", 0))
                            .containsExactly("paid 0", "paid 2", "paid 3", "paid 5", "one more"));
        }
        if (format >= 3) {
            List<String> jobs = new ArrayList<>();
            eventually().until(() -> {
                brokers.call("receive", "{group:'mailers',topics:['jobs'],maxWaitMs:200}")
                        .get("records")
                        .forEach(job -> jobs.add(job.get("value").asText() + " " + job.get("deliveryCount")));
                return jobs.size() >= 2;
            });
            assertThat(jobs).containsExactlyInAnyOrder("again 2", "open 1");
        }
    }

    private static int format(String release) {
        return RELEASES.indexOf(release) + 1;
    }

    /** Tells the brokers that only their processes were killed. Other systems than Linux always assume a power failure. */
    private void keepMachineRunning(int... ids) throws IOException {
        for (int id : ids) {
            String boot = Files.isReadable(BOOT_ID) ? Files.readString(BOOT_ID) : "";
            Path data = folder.resolve("broker-" + id);
            Files.writeString(data.resolve(".lock"), "process 1, broker " + id + "\n" + boot);
            Files.deleteIfExists(data.resolve("origin")); // these two would expose the unpacked directory as a copy
            Files.deleteIfExists(data.resolve("origin.mark"));
        }
    }

    private static void requireFreePorts() throws IOException {
        for (int port : ArchiveWriter.PORTS) {
            new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
        }
    }

    private JsonNode unpack(String archive) throws IOException {
        try (ZipInputStream files =
                new ZipInputStream(EveryReleaseTest.class.getResourceAsStream("releases/" + archive))) {
            for (ZipEntry entry = files.getNextEntry(); entry != null; entry = files.getNextEntry()) {
                Path file = folder.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(files, file);
                if (entry.getName().endsWith("/bucket.json")) {
                    Files.writeString(file, Files.readString(file).replace(ArchiveWriter.DIRECTORY, folder.toString()));
                }
            }
        }
        Path bucket = folder.resolve("bucket");
        if (Files.exists(bucket)) {
            settings.addAll(List.of("bucket.url=" + bucket.toUri(), "bucket.history.ms=3153600000000"));
        }
        return RawClient.JSON.readTree(folder.resolve("expected.json").toFile());
    }
}
