package io.minikafka.broker.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.error.BrokerException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

final class SteppedResponsesTest {
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private boolean isFull;
    private final SteppedResponses answers = new SteppedResponses("group coordinator", task -> {
        if (isFull) {
            throw new RejectedExecutionException("full");
        }
        tasks.add(task);
    });

    @Test
    void aFullQueueFailsTheAnswersThatWaitAndNoLaterOne() {
        CompletableFuture<List<Integer>> first = answers.make(List.of(1, 2, 3), number -> 2 * number);
        CompletableFuture<List<Integer>> second = answers.make(List.of(4), number -> 2 * number);

        isFull = true;
        tasks.remove().run();

        for (CompletableFuture<?> refused : List.of(first, second)) {
            assertThatThrownBy(refused::join)
                    .hasCauseInstanceOf(BrokerException.class)
                    .hasMessageContaining("the group coordinator is busy or closing");
        }
        isFull = false;
        assertThat(answers.make(List.of(5), number -> 2 * number)).isCompletedWithValue(List.of(10));
    }
}
