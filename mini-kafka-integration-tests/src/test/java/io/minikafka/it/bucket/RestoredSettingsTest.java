package io.minikafka.it.bucket;

import static io.minikafka.it.bucket.BackedUpBroker.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.it.bucket.BackedUpBroker.Ran;
import io.minikafka.it.cli.CliTestBase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The settings are lost with the machine, and the restored broker still deletes nothing that the lost one would have kept. */
@Timeout(120)
final class RestoredSettingsTest {
    private static final String EAGER = "log.retention.check.interval.ms=10";
    private static final String RESUME = "configs unset --broker deletion.paused";

    @TempDir
    private Path folder;

    @Test
    void aTakeOverAppliesTheSavedSettings() throws IOException {
        backUpOldRecord("log.retention.hours=-1", "bucket.history.ms=30d", "offsets.retention.minutes=99999");
        try (BackedUpBroker broker = new BackedUpBroker(folder, EAGER)) {
            assertThat(broker.restored("new", "--take-over"))
                    .contains("log.retention.ms=-1", "bucket.history.ms=2592000000", "offsets.retention.minutes=99999")
                    .doesNotContain(RESUME);

            broker.start("new").createTopic("brief", "'retention.ms':'1'");
            broker.produceRecord("brief", "{value:'old',timestamp:1000}");

            eventually(() -> assertThat(broker.offset("brief", "earliest")).isOne());
            assertThat(broker.read("orders")).containsExactly("0:old");
        }
    }

    @Test
    void theBrokerIdIsOneUnlessAnotherIsGiven() throws IOException {
        backUpOldRecord("log.retention.ms=-1");

        try (BackedUpBroker broker = new BackedUpBroker(folder)) {
            String url = "--set=bucket.url=" + broker.bucket.toUri();
            Path file = Files.writeString(folder.resolve("server.properties"), "node.id=7");
            Ran named = BackedUpBroker.restoreWithOnly(List.of(
                    "--copy", url, "--ignore-environment", "--data-dir=" + folder.resolve("copy"), file.toString()));
            Ran plain = BackedUpBroker.restoreWithOnly(
                    List.of("--take-over", url, "--ignore-environment", "--data-dir=" + folder.resolve("new")));

            assertThat(named.out()).as(named.err()).contains("--broker-id 7");
            assertThat(plain.out()).as(plain.err()).contains("--broker-id 1");
            assertThat(broker.start("new").read("orders")).containsExactly("0:old");
        }
    }

    @Test
    void aPausedTieredTopicStillFreesTheDiskAndKeepsItsRecords() throws IOException {
        try (TieredTopic topic = TieredTopic.start(folder)) {
            BackedUpBroker broker = topic.broker();
            alter(broker, "set:{'deletion.paused':'true'}");
            topic.configure("'retention.ms':'1'");

            topic.writeOld("a");
            topic.writeOld("b");
            topic.awaitRecords("0:a", "1:b");

            alter(broker, "unset:['deletion.paused']");
            eventually(() -> {
                broker.save();
                assertThat(broker.offset(TieredTopic.NAME, "earliest")).isEqualTo(2);
            });
        }
    }

    /** The record has expired by the settings on which the brokers agree. */
    @Test
    void thePauseHoldsOnABrokerThatJoinsAndLetsItsReplicaBeRepaired() throws IOException {
        backUpOldRecord("log.retention.ms=-1");

        try (ClusterNodes nodes = new ClusterNodes(folder, 2)) {
            nodes.setAll("bucket.url", folder.resolve("mount/bucket").toUri().toString());
            nodes.setAll("log.retention.ms", "1");
            nodes.setAll("log.retention.check.interval.ms", "10");
            assertThat(nodes.restore(1, "--take-over")).contains(RESUME);
            String segment = "orders-0/00000000000000000000.log";
            byte[] intact = Files.readAllBytes(nodes.data(1).resolve(segment));
            Path replica = nodes.data(2).resolve(segment);
            nodes.start(1, 2);
            eventually(() -> assertThat(nodes.partition(2, "orders").get("isr")).hasSize(2));
            eventually(() -> assertThat(replica).hasBinaryContent(intact));

            byte[] damaged = intact.clone();
            damaged[damaged.length - 2] ^= 1;
            Files.write(replica, damaged, StandardOpenOption.WRITE);
            CliTestBase.run("topics", "check", "orders", "--bootstrap-server", nodes.addresses());

            holds(Duration.ofMillis(500), () -> assertThat(replica).hasBinaryContent(intact));
            nodes.insist(2, "alterConfigs", "{brokers:[{unset:['deletion.paused']}]}");
            eventually(() -> assertThat(replica).doesNotExist());
        }
    }

    @Test
    void onlyAnotherValueOrAnEarlierTimePausesATakeOver() throws IOException {
        backUpOldRecord("log.retention.ms=-1", "log.cleanup.policy=compact,delete");
        try (BackedUpBroker same =
                        new BackedUpBroker(folder, "log.retention.hours=-1", "log.cleanup.policy=delete, compact");
                BackedUpBroker other = new BackedUpBroker(folder, "log.retention.hours=168")) {
            assertThat(same.restored("new", "--take-over", "--dry-run")).doesNotContain("log.", RESUME);
            assertThat(same.restored(
                            "new",
                            "--take-over",
                            "--dry-run",
                            "--at",
                            Instant.now().toString()))
                    .contains(RESUME);
            assertThat(other.restored("new", "--take-over", "--dry-run"))
                    .contains("log.retention.ms is 604800000 here, but -1 in the backup", RESUME);
        }
    }

    @Test
    void aCopyNeitherExpiresNorCompactsUntilItIsToldTo() throws IOException {
        try (BackedUpBroker lost =
                new BackedUpBroker(folder, "log.retention.ms=-1", "log.cleaner.backoff.ms=3600000").start("lost")) {
            lost.produceRecord("orders", "{value:'old',timestamp:1000}");
            lost.createTopic("prices", "'cleanup.policy':'compact','segment.bytes':'1024'");
            for (int i = 0; i < 4; i++) {
                lost.produceRecord("prices", "{key:'k',value:'" + "x".repeat(600) + "'}");
            }
        }
        try (BackedUpBroker broker = new BackedUpBroker(folder, EAGER, "log.cleaner.backoff.ms=10")) {
            assertThat(broker.restored("copy", "--copy")).contains("copy of the past", RESUME);
            alter(broker.startWithoutBucket("copy"), "set:{'log.retention.ms':'1'}");

            holds(Duration.ofMillis(500), () -> {
                assertThat(broker.read("orders")).hasSize(1);
                assertThat(broker.read("prices")).hasSize(4);
            });
            alter(broker, "unset:['deletion.paused']");

            eventually(() -> assertThat(broker.offset("orders", "earliest")).isOne());
            eventually(() -> assertThat(broker.read("prices")).hasSizeLessThan(4));
        }
    }

    /**
     * Release 9a2d52a28 wrote the bucket with {@code log.retention.ms=-1}. The topics {@code orders} and {@code clicks}, which is tiered,
     * have 30 records of the year 2001, and {@code payments} has an aborted and a committed transaction.
     */
    @Test
    void aBucketOfAnEarlierReleaseIsRestoredWholeAndNothingIsDeletedUntilTheSettingsAreStated() throws IOException {
        List<String> records =
                IntStream.range(0, 30).mapToObj(i -> i + ":v" + i).toList();
        try (BackedUpBroker broker = new BackedUpBroker(folder, EAGER, "bucket.history.ms=1000")) {
            unpack("bucket-of-9a2d52a28.zip", broker.bucket);
            List<Path> objects = broker.objects("");
            Path firstPoint = broker.objects("restore-points").get(0);
            ThrowingRunnable isWhole = () -> {
                broker.save();
                assertThat(broker.read("orders")).isEqualTo(records);
                assertThat(broker.read("clicks")).isEqualTo(records);
                assertThat(broker.objects("")).containsAll(objects);
            };

            assertThat(broker.restored("new", "--take-over"))
                    .contains("earlier release", "log.retention.ms=604800000", RESUME);
            broker.start("new");
            holds(Duration.ofMillis(1500), isWhole);
            assertThat(broker.read("payments")).containsExactly("2:committed");
            assertThat(broker.call("offsetFetch", "{groupId:'billing'}")
                            .findValue("offset")
                            .asInt())
                    .isEqualTo(12);

            alter(
                    broker,
                    "set:{'log.retention.ms':'-1','bucket.history.ms':'3153600000000'},unset:['deletion.paused']");
            holds(Duration.ofMillis(300), isWhole);

            alter(broker, "unset:['bucket.history.ms']");
            eventually(() -> {
                broker.save();
                assertThat(firstPoint).doesNotExist();
            });
        }
    }

    private void backUpOldRecord(String... settings) throws IOException {
        try (BackedUpBroker lost = new BackedUpBroker(folder, settings).start("lost")) {
            lost.produceRecord("orders", "{key:'k',value:'old',timestamp:1000}");
        }
    }

    private static void alter(BackedUpBroker broker, String change) throws IOException {
        broker.call("alterConfigs", "{brokers:[{" + change + "}]}");
    }

    private static void holds(Duration time, ThrowingRunnable assertion) {
        ClusterNodes.eventually().during(time).untilAsserted(assertion);
    }

    private static void unpack(String resource, Path directory) throws IOException {
        try (ZipInputStream files = new ZipInputStream(RestoredSettingsTest.class.getResourceAsStream(resource))) {
            for (ZipEntry entry = files.getNextEntry(); entry != null; entry = files.getNextEntry()) {
                Path file = directory.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(files, file);
            }
        }
    }
}
