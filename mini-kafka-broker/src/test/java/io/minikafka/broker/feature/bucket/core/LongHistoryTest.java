package io.minikafka.broker.feature.bucket.core;

import static io.minikafka.broker.feature.bucket.core.GeneratedHistory.INTERVAL_MS;
import static io.minikafka.broker.feature.bucket.core.GeneratedHistory.NEWEST;
import static io.minikafka.broker.feature.bucket.core.GeneratedHistory.POINTS_PER_FULL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts the requests of the driver. docs/internals/bucket.md has the printed figures. */
final class LongHistoryTest {
    private record Costs(long roundOfStranger, long thousandRounds, long sweep, long save) {}

    @Test
    @Tag("long")
    void thirtyDaysOfHistoryCostNoMoreRequestsThanOne() throws IOException {
        assertThat(costsOf(30)).isEqualTo(costsOf(1));
    }

    private static Costs costsOf(int days) throws IOException {
        QuietCluster quiet = new QuietCluster();
        SimWorld world = quiet.world;
        GeneratedHistory store = new GeneratedHistory(quiet.objects, days);
        store.addTailObjects();
        quiet.objects.put(ObjectKeys.point(NEWEST), store.point(NEWEST));
        world.nowMs = NEWEST * INTERVAL_MS;
        long historyMs = Duration.ofDays(days).toMillis();
        Bucket bucket = store.connect();
        SimBroker first = quiet.cluster.brokers.get(1);
        BackupLimits limits = BackupLimits.of(() -> historyMs, 1 << 20);
        Driver driver = new Driver(bucket, first, first.follower, limits, world.clock, world.random);
        Sweeper sweeper = new Sweeper(bucket, quiet.cluster.owners.get(1));
        Runnable refused = () -> assertThatThrownBy(driver::round).hasMessageContaining("another data directory");
        Runnable sweep = () -> sweeper.sweep(driver.round().catalog(), world.nowMs, historyMs);

        long start = store.requestsOf(refused);
        long stranger = store.requestsOf(refused);
        quiet.cluster.owners.get(1).claim(NEWEST, NEWEST);
        start += store.requestsOf(sweep);
        long rounds = store.requestsOf(() -> {
            for (int i = 0; i < POINTS_PER_FULL; i++) {
                world.nowMs += INTERVAL_MS;
                quiet.topic(SimCluster.CLICKS).appendAndCommit(new SimBatch.Data(-1, 0));
                assertThat(driver.round().hasWritten()).isTrue();
            }
        });
        Costs costs = new Costs(stranger, rounds, store.requestsOf(sweep), store.requestsOf(driver::checkChain));

        System.out.println(days + " days: " + start + " requests at the start, then " + costs);
        long firstKept = store.oldest + POINTS_PER_FULL;
        assertThat(quiet.firstKey(ObjectKeys.POINTS)).isEqualTo(ObjectKeys.point(firstKept));
        assertThat(quiet.firstKey(ObjectKeys.TAILS)).startsWith(ObjectKeys.TAILS + firstKept + "-");
        return costs;
    }

    @Test
    void theNewestNumberIsFoundFromAnyGuessAcrossGapsAndForeignKeys() {
        GeneratedHistory store = new GeneratedHistory(new TreeMap<>(), 1);
        store.objects
                .subMap(ObjectKeys.point(NEWEST - 3_000), ObjectKeys.point(NEWEST))
                .clear();
        store.objects.put(ObjectKeys.POINTS + "README", new byte[0]);

        for (long guess : List.of(0L, store.oldest + 1, NEWEST - 4_000, NEWEST, NEWEST + 1, 9 * NEWEST)) {
            assertThat(store.connect().numbers().newest(guess)).isEqualTo(NEWEST);
        }
    }

    @ParameterizedTest
    @CsvSource({"1,12000", "7,7", "95,105", "110,115", "9000,11000"})
    void theTailObjectsOfSomeRoundsAreFoundAmongLongerAndShorterNumbers(long from, long to) {
        MemoryStore store = new MemoryStore(new TreeMap<>());
        LongStream.rangeClosed(1, 12_000)
                .forEach(round -> store.objects.put(ObjectKeys.tail(new PointId(round, -1), 1, 0), new byte[0]));
        List<Long> rounds = new ArrayList<>();

        TailListing.between(
                new Bucket("sim://bucket", store),
                from,
                to,
                (key, bytes) -> rounds.add(ObjectKeys.roundOfData(key).orElseThrow()));

        assertThat(rounds.stream().sorted().toList())
                .isEqualTo(LongStream.rangeClosed(from, to).boxed().toList());
    }
}
