package io.minikafka.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What docs/operations.md promises of {@code config/backup.sh}. */
@Timeout(value = 180, unit = TimeUnit.SECONDS)
final class BackupTest {
    private static final Path SCRIPT = Path.of("..", "config", "backup.sh").toAbsolutePath();

    @TempDir
    private Path folder;

    private volatile int acknowledged;
    private volatile boolean enough;

    @Test
    void aCopyOfARunningBrokerHasAllThatWasAcknowledgedBefore() throws Exception {
        Path data = folder.resolve("data");
        try (BrokerProcess broker = BrokerProcess.start(
                data, "--set", "log.retention.check.interval.ms=500", "--set", "log.cleaner.backoff.ms=500")) {
            try (RawClient client = broker.connect()) {
                BrokerTestBase.awaitGroups(client);
                BrokerTestBase.createTopic(client, "orders", 1, "{'segment.bytes':'8192'}");
                BrokerTestBase.createTopic(client, "recent", 1, "{'segment.bytes':'8192','retention.bytes':'16384'}");
                BrokerTestBase.createTopic(client, "totals", 1, "{'segment.bytes':'32768','cleanup.policy':'compact'}");
            }
            CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> write(broker));
            for (int round = 1; round <= 3; round++) {
                int wanted = acknowledged + 300;
                await().atMost(60, TimeUnit.SECONDS).until(() -> acknowledged >= wanted || writer.isDone());
                int before = acknowledged;
                Path copy = folder.resolve("copy-" + round);

                assertThat(run(data, copy)).isEmpty();

                assertRestores(copy, before);
                assertThat(data.resolve(".backup")).doesNotExist();
            }
            enough = true;
            writer.get(30, TimeUnit.SECONDS);
        } finally {
            enough = true;
        }
    }

    @Test
    void schemasAreCopiedAfterTheRecordsThatNameThem() throws Exception {
        Path data = Files.createDirectory(folder.resolve("data"));
        for (String name : List.of("meta.json", "topics.json", "orders-0/0.log", "__schemas-0/0.log")) {
            Files.createDirectories(data.resolve(name).getParent());
            Files.createFile(data.resolve(name));
        }
        Path calls = folder.resolve("calls");
        Path cp = Files.createDirectory(folder.resolve("bin")).resolve("cp");
        Files.writeString(cp, "#!/bin/sh\necho \"$*\" >>\"$CALLS\"\nexec /bin/cp \"$@\"\n");
        assertThat(cp.toFile().setExecutable(true)).isTrue();
        ProcessBuilder backup = new ProcessBuilder(
                SCRIPT.toString(), data.toString(), folder.resolve("copy").toString());
        backup.environment().merge("PATH", cp.getParent().toString(), (old, first) -> first + ":" + old);
        backup.environment().put("CALLS", calls.toString());

        assertThat(backup.start().waitFor()).isZero();

        assertThat(Files.readAllLines(calls))
                .filteredOn(call -> call.contains("orders-0") || call.contains("__schemas-0"))
                .extracting(call -> call.contains("__schemas-0"))
                .containsExactly(false, true);
        assertThat(folder.resolve("copy/__schemas-0/0.log")).exists();
    }

    @Test
    void nothingIsOverwrittenAndOnlyADataFolderIsCopied() throws Exception {
        Path data = Files.createDirectory(folder.resolve("data"));

        assertThat(run(data, folder.resolve("copy"))).contains(data + " is not the data folder of a broker");
        Files.createFile(data.resolve("meta.json"));
        assertThat(run(data, folder)).contains(folder + " exists already");
    }

    @Test
    void aBrokerOfAClusterIsRefusedBeforeAnythingIsCopied() throws Exception {
        Path data = folder.resolve("data");
        try (DataFolder member = DataFolder.open(data, 1, FileSystem.local())) {
            member.join(member.clusterId(), "");
        }

        assertThat(run(data, folder.resolve("copy"))).contains(data + " belongs to a broker of a cluster");
        assertThat(folder.resolve("copy")).doesNotExist();
    }

    /** Number n goes to each topic, and is committed by a group when it is acknowledged. */
    private void write(BrokerProcess broker) {
        try (RawClient client = broker.connect()) {
            while (!enough) {
                int n = acknowledged;
                String record = "records:[{key:'" + n % 10 + "',value:'" + n + "'}]";
                JsonNode written = client.call(
                                "produce",
                                "{partitions:[{topic:'orders',partition:0," + record + "},{topic:'recent',partition:0,"
                                        + record + "},{topic:'totals',partition:0," + record + "}]}")
                        .result();
                assertThat(written.findValues("error")).isEmpty();
                String commit = "{groupId:'billing',partitions:[{topic:'orders',partition:0,offset:" + (n + 1) + "}]}";
                client.call("offsetCommit", commit).result();
                acknowledged = n + 1;
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static void assertRestores(Path copy, int acknowledgedBefore) throws IOException {
        try (BrokerProcess restored = BrokerProcess.start(copy);
                RawClient client = restored.connect()) {
            BrokerTestBase.awaitGroups(client);
            List<String> orders = read(client, "orders", 0);
            assertThat(orders).hasSizeGreaterThanOrEqualTo(acknowledgedBefore);
            for (int n = 0; n < orders.size(); n++) {
                assertThat(orders.get(n)).isEqualTo(Integer.toString(n));
            }
            assertThat(client.call("offsetFetch", "{groupId:'billing'}")
                            .result()
                            .at("/partitions/0/offset")
                            .asInt())
                    .isBetween(acknowledgedBefore, orders.size());
            assertThat(BrokerTestBase.latestOffset(client, "recent", 0)).isGreaterThanOrEqualTo(acknowledgedBefore);
            List<String> totals = read(client, "totals", 0);
            for (int key = 0; key < 10; key++) {
                int digit = key;
                assertThat(totals.stream().mapToInt(Integer::parseInt).filter(n -> n % 10 == digit))
                        .as("key %s", key)
                        .anyMatch(n -> n >= acknowledgedBefore - 10);
            }
            assertThat(restored.err()).doesNotContain("ERROR").doesNotContain("is removed");
        }
    }

    private static List<String> read(RawClient client, String topic, int partition) throws IOException {
        List<String> values = new ArrayList<>();
        long end = BrokerTestBase.latestOffset(client, topic, partition);
        for (long next = 0; next < end; ) {
            JsonNode records =
                    BrokerTestBase.fetchJson(client, topic, partition, next).get("records");
            assertThat(records).as("records from offset %s on", next).isNotEmpty();
            values.addAll(records.findValuesAsText("value"));
            next = records.get(records.size() - 1).get("offset").asLong() + 1;
        }
        return values;
    }

    /** What the script complains of. */
    private String run(Path data, Path copy) throws IOException, InterruptedException {
        Path output = folder.resolve("output");
        Process script = new ProcessBuilder("sh", SCRIPT.toString(), data.toString(), copy.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        assertThat(script.waitFor(60, TimeUnit.SECONDS)).isTrue();
        String complaint = Files.readString(output);
        assertThat(script.exitValue()).as(complaint).isEqualTo(complaint.isEmpty() ? 0 : 1);
        return complaint;
    }
}
