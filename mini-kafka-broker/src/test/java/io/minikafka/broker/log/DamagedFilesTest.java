package io.minikafka.broker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.TestCluster;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.log.producer.TransactionGuard;
import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.log.recovery.Damage;
import io.minikafka.broker.log.segment.OpenTransaction;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.Inodes;
import io.minikafka.broker.topic.Topics;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.testing.Seeds;
import io.netty.util.concurrent.DefaultEventExecutor;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No state of one partition's files stops the broker, harms another partition, or loses records without a word. */
@Timeout(300)
@Tag("slow")
final class DamagedFilesTest {
    private static final int EPOCHS = 3;

    private enum Damage {
        EMPTY,
        CUT,
        DELETE
    }

    private enum Stop {
        CLEAN,
        KILLED,
        KILLED_BEFORE_A_CHECKPOINT
    }

    /** What a log has, apart from its batches. */
    private record Derived(CommittedView committed, List<EpochEnd> epochs, List<String> producers) {
        static Derived of(PartitionLog log) {
            return new Derived(
                    CommittedView.read(log, log.logStartOffset(), 300),
                    IntStream.range(0, EPOCHS).mapToObj(log.epochs()::endOf).toList(),
                    log.transactions().producers().stream()
                            .map(it -> it.producerId() + " " + it.producerEpoch() + " " + it.lastSequence())
                            .sorted()
                            .toList());
        }
    }

    @TempDir
    private Path temporary;

    private final FileSystem disk = new FaultyDisk();
    private NavigableMap<Long, ByteBuffer> batches;
    private Derived derived;
    private int copies;

    @Test
    void eachFileIsEmptiedCutAndDeletedInTurn() throws IOException {
        long seed = Seeds.one();
        Random random = new Random(seed);
        Path original = write(random);
        List<Path> files = disk.list(original.resolve("orders-0"));
        assertThat(files.stream().map(file -> file.getFileName().toString().replaceFirst("^\\d+", "")))
                .contains(".log", ".index", ".timeindex", ".txnindex", ".snapshot", LeaderEpochs.FILE, LogStart.FILE);

        for (Path file : files) {
            for (Damage damage : Damage.values()) {
                Stop stop = Stop.values()[random.nextInt(Stop.values().length)];
                for (Stop each : isSegment(file) ? Stop.values() : new Stop[] {stop}) {
                    Path data = copy(original, each);
                    Path damaged = data.resolve(original.relativize(file));
                    apply(damage, damaged, random);
                    check(data, damaged, "seed " + seed + ": " + damage + " " + file.getFileName() + ", " + each);
                }
            }
        }
    }

    private Path write(Random random) throws IOException {
        Path data = temporary.resolve("original");
        try (FolderBroker broker = FolderBroker.start(data, disk)) {
            broker.create("other", "a", "b");
            PartitionLog log = broker.create("orders");
            RandomTransactions transactions = new RandomTransactions(random);
            for (int epoch = 0; epoch < EPOCHS; epoch++) {
                log.append(Batches.batch(9, (short) 0, epoch, System.currentTimeMillis(), "idempotent"), epoch);
                abort(log, 10 + epoch);
                for (int i = 0; i < 9; i++) {
                    transactions.next(log, 5, "value " + i);
                }
            }
            for (OpenTransaction open : log.transactions().open()) {
                end(log, open.producerId(), open.producerEpoch(), true);
            }
            log.deleteRecordsBefore(1);
            batches = readable(log);
            derived = Derived.of(log);
        }
        return data;
    }

    private static void abort(PartitionLog log, long producerId) {
        List<TransactionGuard> guards =
                log.transactions().guard(producerId, (short) 0, 2).stream().toList();
        log.append(Batches.transactional(producerId, 0, 0, "aborted"), 0, guards);
        end(log, producerId, 0, false);
    }

    private static void end(PartitionLog log, long producerId, int epoch, boolean committed) {
        log.transactions().append(new TransactionMarker(producerId, (short) (epoch + 1), committed, 0, 2), 0);
    }

    private Path copy(Path original, Stop stop) throws IOException {
        Path data = temporary.resolve("copy-" + copies++);
        try (Stream<Path> paths = Files.walk(original)) {
            for (Path path : paths.filter(it -> !it.endsWith("disk-reserve")).toList()) {
                Inodes.keep(Files.copy(path, data.resolve(original.relativize(path))));
            }
        }
        if (stop != Stop.CLEAN) {
            Files.delete(data.resolve("clean-shutdown"));
        }
        if (stop == Stop.KILLED_BEFORE_A_CHECKPOINT) {
            Files.delete(data.resolve("recovery-point-offset-checkpoint"));
        }
        return data;
    }

    private static void apply(Damage damage, Path file, Random random) throws IOException {
        byte[] content = Files.readAllBytes(file);
        switch (damage) {
            case EMPTY -> Files.write(file, new byte[0]);
            case CUT -> Files.write(file, Arrays.copyOf(content, random.nextInt(Math.max(1, content.length))));
            case DELETE -> Files.delete(file);
        }
    }

    private void check(Path data, Path damaged, String what) throws IOException {
        try (CapturedLog said = new CapturedLog();
                FolderBroker broker = FolderBroker.start(data, disk)) {
            assertThat(broker.values("other")).as(what).containsExactly("a", "b");
            PartitionLog log = broker.log("orders");
            assertThat(log.durability().outOfService()).as(what).isEmpty();
            NavigableMap<Long, ByteBuffer> left = readable(log);
            Optional<Long> firstLost = batches.keySet().stream()
                    .filter(offset -> !batches.get(offset).equals(left.get(offset)))
                    .findFirst();
            if (firstLost.isPresent()) {
                assertThat(isSegment(damaged)).as(what).isTrue();
                awaitWarning(said, firstLost.get(), what);
            } else if (!damaged.endsWith(LogStart.FILE)) { // without it, deleted records come back
                assertThat(Derived.of(log)).as(what).isEqualTo(derived);
            }
            long offset = log.append(Batches.batch(1, "new"), 0).baseOffset();
            assertThat(Batches.values(Batches.read(log, offset, 1000))).as(what).containsExactly("new");
        }
        disk.delete(data.resolve("disk-reserve"));
    }

    /** The first record is deleted, so a message about offset 0 names the loss of the second, too. */
    private static void awaitWarning(CapturedLog said, long firstLost, String what) {
        String offset = firstLost == 1 ? "[01]" : Long.toString(firstLost);
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .ignoreExceptions() // the storage thread may be logging
                .untilAsserted(() -> assertThat(said.warnings())
                        .as(what)
                        .anyMatch(warning -> warning.matches("orders-0: .*offsets? " + offset + "\\b.*")));
    }

    private static boolean isSegment(Path file) {
        return SegmentFiles.baseOffset(file, SegmentFiles.LOG).isPresent();
    }

    /** The whole batches that a consumer gets if it asks for each offset. */
    private static NavigableMap<Long, ByteBuffer> readable(PartitionLog log) {
        NavigableMap<Long, ByteBuffer> found = new TreeMap<>();
        for (long offset = log.logStartOffset(); offset < log.logEndOffset(); offset++) {
            try (LogRegion region = log.read(offset, 1, log.logEndOffset())) {
                ByteBuffer batch = region.isEmpty() ? ByteBuffer.allocate(0) : region.readFully();
                if (batch.remaining() >= RecordBatch.HEADER_BYTES) {
                    found.put(batch.getLong(RecordBatch.BASE_OFFSET_AT), batch);
                }
            } catch (BrokerException e) {
                assertThat(e.code()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
            }
        }
        return found;
    }

    @Test
    void aReplicaThatCannotBeOpenedKeepsItsFilesUntilTwoOthersAreInSync() throws IOException {
        try (TestCluster cluster = new TestCluster(temporary, 3, Map.of("offsets.topic.num.partitions", "1"));
                CapturedLog said = new CapturedLog()) {
            cluster.start(1, 2, 3);
            Topics.Spec spec = new Topics.Spec("orders", 1, 3, Map.of(), List.of(List.of(3, 1, 2)), Optional.empty());
            cluster.broker(3).state().topics().create(Access.BROKER, spec).join();
            cluster.stop(3);
            Path swap = Files.writeString(cluster.dataFolder(3).resolve("orders-0/compaction-swap"), "");
            cluster.stop(2);

            cluster.start(3);

            assertThat(cluster.broker(3).state().registry().offlineReplicas()).containsExactly(TestLog.PARTITION);
            await().atMost(Duration.ofMinutes(1))
                    .ignoreExceptions() // a broker may be logging
                    .until(() -> said.warnings().stream()
                                    .filter(warning -> warning.startsWith("orders-0 is out of service"))
                                    .count()
                            == 2);
            assertThat(isr(cluster, "orders")).containsExactly(1);
            assertThat(swap).exists();

            cluster.start(2);

            await().atMost(Duration.ofMinutes(1))
                    .until(() -> isr(cluster, "orders").size() == 3);
            assertThat(cluster.dataFolder(3).resolve("orders-0.0-stray/compaction-swap"))
                    .exists();
        }
    }

    private static List<Integer> isr(TestCluster cluster, String topic) {
        return cluster.quorum().image().existing(topic).replicas().get(0).isr();
    }

    @Test
    void internalPartitionsThatCannotBeOpenedAreNotTakenForEmptyOnes() throws IOException {
        Path data = temporary.resolve("data");
        try (FolderBroker broker = FolderBroker.start(data, disk)) {
            broker.create("other", "a");
            broker.broker()
                    .state()
                    .topics()
                    .createInternal(new Topics.Spec("__transaction_state", 1, -1, Map.of()))
                    .join();
        }
        Files.writeString(data.resolve("__consumer_offsets-0/compaction-swap"), "");
        Files.writeString(data.resolve("__transaction_state-0/compaction-swap"), "");

        try (CapturedLog said = new CapturedLog();
                FolderBroker broker = FolderBroker.start(data, disk)) {
            assertThat(broker.values("other")).containsExactly("a");
            await().ignoreExceptions()
                    .untilAsserted(() -> assertThat(said.warnings())
                            .filteredOn(warning -> warning.contains("cannot be loaded now"))
                            .hasSize(2));
        }
    }

    @Test
    void anExceptionInATaskOfOneLogLeavesTheStorageThreadRunning() {
        EventExecutor storage = new DefaultEventExecutor();
        try (CapturedLog said = new CapturedLog()) {
            TestLogs.context(disk, BrokerClock.system(), storage).onStorageThread(TestLog.PARTITION, () -> {
                throw new IndexOutOfBoundsException();
            });

            assertThat(storage.submit(() -> {})).succeedsWithin(Duration.ofSeconds(30));
            assertThat(said.warnings()).containsExactly("orders-0: a task in the background has failed");
        } finally {
            storage.shutdownGracefully(0, 5, TimeUnit.SECONDS).syncUninterruptibly();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"compaction-swap", "00000000000000000001.log/file", "00000000000000000000.tmp/file"})
    void aLogThatCannotBeOpenedIsOutOfServiceUntilItIsRepaired(String obstacle) throws IOException {
        Path data = temporary.resolve("data");
        try (FolderBroker broker = FolderBroker.start(data, disk)) {
            broker.create("other", "a");
            broker.create("orders", "x");
        }
        Path file = data.resolve("orders-0").resolve(obstacle);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "nonsense");

        try (FolderBroker broker = FolderBroker.start(data, disk)) {
            assertThat(broker.values("other")).containsExactly("a");
            assertThatThrownBy(() -> broker.log("orders").append(Batches.batch(1, "y"), 0))
                    .hasMessageContaining("orders-0 is out of service")
                    .hasMessageContaining(Path.of(obstacle).getName(0).toString());
        }

        disk.deleteFolder(data.resolve("orders-0").resolve(Path.of(obstacle).getName(0)));
        try (FolderBroker broker = FolderBroker.start(data, disk)) {
            assertThat(broker.values("orders")).containsExactly("x");
        }
    }
}
