package io.minikafka.broker.overload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FairSemaphoreTest {
    private final FairSemaphore places = new FairSemaphore(4);
    private final List<String> begun = new ArrayList<>();
    private final List<FairSemaphore.Place> taken = new ArrayList<>();

    private void take(int times, String address, String kind) {
        for (int i = 0; i < times; i++) {
            places.take(ClientKey.of(address), kind, place -> {
                begun.add(address + " " + kind);
                taken.add(place);
            });
        }
    }

    private void leave(int index) {
        taken.get(index).leave(1_000_000);
    }

    @Test
    void oneAddressLeavesHalfOfThePlacesForOthers() {
        take(1000, "a", "list");
        take(1, "b", "list");

        assertThat(begun).containsExactly("a list", "a list", "b list");
    }

    @Test
    void aFreePlaceIsForTheAddressThatHasHadTheLeast() {
        take(1000, "a", "list");
        take(1000, "b", "list");
        take(1, "c", "list");
        assertThat(begun).hasSize(4);

        leave(0);

        assertThat(begun).hasSize(5).endsWith("c list");
    }

    @Test
    void otherWorkOfTheSameAddressDoesNotWaitBehindThousands() {
        take(1000, "a", "list");
        take(1, "a", "describe");

        for (int i = 0; i < 3; i++) {
            leave(i);
        }

        assertThat(begun).hasSize(5).contains("a describe");
    }

    @Test
    void aPlaceIsFreedOnlyOnce() {
        take(10, "a", "list");

        leave(0);
        leave(0);

        assertThat(begun).hasSize(3);
    }

    @Test
    void allGetAPlaceInTheEnd() {
        for (int i = 0; i < 300; i++) {
            take(1, "address " + i % 7, "kind " + i % 3);
        }

        for (int i = 0; i < taken.size(); i++) {
            assertThat(taken.size() - i).isLessThanOrEqualTo(4);
            leave(i);
        }

        assertThat(begun).hasSize(300);
    }
}
