package io.minikafka.broker.log;

import static io.minikafka.broker.log.JournaledLogs.A;
import static io.minikafka.broker.log.JournaledLogs.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.log.cleaner.Compaction;
import io.minikafka.broker.log.cleaner.DirtyRange;
import io.minikafka.broker.log.cleaner.OffsetMap;
import io.minikafka.broker.log.segment.CompactionConfig;
import io.minikafka.broker.log.segment.RetentionConfig;
import io.minikafka.broker.simulation.Disks;
import io.minikafka.broker.simulation.SilentLog;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Cuts the power before a file operation of an event, or of the writes after it. No acknowledged record may be lost, no removed one may return,
 * and no loss may be reported.
 */
final class PowerCutRun {
    enum Event {
        FIRST_START,
        CHECKPOINT,
        FULL_FILE,
        NEW_MARK,
        NEW_EPOCH,
        TRUNCATION,
        TRUNCATION_WITHOUT_JOURNAL,
        TRUNCATION_AFTER_REPLAY,
        TRUNCATION_AFTER_CHECKPOINT,
        TRUNCATION_OF_SEGMENTS,
        COMPACTION,
        COMPACTION_OF_OLD_SEGMENTS,
        MERGE,
        REPAIR,
        DELETION,
        DELETION_IN_A_SEGMENT,
        RETENTION,
        RETENTION_OF_A_REPLICA,
        NEW_TOPIC_WITH_THE_SAME_NAME,
        REUSED_FILES,
        ROLL,
        NEW_PARTITIONS,
        SAME_TOPIC_AGAIN,
        SET_ASIDE,
        REPLACEMENT,
        LARGE_APPEND,
        UNSYNCED_ROLLS,
        KILL,
        FULL_DISK,
        FAILED_SYNC_OF_THE_JOURNAL,
        FAILED_SYNC_OF_SEGMENTS,
        REPLAY,
        TORN_END,
        CLEAN_STOP,
        CLEAN_START
    }

    private static final TopicPartition C = new TopicPartition("c", 0);

    private final Path folder;
    private final Predicate<String> omittedSyncs;
    private final List<String> removed = new ArrayList<>();
    private final Set<TopicPartition> replacing = new HashSet<>();
    private JournaledLogs logs;

    /** @param omittedSyncs sees the site of each fsync; null to omit none */
    PowerCutRun(Path temporary, Predicate<String> omittedSyncs) {
        this.folder = temporary.resolve("run");
        this.omittedSyncs = omittedSyncs;
    }

    /** Tries each moment of the event, and returns their number. */
    int cutEverywhere(Event event, long seed) {
        cutAtTheEnd(event);
        int operations = 0;
        while (isInterrupted(event, seed, operations)) {
            operations++;
        }
        return operations;
    }

    void cutAtTheEnd(Event event) {
        isInterrupted(event, 0, Integer.MAX_VALUE);
    }

    private boolean isInterrupted(Event event, long seed, int operations) {
        removed.clear();
        replacing.clear();
        SilentLog silence = new SilentLog();
        try (silence;
                JournaledLogs created = new JournaledLogs(seed * 1000 + operations, folder.resolve("disk"))) {
            logs = created;
            logs.omittedSyncs = omittedSyncs;
            prepare(event);
            logs.power.cutAfter(operations);
            runUntilThePowerFails(event);
            boolean isInterrupted = logs.power.isCut();
            if (isInterrupted) {
                logs.cutPower();
            } else {
                logs.loseUnsyncedWrites();
            }
            recoverAndCheck();
            return isInterrupted;
        } catch (AssertionError | BrokerException | IOException e) {
            throw new AssertionError("after " + operations + " operations: " + e.getMessage(), e);
        } finally {
            Disks.delete(folder);
        }
    }

    private void recoverAndCheck() throws IOException {
        boolean hasJournal = !logs.journalFiles().isEmpty();

        logs.recover();

        logs.assertNothingLost();
        assertThat(logs.read(A).values()).noneMatch(removed::contains);
        if (logs.leaderEpoch > 0 && logs.acknowledged.get(A).containsKey(4L)) {
            assertThat(logs.log(A).epochs().at(4)).as("leader epoch").isEqualTo(logs.leaderEpoch);
        }
        assertThat(!hasJournal || logs.folder.hasJournal())
                .as("meta.json names the journal")
                .isTrue();
        for (TopicPartition partition : logs.specs.keySet()) {
            PartitionLog log = logs.log(partition);
            if (!replacing.contains(partition)) {
                assertThat(log.lossesAtOpen()).as("losses of %s", partition).isEmpty();
            }
            assertThat(log.damage().all()).as("damage of %s", partition).isEmpty();
            assertThat(log.gaps()).as("gaps of %s", partition).isEmpty();
            assertThat(log.folder()).isDirectoryNotContaining("glob:**.{set-aside,damaged}");
        }
    }

    private void prepare(Event event) throws IOException {
        if (event == Event.FULL_FILE) {
            logs.filledBytes = 1000;
            logs.maxFileBytes = 3200; // the fifth frame fills it
        }
        if (event == Event.RETENTION_OF_A_REPLICA) {
            logs.specs.put(A, new LogSpec("first", JournaledLogs.CONFIG, true));
        }
        if (event != Event.FIRST_START) {
            logs.filled();
        }
        switch (event) {
            case TRUNCATION_OF_SEGMENTS, RETENTION, RETENTION_OF_A_REPLICA -> {
                roll();
                logs.write();
                if (event == Event.RETENTION_OF_A_REPLICA) {
                    logs.log(A).trim.keepStartMark();
                    logs.manager.checkpoint();
                }
            }
            case COMPACTION_OF_OLD_SEGMENTS, MERGE -> {
                roll();
                logs.write();
                roll();
                logs.manager.checkpoint();
            }
            case REPLAY, TRUNCATION_AFTER_REPLAY -> {
                withoutFlushes();
                roll();
                logs.write();
                logs.loseUnsyncedWrites();
            }
            case ROLL, UNSYNCED_ROLLS -> withoutFlushes();
            case TORN_END -> tearTheEnd();
            case NEW_EPOCH -> logs.manager.checkpoint();
            case TRUNCATION_AFTER_CHECKPOINT, CLEAN_STOP -> logs.manager.periodicCheckpoint();
            case CLEAN_START -> {
                logs.manager.closeCleanly();
                logs.close();
            }
            default -> {}
        }
    }

    private void withoutFlushes() {
        logs.storage = task -> {};
        restart();
    }

    /** The first of some unacknowledged batches lacks a sector. */
    private void tearTheEnd() throws IOException {
        logs.manager.checkpoint();
        Path segment = logs.log(A).view().segment(0).path();
        long sector = (logs.disk.size(segment) / 512 + 4) * 512;
        appendUnacknowledged();
        try (FileChannel channel = logs.disk.open(segment, StandardOpenOption.WRITE)) {
            FileSystem.writeFully(channel, ByteBuffer.allocate(512), sector);
            channel.force(false);
        }
        logs.loseUnsyncedWrites();
    }

    private void appendUnacknowledged() {
        for (int i = 0; i < 5; i++) {
            logs.append(A, 3000);
        }
    }

    private void roll() throws IOException {
        logs.log(A).rollIf(active -> true, logs.log(A).nowMs());
    }

    private void runUntilThePowerFails(Event event) {
        try {
            run(event);
            logs.write();
            logs.write();
            logs.acknowledged.forEach((partition, records) -> assertThat(logs.power.isCut()
                            || records.lastKey() + 1 == logs.log(partition).logEndOffset())
                    .as("the last write to %s is acknowledged", partition)
                    .isTrue());
        } catch (IOException | BrokerException e) {
            assertThat(logs.power.isCut()).as(e.toString()).isTrue();
        }
    }

    private void run(Event event) throws IOException {
        switch (event) {
            case CHECKPOINT -> logs.manager.periodicCheckpoint();
            case FULL_FILE -> {
                List<Path> before = logs.journalFiles();
                logs.write();
                assertThat(logs.power.isCut() || Collections.disjoint(before, logs.journalFiles()))
                        .isTrue();
            }
            case TRUNCATION -> remove(2, 4, () -> logs.manager.cutTo(A, 2));
            case NEW_MARK -> logs.log(A).durability().leaveJournal(4);
            case NEW_EPOCH -> {
                logs.leaderEpoch = 1;
                logs.write();
                logs.manager.checkpoint();
            }
            case TRUNCATION_AFTER_CHECKPOINT -> {
                remove(2, 4, () -> logs.manager.cutTo(A, 2));
                remove(0, 2, () -> logs.manager.cutTo(A, 0));
                logs.acknowledged.get(B).clear();
                logs.manager.cutTo(B, 0);
            }
            case TRUNCATION_WITHOUT_JOURNAL -> {
                logs.power.breakSync(file -> file.toString().endsWith(".journal"));
                logs.write();
                remove(2, 5, () -> logs.manager.cutTo(A, 2));
            }
            case TRUNCATION_AFTER_REPLAY -> {
                logs.recover();
                remove(4, 5, () -> logs.manager.cutTo(A, 4));
            }
            case TRUNCATION_OF_SEGMENTS -> remove(2, 5, () -> logs.manager.cutTo(A, 2));
            case COMPACTION -> {
                roll();
                remove(0, 3, () -> compact(4));
            }
            case COMPACTION_OF_OLD_SEGMENTS -> {
                remove(0, 3, () -> compact(4));
                remove(3, 4, () -> compact(5));
            }
            case MERGE -> remove(0, 4, () -> compact(5));
            case REPAIR -> remove(0, 3, this::repair);
            case DELETION -> remove(0, 4, () -> logs.log(A).deleteRecordsBefore(4));
            case DELETION_IN_A_SEGMENT -> remove(0, 2, () -> logs.log(A).deleteRecordsBefore(2));
            case RETENTION, RETENTION_OF_A_REPLICA ->
                remove(0, 5, () -> logs.log(A).trim.applyRetention(new RetentionConfig(0, 0), 5, Long.MAX_VALUE));
            case NEW_TOPIC_WITH_THE_SAME_NAME ->
                replace(() -> {
                    logs.define(A, "second");
                    logs.manager.createLog(A, logs.specs.get(A));
                });
            case REUSED_FILES -> {
                for (int i = 0; i < 3; i++) {
                    logs.manager.periodicCheckpoint();
                    logs.write();
                }
            }
            case ROLL -> {
                for (int i = 0; i < 2; i++) {
                    roll();
                    logs.write();
                }
            }
            case NEW_PARTITIONS -> {
                logs.create(List.of(C, new TopicPartition("c", 1)));
                logs.write();
                logs.define(C, "second");
                logs.manager.createLog(C, logs.specs.get(C));
            }
            case SAME_TOPIC_AGAIN -> replace(() -> logs.manager.createLog(A, logs.specs.get(A)));
            case SET_ASIDE -> replace(() -> logs.manager.setAside(A, "first", new CopyGoal(0, -1)));
            case REPLACEMENT -> replace(() -> logs.manager.replaceWithEmpty(logs.log(A), logs.specs.get(A)));
            case LARGE_APPEND -> {
                logs.append(A, 300_000);
                logs.append(A, 10);
            }
            case UNSYNCED_ROLLS -> {
                for (int bytes : List.of(300_000, 2000, 2000, 300_000, 700)) {
                    logs.append(A, bytes);
                    logs.append(A, 700);
                    roll();
                }
            }
            case KILL -> {
                logs.append(A, 300_000);
                logs.close();
                logs.open();
            }
            case FULL_DISK -> {
                logs.specs.keySet().forEach(partition -> logs.append(partition, 600));
                logs.disk.leaveRoomFor(700);
                logs.threads.run();
                logs.disk.makeRoom();
            }
            case FAILED_SYNC_OF_THE_JOURNAL ->
                logs.power.breakSync(file -> file.toString().endsWith(".journal"));
            case FAILED_SYNC_OF_SEGMENTS -> {
                logs.power.breakSync(file -> file.toString().endsWith(".log"));
                logs.manager.checkpoint();
                restart();
            }
            case FIRST_START, REPLAY, TORN_END -> logs.open();
            case CLEAN_STOP -> restart();
            case CLEAN_START -> {
                logs.recover();
                appendUnacknowledged();
            }
        }
    }

    private void restart() {
        logs.manager.closeCleanly();
        logs.close();
        logs.power.breakSync(file -> false);
        logs.open();
    }

    /** Meanwhile the checkpoint has records that the folder lacks, which counts as a loss. */
    private void replace(FileSystem.Change change) throws IOException {
        replacing.add(A);
        remove(0, 4, change);
        if (!logs.power.isCut()) {
            replacing.clear();
        }
    }

    /** The records may be missing once the change has begun, and must be missing once it has ended. */
    private void remove(long from, long upTo, FileSystem.Change change) throws IOException {
        Map<Long, String> range = logs.acknowledged.get(A).subMap(from, upTo);
        List<String> records = List.copyOf(range.values());
        range.clear();
        change.run();
        if (!logs.power.isCut()) {
            removed.addAll(records);
        }
    }

    private void compact(long upTo) throws IOException {
        PartitionLog log = logs.log(A);
        CompactionConfig config = log.config().compaction().orElseThrow();
        DirtyRange range = DirtyRange.of(log.view(), 0, upTo, config, Long.MAX_VALUE, BrokerClock.system());
        try (Compaction pass = new Compaction(log, config, range, new OffsetMap(1024), () -> true, () -> 0)) {
            while (!pass.isEnded()) {
                pass.step();
            }
        }
    }

    /** The other replica has compacted the segment. */
    private void repair() throws IOException {
        PartitionLog log = logs.log(A);
        roll();
        try (RepairedSegment segment = new RepairedSegment(log, 0)) {
            try (LogRegion last = log.read(3, 1, 4)) {
                segment.append(last.readFully());
            }
            segment.finish(4);
            logs.manager.install(segment);
        }
    }
}
