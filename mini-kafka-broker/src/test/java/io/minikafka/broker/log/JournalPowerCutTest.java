package io.minikafka.broker.log;

import static io.minikafka.broker.log.JournaledLogs.A;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.log.cleaner.Compaction;
import io.minikafka.broker.log.cleaner.DirtyRange;
import io.minikafka.broker.log.cleaner.OffsetMap;
import io.minikafka.broker.log.segment.CompactionConfig;
import io.minikafka.broker.simulation.Disks;
import io.minikafka.broker.simulation.SilentLog;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Cuts the power before each file operation of an event, and of the writes after it. No record may be lost, and none may return. */
@Tag("slow")
final class JournalPowerCutTest {
    private enum Event {
        CHECKPOINT,
        FULL_FILE,
        TRUNCATION,
        COMPACTION,
        REPAIR,
        RETENTION,
        NEW_TOPIC_WITH_THE_SAME_NAME,
        REUSED_FILES,
        ROLL,
        NEW_PARTITIONS,
        SAME_TOPIC_AGAIN,
        SET_ASIDE,
        REPLACEMENT,
        LARGE_APPEND,
        KILL,
        FULL_DISK,
        FAILED_SYNC_OF_THE_JOURNAL,
        FAILED_SYNC_OF_SEGMENTS,
        REPLAY,
        CLEAN_STOP
    }

    @TempDir
    private Path temporary;

    private final List<String> removed = new ArrayList<>();
    private final SilentLog silence = new SilentLog();
    private JournaledLogs logs;

    @AfterEach
    void logAgain() {
        silence.close();
    }

    @ParameterizedTest
    @EnumSource
    void exactlyTheAcknowledgedRecordsSurvive(Event event) {
        Seeds.range(1).forEach(seed -> {
            int operations = 0;
            while (isInterrupted(event, seed, operations)) {
                operations++;
            }
            assertThat(operations).isGreaterThan(5);
        });
    }

    private boolean isInterrupted(Event event, long seed, int operations) {
        removed.clear();
        try (JournaledLogs filled = new JournaledLogs(seed * 1000 + operations, temporary.resolve("run/disk"))) {
            if (event == Event.FULL_FILE) {
                filled.filledBytes = 1000;
                filled.maxFileBytes = 3200; // the fifth frame fills it
            }
            logs = filled.filled();
            if (event == Event.REPLAY) {
                logs.loseUnsyncedWrites();
            }
            logs.power.cutAfter(operations);
            runUntilThePowerFails(event);
            boolean isInterrupted = logs.power.isCut();
            if (isInterrupted) {
                logs.cutPower();
            } else {
                logs.loseUnsyncedWrites();
            }

            logs.open();

            logs.assertNothingLost();
            assertThat(logs.read(A).values()).noneMatch(removed::contains);
            return isInterrupted;
        } catch (AssertionError | BrokerException e) {
            throw new AssertionError("after " + operations + " operations: " + e.getMessage(), e);
        } finally {
            Disks.delete(temporary.resolve("run"));
        }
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
            case COMPACTION -> remove(0, 3, this::compact);
            case REPAIR -> remove(0, 3, this::repair);
            case RETENTION -> remove(0, 4, () -> logs.log(A).deleteRecordsBefore(4));
            case NEW_TOPIC_WITH_THE_SAME_NAME ->
                remove(0, 4, () -> {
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
                logs.storage = task -> {};
                restart();
                for (int i = 0; i < 2; i++) {
                    logs.log(A).rollIf(active -> true, logs.log(A).nowMs());
                    logs.write();
                }
            }
            case NEW_PARTITIONS -> logs.create(List.of(new TopicPartition("c", 0), new TopicPartition("c", 1)));
            case SAME_TOPIC_AGAIN -> remove(0, 4, () -> logs.manager.createLog(A, logs.specs.get(A)));
            case SET_ASIDE -> remove(0, 4, () -> logs.manager.setAside(A, "first", new CopyGoal(0, -1)));
            case REPLACEMENT -> remove(0, 4, () -> logs.manager.replaceWithEmpty(logs.log(A), logs.specs.get(A)));
            case LARGE_APPEND -> {
                logs.append(A, 300_000);
                logs.append(A, 10);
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
            case REPLAY -> logs.open();
            case CLEAN_STOP -> restart();
        }
    }

    private void restart() {
        logs.manager.closeCleanly();
        logs.close();
        logs.power.breakSync(file -> false);
        logs.open();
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

    private void compact() throws IOException {
        PartitionLog log = logs.log(A);
        log.rollIf(active -> true, log.nowMs());
        CompactionConfig config = log.config().compaction().orElseThrow();
        DirtyRange range = DirtyRange.of(log.view(), 0, 4, config, Long.MAX_VALUE, BrokerClock.system());
        try (Compaction pass = new Compaction(log, config, range, new OffsetMap(1024), () -> true, () -> 0)) {
            while (!pass.isEnded()) {
                pass.step();
            }
        }
    }

    /** The other replica has compacted the segment. */
    private void repair() throws IOException {
        PartitionLog log = logs.log(A);
        log.rollIf(active -> true, log.nowMs());
        try (RepairedSegment segment = new RepairedSegment(log, 0)) {
            try (LogRegion last = log.read(3, 1, 4)) {
                segment.append(last.readFully());
            }
            segment.finish(4);
            logs.manager.install(segment);
        }
    }
}
