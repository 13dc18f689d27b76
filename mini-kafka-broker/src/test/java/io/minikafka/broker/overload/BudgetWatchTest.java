package io.minikafka.broker.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.log.CapturedLog;
import io.minikafka.broker.overload.BudgetWatch.Size;
import io.minikafka.broker.overload.BudgetWatch.Watched;
import org.junit.jupiter.api.Test;

final class BudgetWatchTest {
    private long used;

    @Test
    void theLogWarnsOnceAtEightyPercentAndAgainAfterThereWasRoom() {
        BudgetWatch watch = new BudgetWatch();
        watch.add(new Watched("groups", "bytes", () -> used, 1_000, Size.FIXED, "delete some"));

        try (CapturedLog log = new CapturedLog()) {
            for (long now : new long[] {799, 800, 790, 810, 690, 1_200}) {
                used = now;
                watch.look();
            }

            assertThat(log.warnings())
                    .containsExactly(
                            "A limit is near: the budget groups is 80 % used: 800 of 1,000 bytes. To get room, delete some",
                            "A limit is near: the budget groups is 120 % used: 1,200 of 1,000 bytes. To get room, delete some");
        }
    }

    @Test
    void theRemedyOfAShareNamesAHeapInWhichItsUseIsBelowTheWarning() {
        String remedy = new Watched("groups", "bytes", () -> 3_000, 1_000, Size.OF_HEAP, "delete some").remedy();

        long heapBytes = Long.parseLong(remedy.replaceFirst("delete some, or .* -Xmx(\\d+)m", "$1")) << 20;
        assertThat(3.0 * HeapBudgets.heapBytes() / heapBytes).isBetween(0.5, 0.7);
    }
}
