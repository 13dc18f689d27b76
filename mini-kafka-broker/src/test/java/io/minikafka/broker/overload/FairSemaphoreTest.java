package io.minikafka.broker.overload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FairSemaphoreTest {
    private final FairSemaphore permits = new FairSemaphore(4);
    private final List<String> begun = new ArrayList<>();
    private final List<FairSemaphore.Permit> taken = new ArrayList<>();

    private void take(int times, String address, String kind) {
        for (int i = 0; i < times; i++) {
            permits.acquire(ClientKey.of(address), kind, permit -> {
                begun.add(address + " " + kind);
                taken.add(permit);
            });
        }
    }

    private void release(int index) {
        taken.get(index).release(1_000_000);
    }

    @Test
    void oneAddressLeavesHalfOfThePermitsForOthers() {
        take(1000, "a", "list");
        take(1, "b", "list");

        assertThat(begun).containsExactly("a list", "a list", "b list");
    }

    @Test
    void aFreePermitIsForTheAddressThatHasHadTheLeast() {
        take(1000, "a", "list");
        take(1000, "b", "list");
        take(1, "c", "list");
        assertThat(begun).hasSize(4);

        release(0);

        assertThat(begun).hasSize(5).endsWith("c list");
    }

    @Test
    void otherWorkOfTheSameAddressDoesNotWaitBehindThousands() {
        take(1000, "a", "list");
        take(1, "a", "describe");

        for (int i = 0; i < 3; i++) {
            release(i);
        }

        assertThat(begun).hasSize(5).contains("a describe");
    }

    @Test
    void aPermitIsFreedOnlyOnce() {
        take(10, "a", "list");

        release(0);
        release(0);

        assertThat(begun).hasSize(3);
    }

    @Test
    void allGetAPermitInTheEnd() {
        for (int i = 0; i < 300; i++) {
            take(1, "address " + i % 7, "kind " + i % 3);
        }

        for (int i = 0; i < taken.size(); i++) {
            assertThat(taken.size() - i).isLessThanOrEqualTo(4);
            release(i);
        }

        assertThat(begun).hasSize(300);
    }
}
