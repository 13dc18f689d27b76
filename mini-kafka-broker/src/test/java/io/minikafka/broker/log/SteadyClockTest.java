package io.minikafka.broker.log;

import static io.minikafka.broker.log.Batches.batch;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.log.recovery.LastStop;
import io.minikafka.broker.log.segment.RetentionConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SteadyClockTest {
    private static final Duration JUMP = Duration.ofDays(8);

    private final TestClock clock = TestClock.standing();
    private final SteadyClock steady = new SteadyClock(clock);

    @Test
    void showsTheTimeOfTheSystemClock() {
        for (int i = 0; i < 1000; i++) {
            clock.advance(Duration.ofHours(1));
            clock.moveWallClock(Duration.ofMillis(500)); // it may run a little faster
            assertThat(steady.millis()).isEqualTo(clock.millis());
        }
        clock.moveWallClock(JUMP.negated());
        assertThat(steady.millis()).isEqualTo(clock.millis());
    }

    @Test
    void leavesOutAJumpThatIsTakenBack() throws IOException {
        try (CapturedLog said = new CapturedLog()) {
            clock.moveWallClock(JUMP);
            for (int i = 0; i < 6; i++) {
                assertThat(steady.millis()).isEqualTo(clock.millis() - JUMP.toMillis());
                clock.advance(Duration.ofSeconds(1));
            }
            clock.moveWallClock(JUMP.negated());

            assertThat(steady.millis()).isEqualTo(clock.millis());
            assertThat(said.warnings())
                    .singleElement()
                    .asString()
                    .startsWith("The system clock has jumped PT192H ahead.");
        }
    }

    @Test
    void goesByTheNewTimeWhenThatHasLasted() {
        clock.moveWallClock(JUMP);
        assertThat(steady.millis()).isEqualTo(clock.millis() - JUMP.toMillis());
        clock.advance(SteadyClock.WAIT.minusMillis(1));
        assertThat(steady.millis()).isEqualTo(clock.millis() - JUMP.toMillis());

        clock.advance(Duration.ofMillis(1));

        assertThat(steady.millis()).isEqualTo(clock.millis());
    }

    @Test
    void retentionDeletesNothingBecauseOfAJump(@TempDir Path data) throws IOException {
        RetentionConfig week = new RetentionConfig(Duration.ofDays(7).toMillis(), -1);
        TestLog test = new TestLog(data, TestLog.SMALL.with(week));
        test.ageClock = steady;
        try (test) {
            test.open(LastStop.UNCLEAN, 0).append(batch(clock.millis(), "a"), 0);

            clock.moveWallClock(JUMP);
            test.log.applyRetention(1);
            assertThat(test.log.logStartOffset()).isZero();

            clock.advance(SteadyClock.WAIT);
            test.log.applyRetention(1);
            assertThat(test.log.logStartOffset()).isEqualTo(1);
        }
    }
}
