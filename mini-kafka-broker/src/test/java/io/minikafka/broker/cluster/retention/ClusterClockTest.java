package io.minikafka.broker.cluster.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.clock.Lifetime;
import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.log.SteadyClock;
import io.minikafka.broker.metadata.BrokerConfigs;
import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The time of broker 1 in a cluster of three. */
final class ClusterClockTest {
    private static final long MONTH_MS = Duration.ofDays(30).toMillis();

    @TempDir
    private Path folder;

    private final TestClock machine = TestClock.standing();
    private final long trueMs = machine.millis();
    private ClusterClock clock;
    private SteadyClock ageClock;
    private ClockBehindFile behind;
    private RetentionAgreement agreement;

    @ParameterizedTest
    @CsvSource({"30, 30 days ahead of", "-30, 30 days behind"})
    void aClockThatIsWrongAtTheStartIsOutvoted(int days, String distance) throws IOException {
        startAfterMoving(days);

        compareWith(trueMs, trueMs);

        assertThat(List.of(clock.millis(), clock.clients().millis(), ageClock.millis()))
                .containsOnly(trueMs);
        assertThat(agreement.differences().get(0).message)
                .startsWith("the clock of broker 1 is " + distance + " the majority");
    }

    @ParameterizedTest
    @ValueSource(ints = {30, -30})
    void aJumpCountsOnlyWhenMostNodesHaveMadeIt(int days) throws IOException {
        startAfterMoving(0);
        compareWith(trueMs, trueMs);

        machine.moveWallClock(Duration.ofDays(days));
        assertThat(clock.millis()).isEqualTo(trueMs);
        compareWith(trueMs, machine.millis());

        assertThat(clock.millis()).isEqualTo(machine.millis());
    }

    @Test
    void withoutAMajorityDataExpiresByTheEarliestClock() throws IOException {
        startAfterMoving(30);

        compareWith(trueMs);

        assertThat(clock.millis() - clock.lifetimeMs(Lifetime.PRODUCER_IDS, 0)).isBetween(trueMs - 60_000, trueMs);
        assertThat(clock.lifetimeMs(Lifetime.PRODUCER_IDS, Long.MAX_VALUE)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void filesOfAClockThatWasBehindStayYoungAfterARestart() throws IOException {
        startAfterMoving(-30);
        compareWith(trueMs, trueMs);

        startAfterMoving(30);
        compareWith(trueMs, trueMs);
        machine.advanceMs(MONTH_MS);
        startAfterMoving(0);
        compareWith(machine.millis(), machine.millis());

        assertThat(clock.newestMs(-1, trueMs - MONTH_MS)).isEqualTo(trueMs);
    }

    @Test
    void theFileTimeCountsOnlyForTimestampsThatAreMissingOrInTheFuture() throws IOException {
        long modifiedMs = trueMs - MONTH_MS;
        startAfterMoving(0);

        compareWith(trueMs + 1000, trueMs + 2000);

        assertThat(clock.newestMs(trueMs, modifiedMs)).isEqualTo(trueMs);
        assertThat(clock.newestMs(trueMs + MONTH_MS, modifiedMs)).isEqualTo(modifiedMs);
        assertThat(clock.newestMs(-1, modifiedMs)).isEqualTo(modifiedMs);
        assertThat(agreement.differences()).isEmpty();
        assertThat(folder).isEmptyDirectory();
    }

    private void startAfterMoving(int days) throws IOException {
        machine.moveWallClock(Duration.ofDays(days));
        clock = new ClusterClock(machine);
        ageClock = new SteadyClock(clock);
        behind = ClockBehindFile.load(FileSystem.local(), folder);
        agreement = new RetentionAgreement(clock, ageClock, behind);
    }

    private void compareWith(long... othersMs) {
        long nanos = machine.nanos();
        List<NodeReport> reports = new ArrayList<>(List.of(new NodeReport(1, nanos, machine.millis(), Map.of())));
        for (long otherMs : othersMs) {
            reports.add(new NodeReport(reports.size() + 1, nanos, otherMs, Map.of()));
        }
        agreement.apply(new Comparison(1, ComparisonTest.brokers(3), BrokerConfigs.EMPTY, reports, nanos), nanos);
        behind.store();
    }
}
