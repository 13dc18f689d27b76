package io.minikafka.broker.log.cleaner;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.log.Keyed;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.segment.CompactionConfig;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.storage.DiskUse;
import io.minikafka.common.TopicPartition;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Overdue logs and internal topics do not wait for the compaction of others. */
final class UrgentLogsTest extends LogCleanerTestBase {
    private static final TopicPartition PRICES = new TopicPartition("prices", 0);
    private static final LogConfig WITH_MAX_LAG = PLAIN.with(new CompactionConfig(1000, 0.5, 0, 1000));
    private static final Duration FEW_SECONDS = Duration.ofSeconds(4);

    static List<LogConfig> urgentConfigs() {
        return List.of(
                WITH_MAX_LAG,
                new LogConfig(
                        COMPACTED.segmentBytes(),
                        COMPACTED.segmentMs(),
                        COMPACTED.indexIntervalBytes(),
                        COMPACTED.segmentIndexBytes(),
                        COMPACTED.timestampType(),
                        COMPACTED.retention(),
                        COMPACTED.compaction(),
                        COMPACTED.flush(),
                        DiskUse.STATE));
    }

    @Test
    void anOverdueLogGoesBeforeADirtierOne() {
        PartitionLog overdue = open(ORDERS, WITH_MAX_LAG);
        overdue.append(Keyed.batch(1, "large=" + "v".repeat(5000)), 0);
        fill(overdue, 10);
        logs.checkpoint();
        clock.advance(BACKOFF);
        PartitionLog dirtier = open(EVENTS, COMPACTED);
        fill(overdue, 1);
        fill(dirtier, 10);
        logs.checkpoint();

        clock.runNextTimer();

        assertThat(Keyed.readAll(overdue)).hasSize(3);
        assertThat(Keyed.readAll(dirtier)).hasSize(20);
    }

    @ParameterizedTest
    @MethodSource("urgentConfigs")
    void anUrgentLogWaitsNeitherForALargeLogNorForALargeOverdueOne(LogConfig urgent) {
        throttleToOneMibPerSecond();
        PartitionLog first = large(ORDERS, WITH_MAX_LAG);
        PartitionLog second = large(EVENTS, WITH_MAX_LAG);
        clock.advance(BACKOFF.plusSeconds(5));
        PartitionLog small = open(PRICES, urgent);
        small.append(Keyed.batch(1, "a=1", "a"), 0);
        roll(small);
        logs.checkpoint();

        clock.advance(FEW_SECONDS);

        assertThat(Keyed.texts(small)).containsExactly("1:a");
        assertThat(logs.cleanerOffsets().cleanedUpTo(ORDERS)).isZero();
        assertThat(logs.cleanerOffsets().cleanedUpTo(EVENTS)).isZero();
        assertThat(cleaner.bufferBytes()).isEqualTo(MAP_BYTES + MAP_BYTES / 4);
        clock.advance(Duration.ofMinutes(2));
        assertThat(Keyed.readAll(first)).hasSize(1);
        assertThat(Keyed.readAll(second)).hasSize(1);
        assertThat(cleaner.bufferBytes()).isZero();
    }

    @Test
    void logsThatAreAlwaysOverdueStarveNoOther() {
        throttleToOneMibPerSecond();
        PartitionLog ordinary = large(ORDERS, COMPACTED);
        List<PartitionLog> busy = List.of(open(EVENTS, WITH_MAX_LAG), open(PRICES, WITH_MAX_LAG));

        for (int second = 0; second < 120 && logs.cleanerOffsets().cleanedUpTo(ORDERS) == 0; second++) {
            busy.forEach(log -> fill(log, 1));
            logs.checkpoint();
            clock.advance(Duration.ofSeconds(1));
        }

        assertThat(logs.cleanerOffsets().cleanedUpTo(ORDERS)).isEqualTo(ordinary.logEndOffset());
        assertThat(busy).allSatisfy(log -> assertThat(Keyed.readAll(log)).hasSizeLessThan(12));
    }

    @Test
    void aSmallLogThatIsOverdueAgainAfterEachStepStarvesNoRunningPass() {
        throttleToOneMibPerSecond();
        PartitionLog ordinary = large(ORDERS, COMPACTED);
        PartitionLog busy = open(EVENTS, WITH_MAX_LAG);
        logs.checkpoint();
        clock.runNextTimer();

        for (int step = 0; step < 200 && logs.cleanerOffsets().cleanedUpTo(ORDERS) == 0; step++) {
            fill(busy, 1);
            logs.checkpoint();

            clock.runNextTimer();
        }

        assertThat(logs.cleanerOffsets().cleanedUpTo(ORDERS)).isEqualTo(ordinary.logEndOffset());
        assertThat(logs.cleanerOffsets().cleanedUpTo(EVENTS)).isPositive();
    }

    @Test
    void theCleanerRollsForTheMaximumLagAndNotForSegmentMs() {
        PartitionLog log = open(ORDERS, PLAIN.with(new CompactionConfig(1000, 0.5, 0, 10 * PLAIN.segmentMs())));
        log.append(Keyed.batch(clock.millis(), "a=1"), 0);

        clock.advanceMs(9 * PLAIN.segmentMs());
        assertThat(log.view().segmentCount()).isEqualTo(1);

        clock.advanceMs(2 * PLAIN.segmentMs());
        assertThat(log.view().segmentCount()).isEqualTo(2);
    }

    @Test
    void anOverdueLogDoesNotWaitForTheReplicasOfAnotherOne() {
        PartitionLog waiting = open(ORDERS, COMPACTED);
        PartitionLog overdue = open(EVENTS, WITH_MAX_LAG);
        fill(waiting, 10);
        logs.checkpoint();
        othersHaveCompacted = new CompletableFuture<>();
        clock.advance(BACKOFF);
        othersHaveCompacted = CompletableFuture.completedFuture(true);
        fill(overdue, 10);
        logs.checkpoint();

        clock.advance(FEW_SECONDS);

        assertThat(Keyed.readAll(overdue)).hasSize(2);
        assertThat(Keyed.readAll(waiting)).hasSize(20);
    }

    @Test
    void anOverdueRecordInTheActiveSegmentWaitsForNeitherTheBackoffNorTheRetentionCheck() {
        PartitionLog log = open(ORDERS, WITH_MAX_LAG);
        clock.advance(BACKOFF);
        log.append(Keyed.batch(clock.millis(), "a=1", "a"), 0);

        clock.advance(FEW_SECONDS.dividedBy(2));
        logs.checkpoint(); // which follows each roll in a broker
        clock.advance(FEW_SECONDS.dividedBy(2));

        assertThat(Keyed.texts(log)).containsExactly("1:a");
    }

    private void throttleToOneMibPerSecond() {
        crash();
        ioBytesPerSecond = 1 << 20;
        start();
    }

    /** It has 18 MB, and one key. */
    private PartitionLog large(TopicPartition partition, LogConfig config) {
        PartitionLog log = open(partition, config);
        for (int i = 0; i < 180; i++) {
            log.append(Keyed.batch(i, "a=" + "v".repeat(100_000)), 0);
        }
        roll(log);
        logs.checkpoint();
        return log;
    }
}
