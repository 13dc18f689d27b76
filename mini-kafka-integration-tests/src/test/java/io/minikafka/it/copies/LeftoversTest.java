package io.minikafka.it.copies;

import static io.minikafka.it.BrokerTestBase.awaitGroups;
import static io.minikafka.it.BrokerTestBase.createTopic;
import static io.minikafka.it.BrokerTestBase.fetchJson;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.Broker;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.tool.ExitStatus;
import io.minikafka.broker.tool.LeaveCluster;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import io.minikafka.it.copies.MixedWork.Entry;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each kind of leftover and of missing file, which {@link RandomCopiesTest} meets only by chance. */
@Timeout(value = 180, unit = TimeUnit.SECONDS)
final class LeftoversTest {
    private static final String COMPACT =
            "{'cleanup.policy':'compact','segment.bytes':'1024','min.cleanable.dirty.ratio':'0.001','delete.retention.ms':'0'}";
    private static final String SMALL = "{'segment.bytes':'1024'}";
    private static final String LARGE = "x".repeat(600);

    enum LastPass {
        STOPPED,
        KILLED,
        STOPPED_PREVIOUS_RELEASE
    }

    private Path source;
    private Path copy;
    private Broker broker;
    private RawClient client;

    @BeforeEach
    void startSource(@TempDir Path folder) throws IOException {
        source = folder.resolve("source");
        copy = folder.resolve("copy");
        start("20");
    }

    private void start(String intervalMs) throws IOException {
        broker = TestBroker.start(
                source,
                "offsets.topic.num.partitions=1",
                "log.cleaner.backoff.ms=" + intervalMs,
                "log.retention.check.interval.ms=" + intervalMs,
                "log.flush.offset.checkpoint.interval.ms=" + intervalMs);
        client = new RawClient(broker.address());
        awaitGroups(client);
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        broker.close();
    }

    /** Without checkpoints, the journal keeps its entries. */
    private void restartWithoutCheckpoints() throws IOException {
        stop();
        start("3600000");
    }

    @ParameterizedTest
    @EnumSource
    void anOldJournalDoesNotOverwriteACompactedSegment(LastPass last) throws Exception {
        restartWithoutCheckpoints();
        createTopic(client, "t", 1, COMPACT);
        produce("a", "old");
        produce("b", "old");
        Directories.copy(source, copy);
        stop();
        start("20");
        produce("a", "new");
        produce("b", "new");
        awaitFirstOffset(2);
        if (last == LastPass.KILLED) { // as if both passes had copied the same run, and nothing named its files
            deleteAll(copy, "generation.");
        }

        lastPass(last);

        if (last == LastPass.KILLED) {
            Path meta = copy.resolve("meta.json");
            Files.writeString(meta, Files.readString(meta).replace("journalIds", "unknown"));
        }
        try (StartedCopy started = new StartedCopy(copy)) {
            assertThat(started.read("t").headMap(4L))
                    .isEqualTo(Map.of(2L, new Entry("a", "new"), 3L, new Entry("b", "new")));
            assertThat(started.losses()).isEmpty();
        }
        assertThat(last == LastPass.KILLED
                        || !names(copy.resolve("leftovers"), ".journal").isEmpty())
                .isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void segmentsThatCompactionHasMergedDoNotBringDeletedKeysBack(LastPass last) throws Exception {
        createTopic(client, "t", 1, COMPACT);
        for (int i = 0; i < 4; i++) {
            produce("customer " + i, LARGE);
        }
        Directories.copy(source, copy);
        for (int i = 0; i < 4; i++) {
            produce("customer " + i, null);
        }
        awaitFirstOffset(8);
        await().until(() -> {
            produce("filler", LARGE);
            return !Files.exists(source.resolve("t-0/00000000000000000002.log"));
        });

        lastPass(last);

        try (StartedCopy started = new StartedCopy(copy)) {
            assertThat(started.read("t").values())
                    .isNotEmpty()
                    .allMatch(entry -> entry.key().equals("filler"));
        }
        assertThat(copy.resolve("leftovers/t-0/00000000000000000002.log")).exists();
    }

    @ParameterizedTest
    @EnumSource(names = {"STOPPED", "KILLED"})
    void segmentsThatRetentionHasDeletedStayDeleted(LastPass last) throws Exception {
        createTopic(client, "t", 1, "{'segment.bytes':'1024','retention.bytes':'2000'}");
        produce("k", LARGE);
        produce("k", LARGE);
        Directories.copy(source, copy);
        for (int i = 0; i < 6; i++) {
            produce("k", LARGE);
        }
        await().until(() -> names(source.resolve("t-0"), ".log").size() == 3);

        lastPass(last);

        try (StartedCopy started = new StartedCopy(copy)) {
            assertThat(started.read("t").keySet()).containsExactly(5L, 6L, 7L);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"STOPPED", "STOPPED_PREVIOUS_RELEASE"})
    void theFilesOfADeletedTopicAreNotPartOfItsSuccessor(LastPass last) throws Exception {
        createTopic(client, "t", 1, SMALL);
        for (int i = 0; i < 6; i++) {
            produce("old", LARGE);
        }
        client.call("deleteRecords", "{partitions:[{topic:'t',partition:0,offset:3}]}");
        Directories.copy(source, copy);
        client.call("deleteTopics", "{topics:['t']}");
        createTopic(client, "t", 1, SMALL);
        produce("new", "1");
        produce("new", "2");

        lastPass(last);

        try (StartedCopy started = new StartedCopy(copy)) {
            assertThat(started.read("t").values()).containsExactly(new Entry("new", "1"), new Entry("new", "2"));
            assertThat(started.offset("t", "latest")).isEqualTo(2);
        }
    }

    @Test
    void aStoppedBackupThatIsCopiedOntoItsOriginalIsTheState() throws Exception {
        createTopic(client, "t", 1, SMALL);
        produce("k", "saved");
        stop();
        Directories.copy(source, copy);
        start("20");
        produce("k", LARGE);
        produce("k", LARGE);
        createTopic(client, "later", 1);
        stop();

        CopyTool.CP.copy(copy, source, false);

        try (StartedCopy started = new StartedCopy(source)) {
            assertThat(started.read("t").values()).containsExactly(new Entry("k", "saved"));
        }
        assertThat(source.resolve("leftovers/later-0")).isDirectory();
    }

    @Test
    void aBackupFromBeforeTheUpgradeThatIsCopiedOntoItsOriginalIsTheState() throws Exception {
        createTopic(client, "t", 1, SMALL);
        produce("k", LARGE);
        lastPass(LastPass.STOPPED_PREVIOUS_RELEASE);
        start("20");
        produce("later", LARGE);
        stop();

        Directories.copy(copy, source);

        try (StartedCopy started = new StartedCopy(source)) {
            assertThat(started.read("t").values()).extracting(Entry::key).containsExactly("k");
        }
    }

    @Test
    void aRunningCopyOntoAStoppedOneIsRefusedUntilTheSourceIsCopiedStopped() throws Exception {
        createTopic(client, "t", 1);
        stop();
        Directories.copy(source, copy);
        start("20");
        produce("k", "v");
        Directories.copy(source, copy);

        assertThatThrownBy(() -> new StartedCopy(copy).close()).hasMessageContaining("mixes two states");

        lastPass(LastPass.STOPPED);
        try (StartedCopy started = new StartedCopy(copy)) {
            assertThat(started.read("t")).hasSize(1);
        }
    }

    @Test
    void anIncompleteCopyOfAStoppedBrokerIsRefusedUntilItsLossIsAccepted() throws Exception {
        createTopic(client, "t", 1);
        produce("k", "copied");
        Path segment = Path.of("t-0", "00000000000000000000.log");
        byte[] part = Files.readAllBytes(source.resolve(segment));
        produce("k", "not copied");
        stop();
        Directories.copy(source, copy);
        Files.write(copy.resolve(segment), part);

        assertThatThrownBy(() -> new StartedCopy(copy).close())
                .hasMessageContainingAll("incomplete copy", "t-0", "Copy the source again");

        Files.delete(copy.resolve("clean-shutdown"));
        try (StartedCopy started = new StartedCopy(copy)) {
            assertThat(started.read("t")).hasSize(1);
        }
    }

    @Test
    void aJournalThatIsAheadOfItsSegmentsLeavesNoHoleAndReportsTheLostEnd() throws Exception {
        createTopic(client, "t", 1);
        produce("k", "copied");
        Path segment = Path.of("t-0", "00000000000000000000.log");
        byte[] early = Files.readAllBytes(source.resolve(segment));
        produce("k", "in neither");
        restartWithoutCheckpoints();
        produce("k", "in the journal");
        Directories.copy(source, copy);
        Files.write(copy.resolve(segment), early);
        Files.delete(copy.resolve("recovery-point-offset-checkpoint"));

        try (StartedCopy started = new StartedCopy(copy)) {
            assertThat(started.read("t").values()).containsExactly(new Entry("k", "copied"));
            assertThat(started.losses()).singleElement().asString().contains("begins again at offset 1");
        }
    }

    @Test
    void aCopyWithoutAnEmptyJournalReportsNoLoss() throws Exception {
        createTopic(client, "t", 1);
        produce("k", "v");
        Directories.copy(source, copy);
        FileSystem.local().deleteFolder(copy.resolve("journal"));

        try (StartedCopy started = new StartedCopy(copy)) {
            assertThat(started.read("t")).hasSize(1);
            assertThat(started.losses()).isEmpty();
        }
    }

    @Test
    void aCopyOfARunningBrokerCountsAsAPowerFailureUntilThatIsKnown() throws Exception {
        Directories.copy(source, copy);

        for (boolean isKnown : List.of(false, false, true)) {
            try (DataFolder folder = DataFolder.open(copy, 1, FileSystem.local())) {
                assertThat(folder.lostLastWrites()).isTrue();
                if (isKnown) {
                    folder.leftoversAreGone();
                    folder.lostWritesAreKnown();
                }
            }
        }

        try (DataFolder folder = DataFolder.open(copy, 1, FileSystem.local())) {
            assertThat(folder.lostLastWrites()).isFalse();
        }
        Files.delete(copy.resolve("origin.mark")); // as after the rollback of a snapshot
        try (DataFolder folder = DataFolder.open(copy, 1, FileSystem.local())) {
            assertThat(folder.lostLastWrites()).isTrue();
            assertThat(folder.isCopy()).isFalse();
        }
    }

    @Test
    void aNewProducerDoesNotGetAnIdThatOnlyTheLogsOfTheCopyKnow() throws Exception {
        createTopic(client, "t", 1);
        Path early = Files.copy(source.resolve("topics.json"), source.resolveSibling("early"));
        send(TestBroker.addressOf(broker), "first");
        Directories.copy(source, copy);
        Files.copy(early, copy.resolve("topics.json"), StandardCopyOption.REPLACE_EXISTING);
        String usedPort = "port=" + broker.address().getPort(); // ends a start after the replay
        assertThatThrownBy(() -> TestBroker.start(copy, usedPort).close()).hasMessageContaining("in use");

        try (StartedCopy started = new StartedCopy(copy)) {
            send(started.address(), "second");

            assertThat(started.read("t").values()).extracting(Entry::value).containsExactly("first", "second");
        }
    }

    @Test
    void aCopyOfARollbackKeepsTheJournalThatThePreviousReleaseHasBegun() throws Exception {
        restartWithoutCheckpoints();
        createTopic(client, "t", 1);
        produce("k", "v");
        Directories.copy(source, copy);
        Files.write(copy.resolve("t-0/00000000000000000000.log"), new byte[0]);
        Path meta = copy.resolve("meta.json");
        Files.writeString(meta, Files.readString(meta).replaceAll("\\[.*]", "[\"00\"]"));

        try (StartedCopy started = new StartedCopy(copy)) {
            assertThat(started.read("t")).hasSize(1);
        }
    }

    @Test
    void aToolDoesNotListLeftoversAsTheState() throws Exception {
        createTopic(client, "t", 1, SMALL);
        for (int i = 0; i < 4; i++) {
            produce("old", LARGE);
        }
        Directories.copy(source, copy);
        client.call("deleteTopics", "{topics:['t']}");
        createTopic(client, "t", 1, SMALL);
        produce("new", "1");
        lastPass(LastPass.STOPPED_PREVIOUS_RELEASE);

        PrintStream ignored = new PrintStream(OutputStream.nullOutputStream());
        String[] options = {"--broker-id", "1", "--data-dir", copy.toString()};
        assertThat(LeaveCluster.run(options, ignored, ignored, () -> null))
                .isEqualTo(ExitStatus.FAILED); // it is in no cluster

        try (StartedCopy started = new StartedCopy(copy)) {
            assertThat(started.read("t").values()).containsExactly(new Entry("new", "1"));
        }
    }

    /** Hard links stand for a tool that keeps the times of creation on Windows. */
    @Test
    void twoMarkersThatSeemToBeInPlaceExposeACopy() throws Exception {
        createTopic(client, "deleted", 1);
        Directories.copy(source, copy);
        deleteAll(copy, "generation.");
        linkMarker();
        client.call("deleteTopics", "{topics:['deleted']}");
        stop();
        Directories.copy(source, copy);
        Files.delete(copy.resolve(names(source, "generation.").getFirst()));
        linkMarker();

        new StartedCopy(copy).close();

        assertThat(copy.resolve("leftovers/deleted-0")).isDirectory();
    }

    private void linkMarker() throws IOException {
        Path marker = names(source, "generation.").getFirst();
        Files.createLink(copy.resolve(marker), source.resolve(marker));
    }

    private static void send(String address, String value) throws Exception {
        try (MiniKafkaProducer<String, String> producer = new MiniKafkaProducer<>(
                Map.of("bootstrap.servers", address), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("t", "k", value)).get();
        }
    }

    private void lastPass(LastPass last) throws IOException {
        if (last != LastPass.KILLED) {
            stop();
        }
        List<String> before;
        do {
            before = Directories.layout(source);
            Directories.copy(source, copy);
        } while (!before.equals(Directories.layout(source)));
        if (last == LastPass.STOPPED_PREVIOUS_RELEASE) {
            deleteAll(copy, "generation.");
            Files.write(copy.resolve("clean-shutdown"), new byte[0]);
        }
    }

    private void awaitFirstOffset(int offset) {
        await().until(() -> {
            produce("filler", LARGE);
            return fetchJson(client, "t", 0, 0).at("/records/0/offset").asInt() >= offset;
        });
    }

    private void produce(String key, String value) throws IOException {
        String record = "{key:'" + key + "',value:" + (value == null ? null : "'" + value + "'") + "}";
        assertThat(client.call("produce", "{partitions:[{topic:'t',partition:0,records:[" + record + "]}]}")
                        .result()
                        .findValues("error"))
                .isEmpty();
    }

    private static List<Path> names(Path folder, String part) throws IOException {
        return Directories.list(folder).stream()
                .filter(path ->
                        path.toString().contains(part) && !path.toString().endsWith(".deleted"))
                .toList();
    }

    private static void deleteAll(Path folder, String part) throws IOException {
        for (Path name : names(folder, part)) {
            Files.delete(folder.resolve(name));
        }
    }
}
