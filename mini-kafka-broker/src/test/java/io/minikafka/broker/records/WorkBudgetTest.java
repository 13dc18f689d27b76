package io.minikafka.broker.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.request.SlowWriteException;
import io.minikafka.common.record.InflateBudget;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What an event loop writes at once. The thread for slow writes does the rest. */
final class WorkBudgetTest {
    private long nowNanos;
    private final WorkBudget work = new WorkBudget(new InflateBudget(1, 1, "test"), () -> nowNanos);

    private int elements(int bytes) {
        return elements(bytes, 0);
    }

    private int elements(int bytes, int microsForEach) {
        work.begin(WriteOrder.Slice.INLINE);
        for (int i = 0; ; i++) {
            try {
                work.requireTime(bytes);
                nowNanos += TimeUnit.MICROSECONDS.toNanos(microsForEach);
            } catch (SlowWriteException e) {
                return i;
            }
        }
    }

    @Test
    void manyBytesAreTooMuch() {
        assertThat(elements(1 << 20)).isEqualTo(3);
    }

    @Test
    void manyElementsAreTooMuch() {
        assertThat(elements(0)).isBetween(1000, 1100);
    }

    /** Each may need new files. */
    @Test
    void elementsThatTakeLongAreTooMuch() {
        assertThat(elements(0, 100)).isBetween(20, 60);
    }

    @Test
    void theOtherThreadHasTimeForAll() {
        work.begin(WriteOrder.Slice.INLINE);
        assertThatThrownBy(() -> work.requireTime(100 << 20)).isInstanceOf(SlowWriteException.class);
        work.begin(WriteOrder.Slice.OFFLOADED);

        assertThatCode(() -> work.requireTime(100 << 20)).doesNotThrowAnyException();
    }
}
