package io.minikafka.broker.cluster.forward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class OpenFetchesTest {
    private final OpenFetches fetches = new OpenFetches();

    private CompletableFuture<String> send(String host, int broker) {
        return fetches.send(host, broker, () -> CompletableFuture.completedFuture("records"));
    }

    @Test
    void eachAddressMayHaveSoManyAtEachBroker() {
        CompletableFuture<String> later = new CompletableFuture<>();
        for (int i = 0; i < OpenFetches.MAX; i++) {
            assertThat(fetches.send("10.0.0.1", 2, () -> later)).isNotDone();
        }

        assertThatThrownBy(send("10.0.0.1", 2)::join).hasMessageContainingAll("10.0.0.1", "broker 2", "allowed: 500");
        assertThat(send("10.0.0.1", 3)).isCompletedWithValue("records");
        assertThat(send("10.0.0.2", 2)).isCompletedWithValue("records");
        later.complete("late");
        assertThat(send("10.0.0.1", 2)).isCompletedWithValue("records");
    }
}
