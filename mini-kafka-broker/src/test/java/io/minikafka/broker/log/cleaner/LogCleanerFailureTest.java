package io.minikafka.broker.log.cleaner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.log.CapturedLog;
import io.minikafka.broker.log.Keyed;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.recovery.Damage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cleaner with damaged logs and failing disks. */
final class LogCleanerFailureTest extends LogCleanerTestBase {
    @Test
    void aDamagedLogIsSaidOnceAndTheOthersGoOn() throws IOException {
        PartitionLog damaged = open(ORDERS, COMPACTED);
        PartitionLog whole = open(EVENTS, COMPACTED);
        fill(damaged, 10);
        fill(whole, 10);
        logs.checkpoint();
        Path file = data.resolve("orders-0").resolve("00000000000000000000.log");
        byte[] content = Files.readAllBytes(file);
        content[content.length / 2 + 100] ^= 1;
        Files.write(file, content);

        try (CapturedLog said = new CapturedLog()) {
            clock.advance(BACKOFF.multipliedBy(4));

            assertThat(said.warnings()).containsExactly("orders-0 is not compacted again before the broker restarts");
        }

        assertThat(Keyed.readAll(whole)).hasSize(2);
        assertThat(Files.readAllBytes(file)).isEqualTo(content);
        assertThat(cleaner.statuses())
                .filteredOn(CompactionStatus::partition, ORDERS)
                .singleElement()
                .satisfies(status -> assertThat(status.uncleanable())
                        .hasValueSatisfying(
                                why -> assertThat(why).contains("wrong CRC").contains(file.toString())));
    }

    @ParameterizedTest
    @ValueSource(ints = {RecordBatch.BASE_OFFSET_AT + Long.BYTES - 1, RecordBatch.HEADER_BYTES})
    void aDamagedReplicaAwaitsItsRepairAndIsGivenUpOnlyIfThereIsNone(int position) throws IOException {
        PartitionLog replica = open(ORDERS, COMPACTED);
        replica.damage().setReplicated(true);
        fill(replica, 10);
        logs.checkpoint();
        Path file = data.resolve("orders-0").resolve("00000000000000000000.log");
        byte[] content = Files.readAllBytes(file);
        content[position] ^= 1;
        Files.write(file, content);

        clock.advance(BACKOFF.multipliedBy(4));

        assertThat(replica.damage().pending()).containsExactly(new Damage(0, 2, Damage.Kind.CORRUPT, false));
        assertThat(cleaner.statuses())
                .singleElement()
                .matches(status -> status.uncleanable().isEmpty());

        replica.damage().giveUp(0, 2);
        clock.advance(BACKOFF.multipliedBy(4));

        assertThat(cleaner.statuses())
                .singleElement()
                .matches(status -> status.uncleanable().isPresent());
        assertThat(Files.readAllBytes(file)).isEqualTo(content);
    }

    @Test
    void afterAnErrorInOneLogTheOthersAreStillCompacted() {
        fill(open(ORDERS, COMPACTED), 10);
        logs.checkpoint();
        disk.onForce(path -> {
            throw new StackOverflowError();
        });
        clock.advance(BACKOFF.multipliedBy(2));
        disk.onForce(path -> {});

        PartitionLog events = open(EVENTS, COMPACTED);
        fill(events, 10);
        logs.checkpoint();
        clock.advance(BACKOFF.multipliedBy(2));

        assertThat(Keyed.texts(events)).hasSize(2);
        assertThat(cleaner.statuses())
                .filteredOn(status -> status.partition().equals(ORDERS))
                .singleElement()
                .satisfies(status -> assertThat(status.uncleanable()).contains("java.lang.StackOverflowError"));
    }

    @Test
    void aFullDiskIsSaidOnceAndTriedAgainUntilThereIsRoom() {
        PartitionLog log = open(ORDERS, COMPACTED);
        fill(log, 10);
        logs.checkpoint();
        disk.leaveRoomFor(0);

        try (CapturedLog said = new CapturedLog()) {
            clock.advance(BACKOFF.multipliedBy(4));
            assertThat(said.warnings())
                    .containsExactly(
                            "orders-0 cannot be compacted now and is tried again: java.io.IOException: No space"
                                    + " left on device");
        }
        assertThat(Keyed.readAll(log)).hasSize(20);

        disk.makeRoom();
        clock.advance(BACKOFF.multipliedBy(2));
        assertThat(Keyed.readAll(log)).hasSize(2);
    }

    @Test
    void anUnreadableSectorOfAReplicaStartsItsRepair() throws IOException {
        PartitionLog replica = open(ORDERS, COMPACTED);
        replica.damage().setReplicated(true);
        fill(replica, 10);
        logs.checkpoint();
        disk.failRead(data.resolve("orders-0/00000000000000000000.log"), 100);

        clock.advance(BACKOFF.multipliedBy(4));

        assertThat(replica.damage().pending()).isNotEmpty();
    }

    @Test
    void aSwapThatFailsInTheMiddleIsFinishedAtTheNextStart() throws IOException {
        PartitionLog log = open(ORDERS, COMPACTED);
        fill(log, 10);
        logs.checkpoint();
        disk.failRename(path -> path.toString().endsWith(".log.cleaned"));

        try (CapturedLog said = new CapturedLog()) {
            clock.advance(BACKOFF.multipliedBy(4));
            assertThat(said.warnings()).containsExactly("orders-0 is not compacted again before the broker restarts");
        }
        disk.failRename(path -> false);
        assertThat(Keyed.readAll(log)).as("what readers see").hasSize(20);
        log.append(Keyed.batch(1, "c=1"), 0);
        clock.advance(BACKOFF.multipliedBy(4));
        logs.checkpoint();
        crash();
        start();

        assertThat(Keyed.texts(open(ORDERS, COMPACTED))).hasSize(3).last().isEqualTo("20:c=1");
    }

    @Test
    void aFolderThatCannotBeSyncedTakesThePartitionOutOfServiceWhicheverSyncItIs() throws IOException {
        int failures = 0;
        while (compactsWithFailingSync(failures)) {
            failures++;
        }
        assertThat(failures).as("syncs of the folder in one pass").isGreaterThan(2);
    }

    /** False where the pass asks for no more than {@code before} syncs of the folder. */
    private boolean compactsWithFailingSync(int before) throws IOException {
        TopicPartition partition = new TopicPartition("orders", before);
        PartitionLog log = open(partition, COMPACTED);
        fill(log, 10);
        logs.checkpoint();
        AtomicInteger syncs = new AtomicInteger();
        disk.failForce(path -> path.equals(log.folder()) && syncs.getAndIncrement() == before);
        try (CapturedLog said = new CapturedLog()) {
            clock.advance(BACKOFF.multipliedBy(4));
            if (syncs.get() <= before) {
                return false;
            }
            assertThat(said.warnings()).singleElement().asString().contains(partition + " is out of service");
        }
        int syncsUntilThen = syncs.get();
        clock.advance(BACKOFF.multipliedBy(4));
        assertThat(syncs).as("it is left alone").hasValue(syncsUntilThen);
        assertThatThrownBy(() -> log.append(Keyed.batch(1, "c=1"), 0))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR));
        crash();
        start();
        assertThat(Keyed.texts(open(partition, COMPACTED))).contains("18:a=9").hasSizeBetween(2, 20);
        return true;
    }
}
