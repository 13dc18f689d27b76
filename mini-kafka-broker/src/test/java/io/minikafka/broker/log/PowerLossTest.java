package io.minikafka.broker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.disk.PowerLossDisk;
import io.minikafka.broker.log.segment.FlushConfig;
import io.minikafka.broker.log.segment.FlushPolicy;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import io.minikafka.common.record.TimestampType;
import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random writes, rolls, flushes, deletions and restarts of logs on a disk whose fsyncs may fail. The power fails at a
 * random change, also during recovery. Records that the flush policy has promised must be there, byte for byte. Any
 * further records must be those that were appended next.
 */
@Tag("slow")
final class PowerLossTest {
    private static final int SEEDS = 20;
    private static final int LIVES = 4;
    private static final int STATES = 2; // of one disk after one cut
    private static final LogConfig SEGMENTS = new LogConfig(6000, 60_000, 300, 1 << 20, TimestampType.CREATE_TIME);

    @TempDir
    private Path temporary;

    private final Queue<Runnable> storageTasks = new ArrayDeque<>();
    private final ManualFlushThreads flushThreads = new ManualFlushThreads();
    private final List<Model> models = new ArrayList<>();
    private Random random;
    private PowerLossDisk disk;
    private DataFolder folder;
    private LogManager logs;
    private int disks;

    /** What was appended to the log of one topic, and how much of it was promised to stay. */
    private final class Model {
        private final TopicPartition partition;
        private final LogConfig config;
        private List<ByteBuffer> batches = new ArrayList<>();
        private long promised;
        private long recordsEnd; // after it, recovery may have put an empty batch
        private int topicId;
        private long start;
        private long nextStart; // where the log begins if the power did not fail too early
        private PartitionLog log;

        Model(FlushPolicy policy) {
            this.partition = new TopicPartition(policy.name(), 0);
            this.config = SEGMENTS.with(policy == FlushPolicy.OS ? FlushConfig.OS : new FlushConfig(policy, 20, 10));
        }

        void open() {
            log = logs.openLog(partition, TestLogs.unreplicated("topic" + topicId, config));
            LogView view = log.view();
            int last = view.segmentCount() - 1;
            boolean endsEmpty =
                    last > 0 && view.bytesOf(last) == 0 && view.bytesOf(last - 1) == RecordBatch.HEADER_BYTES;
            recordsEnd = endsEmpty ? view.segment(last - 1).baseOffset() : Long.MAX_VALUE;
            if (nextStart == 0 && promised == 0 && log.logStartOffset() > 0) {
                forgetFirstSegments();
            }
        }

        /** The directory of a new log is synced with its first records. Until then, it can lose any of its files. */
        private void forgetFirstSegments() {
            start = log.logStartOffset();
            nextStart = start;
            ByteBuffer all = Batches.together(batches.toArray(ByteBuffer[]::new));
            batches = new ArrayList<>(
                    List.of(all.position(bytesBefore(all, start)).slice()));
        }

        void append() {
            ByteBuffer appended;
            if (random.nextInt(3) == 0) {
                String value = "t".repeat(random.nextInt(300));
                appended = new RandomTransactions(random)
                        .next(log, TestClock.standing().millis(), value);
            } else {
                appended = randomBatches();
                log.append(appended, 0);
            }
            batches.add(appended);
            long end = log.logEndOffset();
            log.durability().whenDurable(end).thenRun(() -> promised = Math.max(promised, end));
        }

        void follow() {
            ByteBuffer sent = randomBatches();
            long offset = log.logEndOffset();
            int leaderEpoch = Math.max(0, log.epochs().latest()) + random.nextInt(2);
            for (RecordBatch batch : RecordBatches.in(sent)) {
                batch.assign(offset, leaderEpoch);
                offset = batch.nextOffset();
            }
            log.replica().append(sent);
            batches.add(sent);
            long end = offset;
            log.durability().whenDurable(end).thenRun(() -> promised = Math.max(promised, end));
        }

        /** From when this begins, the log may have less, but no gaps; from when it ends, the removed records may not return. */
        void cut() {
            long offset = log.logEndOffset() - random.nextLong(Math.min(20, log.logEndOffset() - start) + 1);
            promised = Math.min(Math.max(promised, Math.min(log.durability().durableOffset(), recordsEnd)), offset);
            log = null; // if the power fails now, the old one does not know what is left
            log = logs.cutTo(partition, offset);
            ByteBuffer all = Batches.together(batches.toArray(ByteBuffer[]::new));
            batches = new ArrayList<>(List.of(all.limit(bytesBefore(all, log.logEndOffset()))));
            promised = Math.min(promised, log.logEndOffset());
        }

        void restart() {
            promised = start;
            nextStart = log.logEndOffset() + random.nextInt(10);
            log = null;
            log = logs.restartAt(partition, nextStart, -1);
            start = nextStart;
            promised = start;
            batches = new ArrayList<>();
        }

        private ByteBuffer randomBatches() {
            ByteBuffer[] some = new ByteBuffer[1 + random.nextInt(3)];
            for (int i = 0; i < some.length; i++) {
                String[] values = new String[1 + random.nextInt(3)];
                Arrays.setAll(values, v -> "v".repeat(random.nextInt(random.nextInt(5) == 0 ? 2500 : 200)));
                some[i] = Batches.batch(random.nextInt(1_000_000), values);
            }
            return Batches.together(some);
        }

        /** The topic is deleted, and one of its name is created, sometimes together with others. */
        void replace() {
            batches = new ArrayList<>();
            promised = 0;
            start = 0;
            nextStart = 0;
            topicId++;
            log = null;
            if (random.nextBoolean()) {
                logs.deleteLog(partition);
            } else {
                logs.prepare(Map.of(partition, "topic" + topicId, new TopicPartition("another", 0), "another"));
            }
            open();
        }

        /** Forgets what the cut took, after making sure that it could. */
        void compare() {
            if (log.logStartOffset() != start) {
                assertThat(log.logStartOffset()).isEqualTo(nextStart);
                start = nextStart;
                promised = start;
                batches = new ArrayList<>();
            }
            nextStart = start;
            byte[] left = FollowedLog.bytes(log, start);
            ByteBuffer found = withoutEmpty(ByteBuffer.wrap(left));
            ByteBuffer all = withoutEmpty(Batches.together(batches.toArray(ByteBuffer[]::new)));
            assertThat(log.logEndOffset()).as("%s", partition).isEqualTo(endOffset(left, start));
            assertThat(CommittedView.read(log, start, 2000))
                    .as("%s: committed", partition)
                    .isEqualTo(CommittedView.of(RecordBatches.in(ByteBuffer.wrap(left)), log.logEndOffset()));
            assertThat(found.limit()).as("%s: bytes", partition).isBetween(bytesBefore(all, promised), all.limit());
            assertThat(found.mismatch(all.limit(found.limit())))
                    .as("%s: first byte that differs", partition)
                    .isEqualTo(-1);
            batches = new ArrayList<>(List.of(ByteBuffer.wrap(left)));
            recordsEnd = Long.MAX_VALUE;
            promised = Math.min(promised, log.logEndOffset()); // a truncation removes the whole batch around its offset
        }
    }

    /** Without the batches that recovery puts in the place of lost ones, where later ones are not lost. */
    private static ByteBuffer withoutEmpty(ByteBuffer batches) {
        List<ByteBuffer> full = new ArrayList<>();
        for (RecordBatch batch : RecordBatches.in(batches)) {
            if (batch.recordCount() > 0) {
                full.add(batch.slice());
            }
        }
        return Batches.together(full.toArray(ByteBuffer[]::new));
    }

    private static int bytesBefore(ByteBuffer batches, long offset) {
        int bytes = 0;
        for (RecordBatch batch : RecordBatches.in(batches)) {
            bytes += batch.nextOffset() <= offset ? batch.sizeInBytes() : 0;
        }
        return bytes;
    }

    private static long endOffset(byte[] batches, long startOffset) {
        long end = startOffset;
        for (int at = 0; at < batches.length; ) {
            RecordBatch batch = RecordBatch.at(ByteBuffer.wrap(batches), at);
            assertThat(batch.isCrcValid()).isTrue();
            end = batch.nextOffset();
            at += batch.sizeInBytes();
        }
        return end;
    }

    @Test
    void durableRecordsSurviveManyPowerCutsAndTheLogsContinue() {
        Seeds.rangeFrom(1, SEEDS).forEach(seed -> {
            try (CapturedLog said = new CapturedLog()) {
                try {
                    liveAndDie(seed);
                } catch (AssertionError | RuntimeException e) {
                    throw new AssertionError("logged " + said.messages(), e);
                }
            }
        });
    }

    private void liveAndDie(long seed) throws IOException {
        random = new Random(seed);
        disk = new PowerLossDisk(seed, nextFolder());
        models.clear();
        for (FlushPolicy policy : FlushPolicy.values()) {
            models.add(new Model(policy));
        }
        for (int life = 0; life < LIVES; life++) {
            disk.cutAfter(random.nextInt(life == 0 ? 400 : 200));
            while (!disk.isCut()) {
                untilThePowerFails(() -> {
                    start();
                    while (!disk.isCut() && random.nextInt(200) != 0) {
                        step();
                    }
                    stop();
                });
            }
            recover();
        }
    }

    private Path nextFolder() {
        return temporary.resolve("disk" + disks++);
    }

    /** What the broker does, until it cannot any more. */
    private interface Task {
        void run() throws IOException;
    }

    private void untilThePowerFails(Task task) {
        try {
            task.run();
        } catch (BrokerException | IOException e) {
            if (!disk.isCut()) {
                throw new AssertionError("with the power on", e);
            }
        } finally {
            models.stream().filter(model -> model.log != null).forEach(model -> {
                model.promised =
                        Math.max(model.promised, Math.min(model.log.durability().durableOffset(), model.recordsEnd));
                model.log = null;
            });
            storageTasks.clear();
            if (disk.isCut() && logs != null) {
                logs.closeAll();
                folder.close();
            }
            flushThreads.run(); // for logs that are closed
        }
    }

    private void start() {
        folder = DataFolder.open(disk.root().resolve("data/broker"), 1, disk);
        logs = LogManager.open(
                folder,
                new LogContext(disk, TestClock.standing(), storageTasks::add, Duration.ofDays(1), flushThreads));
        models.forEach(Model::open);
    }

    private void step() throws IOException {
        Model model = models.get(random.nextInt(models.size()));
        int dice = random.nextInt(100);
        if (dice < 45) {
            model.append();
        } else if (dice < 55) {
            model.follow();
        } else if (dice < 70) {
            flushThreads.run();
        } else if (dice < 80) {
            flushThreads.pass(random.nextInt(20));
        } else if (dice < 87) {
            runStorageTasks();
        } else if (dice < 91) {
            logs.periodicCheckpoint();
        } else if (dice < 94) {
            model.log.flush();
        } else if (dice < 97) {
            model.cut();
        } else if (dice < 98) {
            model.restart();
        } else if (dice < 99) {
            failSync(model);
        } else {
            model.replace();
        }
    }

    /** The disk breaks under one log, which the broker is started again for. */
    private void failSync(Model model) {
        model.append();
        disk.breakSync(
                path -> path.startsWith(model.log.folder()) && path.toString().endsWith(".log"));
        assertThatThrownBy(() -> model.log.flush()).isInstanceOf(IOException.class);
        disk.breakSync(path -> false);
        if (!disk.isCut()) {
            assertThatThrownBy(model::append).hasMessageContaining("out of service");
            stop();
            start();
        }
    }

    private void runStorageTasks() {
        while (!storageTasks.isEmpty()) {
            storageTasks.remove().run();
        }
    }

    /** SIGTERM or SIGKILL. */
    private void stop() {
        if (random.nextBoolean()) {
            logs.closeCleanly();
        } else {
            logs.closeAll();
        }
        folder.close();
        logs = null;
    }

    /** Opens several of the states that the disk may be in, each after another cut in the middle of that. Goes on with the last. */
    private void recover() throws IOException {
        PowerLossDisk dead = disk;
        for (int i = 0; i < STATES; i++) {
            List<Model> before = i < STATES - 1 ? copies() : List.of();
            disk = dead.cut(nextFolder());
            disk.cutAfter(random.nextInt(40));
            untilThePowerFails(this::start);
            if (disk.isCut()) {
                disk = disk.cut(nextFolder());
            } else {
                logs.closeAll();
                folder.close();
            }
            disk.cutAfter(Integer.MAX_VALUE);
            start();
            models.forEach(Model::compare);
            models.forEach(Model::append);
            logs.checkpoint();
            models.forEach(Model::compare);
            models.forEach(model -> assertThat(model.log.recoveryPoint()).isEqualTo(model.log.logEndOffset()));
            logs.closeAll();
            folder.close();
            logs = null;
            models.forEach(model -> model.log = null);
            storageTasks.clear();
            flushThreads.run();
            if (!before.isEmpty()) {
                models.clear();
                models.addAll(before);
            }
        }
    }

    private List<Model> copies() {
        return models.stream()
                .map(model -> {
                    Model copy = new Model(model.config.flush().policy());
                    copy.batches = new ArrayList<>(model.batches);
                    copy.promised = model.promised;
                    copy.start = model.start;
                    copy.nextStart = model.nextStart;
                    copy.topicId = model.topicId;
                    return copy;
                })
                .toList();
    }
}
