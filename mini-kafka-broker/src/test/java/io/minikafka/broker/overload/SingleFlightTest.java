package io.minikafka.broker.overload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class SingleFlightTest {
    private final Deque<CompletableFuture<String>> begun = new ArrayDeque<>();
    private final SingleFlight<String> shared = new SingleFlight<>(() -> {
        begun.add(new CompletableFuture<>());
        return begun.getLast();
    });

    @Test
    void allWhoAskBeforeAnAnswerIsBegunGetTheSame() {
        CompletableFuture<String> first = shared.get();
        CompletableFuture<String> second = shared.get();
        CompletableFuture<String> third = shared.get();
        assertThat(begun).hasSize(1);

        begun.remove().complete("old"); // it may have been made before the others asked
        assertThat(first).isCompletedWithValue("old");
        assertThat(second).isNotDone();
        begun.remove().complete("new");

        assertThat(second).isCompletedWithValue("new");
        assertThat(third).isCompletedWithValue("new");
        assertThat(begun).isEmpty();
    }

    @Test
    void afterAFailureTheNextAnswerIsBegun() {
        CompletableFuture<String> first = shared.get();
        CompletableFuture<String> second = shared.get();

        begun.remove().completeExceptionally(new IllegalStateException("test"));
        begun.remove().complete("second");

        assertThat(first).isCompletedExceptionally();
        assertThat(second).isCompletedWithValue("second");
    }
}
