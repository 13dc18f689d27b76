package io.minikafka.broker.overload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A new share has to come out of the others. The header of {@link HeapBudgets} gives the reasons. */
final class HeapBudgetsTest {
    private final List<Double> largestFirst = Stream.of(HeapBudgets.values())
            .filter(share -> share.scope == HeapBudgets.Scope.BROKER)
            .map(share -> 1.0 / share.divisor)
            .sorted(Comparator.reverseOrder())
            .toList();

    private static double sum(List<Double> shares) {
        return shares.stream().mapToDouble(Double::doubleValue).sum();
    }

    @Test
    void theSharesOverbookTheHeapByWhatIsDecided() {
        assertThat(sum(largestFirst))
                .as("the sum that HeapBudgets and docs/internals/overload.md state; take a new share from the others")
                .isEqualTo(23.0 / 16);
    }

    @Test
    void anyThreeFullSharesLeaveAQuarterOfTheHeap() {
        assertThat(sum(largestFirst.subList(0, 3))).isLessThanOrEqualTo(0.75);
    }

    @Test
    void aShareIsItsPartOfTheLargestHeap() {
        assertThat(HeapBudgets.GROUPS.bytes()).isEqualTo(Runtime.getRuntime().maxMemory() / 4);
    }
}
