package io.minikafka.broker.overload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FairQueueTest {
    private final FairQueue<String, String> queue = new FairQueue<>(4);

    private List<String> next(int count) {
        List<String> next = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            FairQueue.Entry<String> entry = queue.next();
            next.add(entry.item());
            queue.charge(entry, entry.item().equals("much") ? 990_000 : 90_000);
        }
        return next;
    }

    @Test
    void whoeverOpensAThousandConnectionsDoesNotHoldUpOthers() {
        for (int i = 0; i < 1000; i++) {
            queue.add("attacker", "10.0.0.1", 1);
        }
        next(10);
        queue.add("one", "10.0.0.2", 500_000);
        queue.add("another", "10.0.0.3", 500_000);

        assertThat(next(3)).contains("one", "another");
        assertThat(queue.size()).isEqualTo(989);
    }

    @Test
    void addressesShareTheTimeNotTheTurns() {
        for (int i = 0; i < 100; i++) {
            queue.add("much", "10.0.0.1", 990_000);
            queue.add("little", "10.0.0.2", 90_000);
        }

        assertThat(next(33)).filteredOn("much"::equals).hasSize(3);
    }

    @Test
    void whoHasWaitedHasHisTurnHoweverManyNewAddressesCome() {
        queue.add("much", "10.0.0.1", 990_000);
        queue.add("much", "10.0.0.1", 990_000);
        List<String> served = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            queue.add("new", "2001:db8::" + i, 90_000);
            served.addAll(next(1));
        }

        assertThat(served).filteredOn("much"::equals).hasSize(2);
    }

    @Test
    void ofOneAddressWhoNeedsLittleComesFirstButNobodyWaitsForEver() {
        queue.add("much", "10.0.0.1", 500);
        for (int i = 0; i < 10; i++) {
            queue.add("little", "10.0.0.1", 1);
        }

        assertThat(next(5)).containsExactly("little", "little", "little", "much", "little");
    }

    @Test
    void whoLeavesTheLineGetsNoTurn() {
        FairQueue.Entry<String> entry = queue.add("gone", "10.0.0.1", 1);
        queue.add("there", "10.0.0.1", 1);

        queue.remove(entry);

        assertThat(queue.size()).isOne();
        assertThat(next(1)).containsExactly("there");
        assertThat(queue.size()).isZero();
    }
}
