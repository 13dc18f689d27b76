package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.admin.Admin;
import io.minikafka.admin.LossDescription;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.log.Batches;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Topics;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A loss is reported until an operator dismisses it. */
final class DismissLossTest extends CliTestBase {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition ALONE = new TopicPartition("alone", 0);
    private static final Duration PATIENCE = Duration.ofSeconds(50);

    @Test
    void restartsDoNotEndTheReportButTheCommandDoes() throws IOException {
        Path data = folder.resolve("single");
        BrokerConfig config = BrokerConfig.of(Map.of("broker.id", "1", "port", "0", "data.dir", data.toString()));
        try (Broker broker = Broker.start(config)) {
            create(broker, new Topics.Spec("other", 1, 1, Map.of()));
            create(broker, new Topics.Spec("orders", 1, 1, Map.of()));
            appendTenRecords(broker);
        }
        halveSegment(data);
        Broker.start(config).close();

        try (Broker broker = Broker.start(config);
                Admin admin = adminOf(addressOf(broker))) {
            String address = addressOf(broker);
            assertThat(admin.describeLogDirs().join().logs().get(ORDERS).losses())
                    .singleElement()
                    .satisfies(loss -> {
                        assertThat(loss.kind()).isEqualTo("end");
                        assertThat(loss.firstOffset()).hasValue(5);
                        assertThat(loss.endOffset()).hasValue(10);
                        assertThat(loss.time()).isPresent();
                    });
            String sentence = "it begins again at offset 5, although it had records up to offset 9";
            assertThat(admin.describeLogDirs().join().logs().get(ORDERS).loss()).contains(sentence);
            assertThat(ask(address, "doctor").out()).contains("orders-0: " + sentence, "dismiss-loss");
            Ran check = ask(address, "topics", "check");
            assertThat(check.status()).isEqualTo(ExitCode.FAILED);
            assertThat(check.err()).contains("orders-0 on broker 1: " + sentence);
            assertThat(ok(ask(address, "topics", "dismiss-loss", "other")).out())
                    .isEqualTo("no loss to dismiss\n");
            assertThat(ask(address, "topics", "dismiss-loss", "orders", "nothing")
                            .status())
                    .isEqualTo(ExitCode.NOT_FOUND);
            assertThat(metrics(address)).contains("minikafka_log_partitions_with_loss 1");

            assertThat(ok(ask(address, "topics", "dismiss-loss", "orders", "--json"))
                            .out())
                    .contains("\"topic\":\"orders\"", "\"kind\":\"end\",\"firstOffset\":5,\"endOffset\":10");

            assertThat(metrics(address)).contains("minikafka_log_partitions_with_loss 0");
        }
        try (Broker broker = Broker.start(config)) {
            assertThat(TopicsCheckTest.intact(ask(addressOf(broker), "topics", "check")))
                    .startsWith("no damage");
            assertThat(ask(addressOf(broker), "doctor").out()).doesNotContain("begins again");
        }
    }

    @Test
    void aMissingSegmentIsReportedUntilItIsDismissedAndTheNextOneAgain() throws IOException {
        Path data = folder.resolve("gaps");
        BrokerConfig config = BrokerConfig.of(Map.of("broker.id", "1", "port", "0", "data.dir", data.toString()));
        try (Broker broker = Broker.start(config)) {
            create(broker, new Topics.Spec("orders", 1, 1, Map.of("segment.bytes", "1048576")));
            for (int i = 0; i < 5; i++) { // a segment for each
                ok(runAsIs(
                        "x".repeat(600_000) + "\n",
                        Terminals.NONE,
                        new Interrupts(),
                        "produce",
                        "orders",
                        "--bootstrap-server",
                        addressOf(broker)));
            }
        }
        Files.delete(data.resolve("orders-0/00000000000000000001.log"));

        try (Broker broker = Broker.start(config)) {
            String address = addressOf(broker);
            assertThat(ask(address, "topics", "check").out()).contains("offsets 1 to 1 are missing");
            assertThat(metrics(address)).contains("minikafka_log_damaged_partitions 1");

            assertThat(ok(ask(address, "topics", "dismiss-loss")).out())
                    .containsOnlyOnce("offsets 1 to 1 are missing")
                    .doesNotContain("found at");

            assertThat(metrics(address)).contains("minikafka_log_damaged_partitions 0");
            assertThat(TopicsCheckTest.intact(ask(address, "topics", "check"))).startsWith("no damage");
        }
        Files.delete(data.resolve("orders-0/00000000000000000003.log"));

        try (Broker broker = Broker.start(config)) {
            assertThat(ask(addressOf(broker), "topics", "check").out())
                    .contains("offsets 3 to 3 are missing")
                    .doesNotContain("offsets 1 to 1");
            assertThat(ask(addressOf(broker), "doctor").out())
                    .contains("offsets 3 to 3 are missing")
                    .doesNotContain("offsets 1 to 1");
        }
    }

    @Test
    void aClusterReportsOnlyWhatNoReplicaHasAndAnyBrokerDismissesIt() throws IOException {
        try (TestCluster cluster = TestCluster.start(folder.resolve("cluster"), 3);
                Admin admin = adminOf(addressOf(cluster.broker(1)))) {
            create(
                    cluster.broker(1),
                    new Topics.Spec("orders", 1, 3, Map.of(), List.of(List.of(1, 2, 3)), Optional.empty()));
            create(cluster.broker(3), new Topics.Spec("alone", 1, 1, Map.of(), List.of(List.of(3)), Optional.empty()));
            ok(runAsIs(
                    "record\n".repeat(10),
                    Terminals.NONE,
                    new Interrupts(),
                    "produce",
                    "orders",
                    "--bootstrap-server",
                    cluster.bootstrap()));
            awaitTenRecords(cluster.broker(3));
            cluster.stop(3);
            cluster.awaitState(3, BrokerImage.State.FENCED);
            halveSegment(cluster.dataFolder(3));
            Files.move(cluster.dataFolder(3).resolve("alone-0"), folder.resolve("alone-0"));
            Files.createFile(Files.createDirectory(cluster.dataFolder(3).resolve("alone-0"))
                    .resolve("lost-records"));

            cluster.start(3);

            awaitTenRecords(cluster.broker(3));
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(admin.describeLogDirs()
                                    .join()
                                    .logs()
                                    .get(ALONE)
                                    .losses())
                            .extracting(LossDescription::kind)
                            .contains("election"));
            await().atMost(PATIENCE)
                    .until(() -> !Files.exists(cluster.dataFolder(3).resolve("alone-0/lost-records")));
            assertThat(admin.dismissLosses().join()).containsOnlyKeys(ALONE);
            cluster.stop(3);
            cluster.start(3);

            assertThat(metrics(addressOf(cluster.broker(3)))).contains("minikafka_log_partitions_with_loss 0");
        }
    }

    private static void create(Broker broker, Topics.Spec spec) {
        broker.state().topics().create(Access.BROKER, spec).join();
    }

    private static PartitionLog orders(Broker broker) {
        return broker.state().registry().replica(ORDERS).orElseThrow().log();
    }

    private static void appendTenRecords(Broker broker) {
        for (int i = 0; i < 10; i++) {
            orders(broker).append(Batches.batch(1, "record"), 0);
        }
    }

    private static void awaitTenRecords(Broker follower) {
        await().atMost(PATIENCE).ignoreExceptions().until(() -> orders(follower).logEndOffset() == 10);
    }

    private static void halveSegment(Path data) throws IOException {
        try (FileChannel segment =
                FileChannel.open(data.resolve("orders-0/00000000000000000000.log"), StandardOpenOption.WRITE)) {
            segment.truncate(segment.size() / 2);
        }
    }

    private static String addressOf(Broker broker) {
        return "127.0.0.1:" + broker.address().getPort();
    }

    private static Admin adminOf(String address) {
        return new MiniKafkaAdmin(Map.of("bootstrap.servers", address));
    }

    private static Ran ask(String address, String... args) {
        List<String> all = new ArrayList<>(List.of(args));
        all.addAll(List.of("--bootstrap-server", address));
        return runAsIs("", Terminals.NONE, new Interrupts(), all.toArray(new String[0]));
    }

    private static String metrics(String address) throws IOException {
        try (InputStream text =
                URI.create("http://" + address + "/metrics").toURL().openStream()) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
