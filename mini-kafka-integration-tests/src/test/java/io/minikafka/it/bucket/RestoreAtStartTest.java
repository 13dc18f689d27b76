package io.minikafka.it.bucket;

import static io.minikafka.it.bucket.DamagedBackupTest.flipBit;
import static io.minikafka.it.bucket.DamagedBackupTest.writeSegments;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.feature.bucket.BucketFeature;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.RatisCluster;
import io.minikafka.it.TestBroker;
import io.minikafka.it.cli.CliTestBase;
import io.minikafka.testing.FreePorts;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** {@code bucket.restore} restores once, and does no harm if it stays set. */
@Timeout(180)
final class RestoreAtStartTest {
    @TempDir
    private Path folder;

    @Test
    void theIdOfTheRefusalRestoresOnceAndGivesNoSecondBrokerTheBucket() throws IOException {
        String id = loseABroker();
        try (BackedUpBroker broker = restoring(id).start("new")) {
            assertThat(broker.read("logs")).containsExactly("0:a", "1:b");

            assertThatThrownBy(() -> restoring(id).start("second")).hasMessageContaining("bucket.restore is " + id);

            broker.produce("logs", "c");
            broker.save();
            assertThat(broker.start("new").read("logs")).containsExactly("0:a", "1:b", "2:c");
        }
    }

    @Test
    void anEmptyBucketOrAnotherOneStartsNoBroker() throws IOException {
        String other = "1-0123456789abcdef";
        assertThatThrownBy(() -> restoring(other).start("new")).hasMessageContaining("has no restore point");

        String id = loseABroker();

        assertThatThrownBy(() -> restoring(other).start("new")).hasMessageContaining("bucket.restore=" + id);
        Files.createDirectory(folder.resolve("new/tls")); // a refused broker of a cluster has made its certificate
        try (BackedUpBroker broker = restoring(id).start("new")) {
            assertThat(broker.read("logs")).hasSize(2);
        }
    }

    @Test
    void aBrokerThatBeganWithoutItsBucketDoesNotServeInsteadOfRestoring() throws IOException {
        String id = loseABroker();
        TestBroker.start(FileSystem.local(), BrokerClock.system(), folder.resolve("new"))
                .close();

        for (String value : List.of(id, "1-0123456789abcdef")) {
            assertThatThrownBy(() -> restoring(value).start("new").close())
                    .hasMessageContainingAll("bucket.restore is " + value, "has other data", "Move it away");
        }
        try (BackedUpBroker broker = new BackedUpBroker(folder).start("new")) {
            assertThatThrownBy(broker::save).hasMessageContaining("move their data directories away");
        }

        Files.move(folder.resolve("new"), folder.resolve("aside"));
        try (BackedUpBroker broker = restoring(id).start("new")) {
            assertThat(broker.read("logs")).containsExactly("0:a", "1:b");
        }
    }

    @Test
    @Tag("process")
    void aClusterThatBeganWithoutItsBucketDoesNotServeInsteadOfRestoring() throws IOException {
        String id = loseABroker();
        int port = FreePorts.choose(1).get(0);
        try (BackedUpBroker broker = new BackedUpBroker(
                folder, "port=" + port, "cluster.brokers=127.0.0.1:" + port, "bucket.restore=" + id)) {
            broker.startWithoutBucket("new");

            assertThatThrownBy(() -> broker.start("new")).hasMessageContaining("has other data");
        }
    }

    @Test
    void aDirectoryThatIsRestoredStartsWithoutItsStore() throws IOException {
        try (BackedUpBroker broker = restoring(loseABroker())) {
            broker.restored("new", "--take-over");
            broker.start("new").save();
            broker.stop();
            Files.move(folder.resolve("mount"), folder.resolve("unmounted"));

            assertThat(broker.start("new").read("logs")).containsExactly("0:a", "1:b");
        }
    }

    @Test
    void withoutItsStoreOnlyASingleBrokerThatNeverHadABucketIsRefused() throws IOException {
        try (BackedUpBroker broker = restoring(loseABroker())) {
            broker.restored("restored", "--take-over");
            broker.startWithoutBucket("other").stop();
            Files.move(folder.resolve("mount"), folder.resolve("unmounted"));
            Files.createFile(folder.resolve("mount"));

            assertThat(broker.start("restored").read("logs")).containsExactly("0:a", "1:b");
            assertThatThrownBy(() -> broker.start("other")).hasMessageContaining("mount");
        }
    }

    @Test
    @Tag("process")
    void aClusterWithAControllerStartsAgainWithoutItsStore() throws IOException {
        try (ClusterNodes nodes = new ClusterNodes(folder, 2)) {
            nodes.set(1, "process.roles", "controller");
            nodes.set(2, "process.roles", "broker");
            nodes.start(1, 2);
            nodes.produce(2, "orders", "a");
            nodes.stop(2, 1);
            nodes.setAll("bucket.restore", "1-0123456789abcdef");
            nodes.setAll(
                    "bucket.url",
                    Files.createFile(folder.resolve("mount"))
                            .resolve("bucket")
                            .toUri()
                            .toString());

            nodes.start(1, 2);

            assertThat(nodes.values(2, "orders")).containsExactly("a");
        }
    }

    @Test
    void aSingleBrokerIsAliveDuringTheDownloadAndThenServesTheClientsThatWait() throws IOException {
        int port = FreePorts.choose(1).get(0);
        String[] settings = {
            "port=" + port, "bucket.url=" + folder.resolve("mount/bucket").toUri(), "bucket.restore=" + loseABroker()
        };
        List<String> health = new ArrayList<>();
        List<RawClient> early = new ArrayList<>();
        FileSystem files = duringTheDownload(() -> {
            health.addAll(List.of(get(port, "/health/live"), get(port, "/health/ready")));
            early.add(new RawClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
        });

        try (Broker broker = TestBroker.start(files, BrokerClock.system(), folder.resolve("new"), settings);
                RawClient client = early.get(0)) {
            assertThat(broker.address().getPort()).isEqualTo(port);
            assertThat(health.get(0)).contains(" 200 ");
            assertThat(health.get(1)).contains(" 503 ", "it restores");
            assertThat(client.call("metadata", "{}").result().findValuesAsText("name"))
                    .contains("logs", "orders");
        }
    }

    @Test
    @Tag("process")
    void doctorBlamesNoElectionForARestore() throws IOException {
        int port = FreePorts.choose(1).get(0);
        try (BackedUpBroker founder = new BackedUpBroker(
                folder, "port=" + port, "cluster.brokers=127.0.0.1:" + port, "bucket.restore=" + loseABroker())) {
            founder.start("new");
            BackedUpBroker.eventually(() -> assertThat(founder.read("logs")).containsExactly("0:a", "1:b"));

            String report = CliTestBase.run("doctor", "--bootstrap-server", "127.0.0.1:" + port)
                    .out();

            assertThat(report).contains("bucket").doesNotContain("election", "may have lost");
        }
    }

    @Test
    @Tag("process")
    void theBrokersThatJoinARestoredOneBlameNoElectionEither() throws IOException {
        String bucket = "bucket.url="
                + Files.createDirectories(folder.resolve("mount/bucket")).toUri();
        String[] settings = {bucket, "offsets.topic.num.partitions=2"};
        try (RatisCluster lost = new RatisCluster(folder.resolve("lost"), FreePorts.choose(3), settings)) {
            lost.start(1, 2, 3);
            CliTestBase.ok(
                    CliTestBase.run("topics", "create", "saved", "-p", "2", "--bootstrap-server", lost.address(1)));
            BackedUpBroker.eventually(
                    () -> CliTestBase.ok(CliTestBase.run("bucket", "save", "--bootstrap-server", lost.address(1))));
        }
        try (BackedUpBroker tool = new BackedUpBroker(folder);
                RatisCluster cluster = new RatisCluster(folder, FreePorts.choose(3), settings)) {
            tool.restored("broker-1", "--take-over");
            cluster.start(1, 2, 3);

            for (int id = 1; id <= 3; id++) {
                String address = cluster.address(id);
                BackedUpBroker.eventually(
                        () -> assertThat(CliTestBase.run("topics", "describe", "saved", "--bootstrap-server", address)
                                        .out())
                                .containsPattern("(?m)^ +1 +\\d +\\d,\\d,\\d +all "));
                assertThat(CliTestBase.run("doctor", "--bootstrap-server", address)
                                .out())
                        .contains("bucket")
                        .doesNotContain("election", "may have lost");
            }
        }
    }

    @Test
    void anInterruptedRestoreContinuesAndNoBrokerServesItsDirectory() throws IOException {
        String id = loseABroker();
        try (BackedUpBroker broker = restoring(id)) {
            Path object = broker.objects("segments").get(0);
            flipBit(object);
            assertThatThrownBy(() -> broker.start("new")).hasMessageContaining("logs-0 has lost offsets 0");
            flipBit(object);

            assertThatThrownBy(() -> new BackedUpBroker(folder).start("new")).hasMessageContaining("is not finished");
            assertThat(broker.start("new").read("logs")).containsExactly("0:a", "1:b");
        }
    }

    @Test
    void aRestoreThatIsInterruptedAfterItsTakeOverContinuesToo() throws IOException {
        try (BackedUpBroker broker = restoring(loseABroker())) {
            broker.restored("new", "--take-over");
            markUnfinished(folder.resolve("new"), "all partitions");

            assertThat(broker.start("new").read("logs")).containsExactly("0:a", "1:b");
        }
    }

    @Test
    void aDamagedDirectoryIsNotOverwritten() throws IOException {
        try (BackedUpBroker broker = restoring(loseABroker())) {
            markUnfinished(folder.resolve("lost"), "logs-0");
            assertThatThrownBy(() -> broker.start("lost")).hasMessageContaining("is not finished");

            Files.delete(folder.resolve("lost").resolve(BucketFeature.RESTORE_MARKER));
            Files.delete(folder.resolve("lost/topics.json"));
            assertThatThrownBy(() -> broker.start("lost")).hasMessageContaining("has data");
        }
    }

    @Test
    void aTimeMayFollowTheId() throws IOException {
        Instant time;
        try (BackedUpBroker broker = new BackedUpBroker(folder).start("lost")) {
            writeSegments(broker, "a");
            time = Instant.ofEpochMilli(broker.save());
            BackedUpBroker.eventually(
                    () -> assertThat(System.currentTimeMillis()).isGreaterThan(time.toEpochMilli()));
            broker.produce("logs", "mistake");
        }

        try (BackedUpBroker broker = restoring(refusedId() + " --at " + time).start("new")) {
            assertThat(broker.read("logs")).containsExactly("0:a");
        }
    }

    @Test
    void aFounderIsAliveDuringTheDownloadAndFencesNoBrokerThatSavesMeanwhile() throws IOException {
        try (BackedUpBroker live = new BackedUpBroker(folder).start("live")) {
            writeSegments(live, "a", "b");
            live.save();
            int port = FreePorts.choose(1).get(0);
            List<String> health = new ArrayList<>();
            FileSystem files = duringTheDownload(() -> {
                health.addAll(List.of(get(port, "/health/live"), get(port, "/health/ready")));
                live.produce("logs", "c");
                live.save();
            });
            String[] settings = {
                "port=" + port,
                "cluster.brokers=127.0.0.1:" + port,
                "bucket.url=" + live.bucket.toUri(),
                "bucket.restore=" + refusedId()
            };

            assertThatThrownBy(() -> TestBroker.start(files, BrokerClock.system(), folder.resolve("new"), settings))
                    .hasMessageContaining("but the newest restore point");

            assertThat(health.get(0)).contains(" 200 ");
            assertThat(health.get(1)).contains(" 503 ", "it restores");
            live.produce("logs", "d");
            live.save();

            live.stop();
            try (BackedUpBroker founder =
                    new BackedUpBroker(folder, settings[0], settings[1], "bucket.restore=" + refusedId())) {
                founder.start("new");
                BackedUpBroker.eventually(
                        () -> assertThat(founder.read("logs")).containsExactly("0:a", "1:b", "2:c", "3:d"));
            }
        }
    }

    @Test
    void aClusterIsRestoredAndItsFounderLaterJoinsItWithANewDisk() throws IOException {
        try (ClusterNodes nodes = new ClusterNodes(folder, 3)) {
            nodes.setAll("bucket.restore", loseABroker());
            nodes.setAll("bucket.url", folder.resolve("mount/bucket").toUri().toString());
            nodes.start(1, 2, 3);
            assertThat(nodes.values(2, "orders")).containsExactly("a", "b");
            String cluster = clusterId(nodes);
            ClusterNodes.eventually()
                    .until(() -> nodes.partition(1, "orders").get("isr").size() == 3);
            nodes.produce(2, "orders", "c");
            nodes.stop(1); // only the broker that stops last knows the last restore point
            nodes.stop(2, 3);

            // Even the right id takes nothing from brokers that are only silent.
            nodes.setAll("bucket.restore", refusedId());
            ClusterNodes.delete(nodes.data(1));
            CompletableFuture<Void> first = nodes.startLater(1);
            ClusterNodes.eventually()
                    .ignoreExceptions()
                    .until(() -> get(nodes.port(1), "/health/ready").contains("no answer from"));
            nodes.start(2, 3);
            first.join();

            assertThat(clusterId(nodes)).isEqualTo(cluster);
            assertThat(nodes.values(1, "orders")).containsExactly("a", "b", "c");
            nodes.save(1);

            nodes.stop(1);
            ClusterNodes.delete(nodes.data(1));
            nodes.restore(1, "--copy");
            Files.delete(nodes.data(1).resolve("topics.json"));
            markUnfinished(nodes.data(1), "all partitions");
            assertThatThrownBy(() -> nodes.start(1)).hasMessageContaining("the other brokers have a cluster");
        }
    }

    /** Returns the id for {@code bucket.restore}. */
    private String loseABroker() throws IOException {
        try (BackedUpBroker broker = new BackedUpBroker(folder).start("lost")) {
            writeSegments(broker, "a", "b");
            broker.produce("orders", "a", "b");
        }
        return refusedId();
    }

    private String refusedId() {
        Throwable refusal = catchThrowable(() -> new BackedUpBroker(folder).start("refused"));
        Matcher id = Pattern.compile("bucket\\.restore=([\\w-]+)").matcher(refusal.getMessage());
        assertThat(id.find()).as(refusal.getMessage()).isTrue();
        return id.group(1);
    }

    private BackedUpBroker restoring(String value) throws IOException {
        return new BackedUpBroker(folder, "bucket.restore=" + value);
    }

    private static void markUnfinished(Path directory, String what) throws IOException {
        Files.writeString(directory.resolve(BucketFeature.RESTORE_MARKER), what + "\n");
    }

    private static String clusterId(ClusterNodes nodes) {
        return nodes.insist(1, "describeCluster", "{}").get("clusterId").asText();
    }

    /** The local file system, which runs {@code action} when the topic's directory is first used. */
    private static FileSystem duringTheDownload(Executable action) {
        FileSystem local = FileSystem.local();
        AtomicBoolean hasRun = new AtomicBoolean();
        return (FileSystem) Proxy.newProxyInstance(
                FileSystem.class.getClassLoader(), new Class<?>[] {FileSystem.class}, (proxy, method, args) -> {
                    if (args != null && args[0].toString().contains("logs-0") && !hasRun.getAndSet(true)) {
                        action.execute();
                    }
                    try {
                        return method.invoke(local, args);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private static String get(int port, String path) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            String request = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
