package io.minikafka.broker.log.cleaner;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.log.Batches;
import io.minikafka.broker.log.Keyed;
import io.minikafka.broker.log.TestLog;
import io.minikafka.broker.log.producer.ActiveProducer;
import io.minikafka.broker.log.segment.AbortedEntry;
import io.minikafka.broker.log.segment.CompactionConfig;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.TransactionIndex;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.TimestampType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What compaction does with transactions. Readers see the same before and after it. */
final class CompactedTransactionsTest {
    private static final long DELETE_RETENTION_MS = 500_000;
    private static final LogConfig CONFIG = new LogConfig(8192, 60_000, 512, 1 << 20, TimestampType.CREATE_TIME)
            .with(new CompactionConfig(DELETE_RETENTION_MS, 0, 0, Long.MAX_VALUE));

    @TempDir
    private Path data;

    private TestLog test;

    @BeforeEach
    void open() {
        test = TestLog.opened(data, CONFIG);
    }

    @AfterEach
    void close() {
        test.close();
    }

    private void write(long producerId, int epoch, String... records) {
        RecordBatch batch = RecordBatch.at(Keyed.batch(producerId, 0, 100, records), 0);
        batch.setProducer(producerId, (short) epoch, 0);
        test.appendTransactional(Batches.transactional(batch.slice()), 2);
    }

    private List<String> committed() {
        return test.committedFrom(0).stream()
                .flatMap(batch -> Keyed.stored(batch.slice()).stream())
                .flatMap(batch -> batch.records().stream())
                .map(record -> record.offset() + ":" + record.record())
                .toList();
    }

    /** The offsets of all batches, and of those the number of records. */
    private List<String> batches() {
        return Keyed.stored(test.log, 0, 10_000).stream()
                .map(batch -> batch.baseOffset() + ":" + batch.records().size())
                .toList();
    }

    private List<AbortedEntry> aborted() throws IOException {
        return TransactionIndex.find(test.log.view(), 0, Long.MAX_VALUE).orElseThrow();
    }

    @Test
    void abortedRecordsGoAtOnceAndReplaceNothing() throws IOException {
        write(7, 0, "a=committed", "b=1");
        test.end(7, 1, true);
        write(7, 1, "a=aborted");
        test.end(7, 2, false);
        write(7, 2, "b=2");
        test.end(7, 3, true);
        test.roll();

        test.compact();

        assertThat(batches()).startsWith("0:1", "2:1").doesNotContain("3:1").contains("5:1");
        assertThat(committed()).containsExactly("0:a=committed", "5:b=2");
    }

    @Test
    void anOpenTransactionIsNotCompacted() throws IOException {
        write(7, 0, "a=1");
        test.log.append(Keyed.batch(100, "a=2"), 0);
        test.roll();

        test.compact();
        assertThat(batches()).containsExactly("0:1", "1:1");
        test.end(7, 1, false);
        test.roll();
        test.compact();

        assertThat(committed()).containsExactly("1:a=2");
        assertThat(batches()).startsWith("1:1");
    }

    @Test
    void aMarkerStaysUntilNoBatchOfItsTransactionIsLeftAndThenForTheDeleteRetention() throws IOException {
        write(7, 0, "a=1");
        test.end(7, 1, true);
        test.end(7, 2, true); // so that the first marker does not have the newest epoch
        test.roll();
        test.compact();
        assertThat(batches()).containsExactly("0:1", "1:1");
        test.log.append(Keyed.batch(100, "a=2"), 0);
        test.roll();
        test.compact();
        assertThat(batches()).as("replaced, the marker has a horizon").containsExactly("1:1", "2:1");

        test.clock.advanceMs(DELETE_RETENTION_MS - 2 * (CONFIG.rollMs() + 1)); // so much passes with each roll
        test.log.append(Keyed.batch(100, "b=1"), 0);
        test.roll();
        test.compact();
        assertThat(batches()).containsExactly("1:1", "2:1", "3:1");
        test.log.append(Keyed.batch(100, "c=1"), 0);
        test.roll();
        test.compact();

        assertThat(batches()).containsExactly("2:1", "3:1", "4:1");
    }

    @Test
    void theMarkerWithTheNewestEpochOfAProducerStays() throws IOException {
        write(7, 0, "a=1");
        test.end(7, 1, false);
        for (int i = 0; i < 3; i++) {
            test.log.append(Keyed.batch(100, "a=" + i), 0);
            test.roll();
            test.compact();
            test.clock.advanceMs(DELETE_RETENTION_MS);
        }
        test.log.flush();
        for (Path snapshot : test.files(".snapshot")) {
            Files.delete(snapshot);
        }

        test.reopenAfterCrash();

        assertThat(batches()).contains("1:1");
        assertThat(test.log.transactions().producers())
                .extracting(ActiveProducer::producerEpoch)
                .containsExactly((short) 1);
        assertThat(test.log.transactions().open()).isEmpty();
    }

    @Test
    void theIndexIsWrittenAnewAlsoBehindTheKeysThatFitIntoTheMap() throws IOException {
        for (int i = 0; i < 10; i++) {
            write(7, i, "x" + i + "=aborted");
            write(8, i, "k" + i + "=" + i);
            test.end(7, i + 1, false);
            test.end(8, i + 1, true);
        }
        test.roll();
        write(7, 10, "x=kept empty because it is the last of its producer");
        test.end(7, 10 + 1, false);
        List<String> before = committed();

        test.compact(3 * OffsetMap.SLOT_BYTES);

        assertThat(test.cleanedUpTo).isLessThan(20);
        assertThat(committed()).isEqualTo(before).hasSize(10);
        test.reopenAfterCrash();
        assertThat(committed()).isEqualTo(before);
        while (test.cleanedUpTo < 40) {
            test.compact(3 * OffsetMap.SLOT_BYTES);
            assertThat(committed()).isEqualTo(before);
        }
        assertThat(aborted()).allSatisfy(entry -> assertThat(batches()).contains(entry.lastOffset() + ":1"));
    }

    @Test
    void transactionsAcrossSegmentsThatAreMergedKeepTheirOutcome() throws IOException {
        write(7, 0, "a=aborted");
        write(8, 0, "b=committed");
        test.roll();
        test.log.append(Keyed.batch(100, "c=1", "c=2"), 0);
        test.roll();
        RecordBatch more = RecordBatch.at(Keyed.batch(7, 1, 100, "c=aborted"), 0);
        test.appendTransactional(Batches.transactional(more.slice()), 2);
        test.roll();
        test.end(7, 1, false);
        test.end(8, 1, true);
        write(9, 0, "d=open");
        test.roll();
        List<String> before = committed();

        test.compact();

        assertThat(before).containsExactly("1:b=committed", "2:c=1", "3:c=2");
        assertThat(committed()).containsExactly("1:b=committed", "3:c=2");
        test.end(9, 1, true);
        test.roll();
        test.compact();
        test.reopenAfterCrash();
        assertThat(committed()).containsExactly("1:b=committed", "3:c=2", "7:d=open");
    }
}
