package io.minikafka.it.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What docs/operate/backup.md promises of {@code config/backup.sh}. */
@Timeout(value = 180, unit = TimeUnit.SECONDS)
@Tag("process")
@Tag("black-box")
final class BackupTest {
    private static final Path SCRIPT = Path.of("..", "config", "backup.sh").toAbsolutePath();

    private static final List<String> SIDES = List.of("debits", "credits");

    @TempDir
    private Path folder;

    private volatile int acknowledged;
    private volatile boolean enough;

    @ParameterizedTest
    @ValueSource(strings = {"os", "commit"})
    void aCopyOfARunningBrokerHasAllThatWasAcknowledgedBefore(String flushPolicy) throws Exception {
        Path data = folder.resolve("data");
        try (BrokerProcess broker = BrokerProcess.start(
                data,
                "--set",
                "log.retention.check.interval.ms=500",
                "--set",
                "log.cleaner.backoff.ms=500",
                "--set",
                "log.flush.policy=" + flushPolicy)) {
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
    void aCopyHasEachTransactionWholeOrNotAtAll() throws Exception {
        Path data = folder.resolve("data");
        List<Path> copies = List.of(folder.resolve("copy-1"), folder.resolve("copy-2"), folder.resolve("copy-3"));
        try (BrokerProcess broker = BrokerProcess.start(data)) {
            CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> writeTransactions(broker));
            for (Path copy : copies) {
                int wanted = acknowledged + 200;
                await().atMost(60, TimeUnit.SECONDS).until(() -> acknowledged >= wanted || writer.isDone());
                assertThat(run(data, copy)).isEmpty();
            }
            enough = true;
            writer.get(30, TimeUnit.SECONDS);
        } finally {
            enough = true;
        }

        for (Path copy : copies) {
            try (BrokerProcess restored = BrokerProcess.start(copy);
                    MiniKafkaProducer<String, String> next = transactional(restored)) {
                next.initTransactions(); // ends the transaction that the copy has caught open
                next.beginTransaction();
                SIDES.forEach(topic -> next.send(new ProducerRecord<>(topic, "end")));
                next.commitTransaction();

                assertThat(committed(restored, SIDES.get(0)))
                        .hasSizeGreaterThan(100)
                        .isEqualTo(committed(restored, SIDES.get(1)));
            }
        }
    }

    private static MiniKafkaProducer<String, String> transactional(BrokerProcess broker) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", "127.0.0.1:" + broker.address().getPort(), "transactional.id", "transfers");
        return new MiniKafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /** The records are large, so that transactions end while a log is copied. */
    private void writeTransactions(BrokerProcess broker) {
        try (MiniKafkaProducer<String, String> producer = transactional(broker)) {
            producer.initTransactions();
            for (int n = 0; !enough; n++) {
                producer.beginTransaction();
                for (String topic : SIDES) {
                    producer.send(new ProducerRecord<>(topic, "k".repeat(50_000), Integer.toString(n)));
                }
                producer.flush();
                if (n % 5 == 0) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
                acknowledged = n + 1;
            }
        }
    }

    private static List<String> committed(BrokerProcess broker, String topic) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", "127.0.0.1:" + broker.address().getPort(),
                "isolation.level", "read_committed",
                "auto.offset.reset", "earliest");
        List<String> values = new ArrayList<>();
        try (MiniKafkaConsumer<String, String> consumer =
                new MiniKafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            await().atMost(60, TimeUnit.SECONDS)
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> {
                        consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                        return values.contains("end");
                    });
        }
        return values;
    }

    @Test
    void aDataDirectoryIsCopiedThroughALinkButALinkInsideItIsRefused() throws Exception {
        Path data = stoppedBroker();
        Path link = Files.createSymbolicLink(folder.resolve("link"), data);

        assertThat(run(link, folder.resolve("copy"))).isEmpty();
        assertThat(folder.resolve("copy/orders-0/0.log")).exists();

        Files.createSymbolicLink(data.resolve("moved-0"), Files.createDirectory(folder.resolve("other-disk")));
        assertThat(run(data, folder.resolve("second"))).contains("moved-0 is a symbolic link");
    }

    /** With transactions, the script copies in another way. */
    @ParameterizedTest
    @ValueSource(strings = {"payments-0", "__transaction_state-0"})
    void theLostAndFoundOfAVolumeIsLeftOut(String partition) throws Exception {
        Path data = stoppedBroker();
        Files.createFile(Files.createDirectory(data.resolve(partition)).resolve("0.log"));
        Path found = Files.createDirectory(data.resolve("lost+found"));
        Files.createSymbolicLink(found.resolve("#12"), Files.createFile(found.resolve("0.log")));

        assertThat(run(data, folder.resolve("copy"))).isEmpty();

        assertThat(folder.resolve("copy/" + partition + "/0.log")).exists();
        assertThat(folder.resolve("copy/lost+found")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"payments-0", "__transaction_state-0"})
    void aFileThatCannotBeLinkedIsNamed(String partition) throws Exception {
        Path data = stoppedBroker();
        Files.createDirectory(data.resolve(partition));
        Path errors = folder.resolve("errors");
        ProcessBuilder backup = withCp("case $* in *orders-0*) echo orders-0/0.log: denied >&2; exit 1 ;; esac", data);

        assertThat(backup.redirectError(errors.toFile()).start().waitFor()).isOne();

        assertThat(errors).content().contains("cannot make hard links").containsOnlyOnce("orders-0/0.log: denied");
    }

    @Test
    void aBackupThatFailsLeavesNothingThatLooksLikeACopy() throws Exception {
        ProcessBuilder backup = withCp("case $* in *topics.json\\ *copy*) exit 1 ;; esac", stoppedBroker());

        assertThat(backup.start().waitFor()).isOne();

        try (Stream<Path> left = Files.list(folder)) {
            assertThat(left).noneMatch(path -> path.getFileName().toString().startsWith("copy"));
        }
    }

    @Test
    void aSecondBackupWaitsInsteadOfDeletingTheLinksOfTheFirst() throws Exception {
        Path data = stoppedBroker();

        assertThat(withCp(
                                "[ -n \"${SECOND:-}\" ] || [ $1 != -a ] || SECOND=yes timeout 1 %s %s %s/second || true"
                                        .formatted(SCRIPT, data, folder),
                                data)
                        .start()
                        .waitFor())
                .isZero();

        assertThat(folder.resolve("copy/orders-0/0.log")).exists();
    }

    @Test
    void schemasAreCopiedAfterTheRecordsThatNameThem() throws Exception {
        Path calls = folder.resolve("calls");
        ProcessBuilder backup = withCp("echo \"$*\" >>\"$CALLS\"", stoppedBroker());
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

    private Path stoppedBroker() throws IOException {
        Path data = Files.createDirectory(folder.resolve("data"));
        for (String name : List.of("meta.json", "topics.json", "orders-0/0.log", "__schemas-0/0.log")) {
            Files.createDirectories(data.resolve(name).getParent());
            Files.createFile(data.resolve(name));
        }
        return data;
    }

    /** The script with the target {@code copy}, and with a {@code cp} that runs this line first. */
    private ProcessBuilder withCp(String line, Path data) throws IOException {
        Path cp = Files.createDirectory(folder.resolve("bin")).resolve("cp");
        Files.writeString(cp, "#!/bin/sh\n" + line + "\nexec /bin/cp \"$@\"\n");
        assertThat(cp.toFile().setExecutable(true)).isTrue();
        ProcessBuilder backup = new ProcessBuilder(
                SCRIPT.toString(), data.toString(), folder.resolve("copy").toString());
        backup.environment().merge("PATH", cp.getParent().toString(), (old, first) -> first + ":" + old);
        return backup;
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
