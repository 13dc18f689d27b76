package io.minikafka.broker.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.IsolationLevel;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class ReadWaitersTest {
    private long offset;
    private int woken;
    private final ReadWaiters waiters = new ReadWaiters(() -> offset, () -> offset);

    private void moveTo(long next) {
        offset = next;
        waiters.wake();
    }

    @ParameterizedTest
    @EnumSource(IsolationLevel.class)
    void aSyncThatMakesNothingReadableWakesNobody(IsolationLevel isolation) {
        waiters.add(() -> woken++, isolation);

        moveTo(0);
        assertThat(woken).isZero();
        moveTo(1);
        assertThat(woken).isEqualTo(1);
    }

    /** As when {@code flush.policy=commit} is set while records are not on disk yet. */
    @ParameterizedTest
    @EnumSource(IsolationLevel.class)
    void anOffsetThatFallsAndRisesToItsOldValueWakes(IsolationLevel isolation) {
        waiters.add(() -> {}, isolation);
        moveTo(10);
        offset = 3;
        waiters.wakeAll();
        waiters.add(() -> woken++, isolation);

        moveTo(10);

        assertThat(woken).isEqualTo(1);
    }
}
