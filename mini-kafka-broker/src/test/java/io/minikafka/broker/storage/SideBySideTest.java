package io.minikafka.broker.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class SideBySideTest {
    @Test
    void tasksThatAreQueuedTogetherRunSideBySideAndThoseOfOneLogInOrder() {
        Queue<Runnable> owner = new ArrayDeque<>();
        SideBySide tasks = new SideBySide("work", owner::add);
        AtomicInteger begun = new AtomicInteger();
        Queue<Integer> seenBySecond = new ConcurrentLinkedQueue<>();
        for (int log = 0; log < 8; log++) {
            tasks.of(log).execute(() -> {
                begun.incrementAndGet();
                await().until(() -> begun.get() == 8);
            });
            tasks.of(log).execute(() -> seenBySecond.add(begun.get()));
        }

        owner.remove().run();

        assertThat(seenBySecond).hasSize(8).containsOnly(8);
    }

    @Test
    void anInterruptedCallerWaitsUntilTheWorkHasEnded() {
        Thread caller = Thread.currentThread();
        AtomicBoolean hasEnded = new AtomicBoolean();

        assertThatThrownBy(() -> SideBySide.map("work", 1, List.of(1), _ -> {
                    caller.interrupt();
                    try {
                        new CountDownLatch(1).await();
                    } catch (InterruptedException e) {
                        await().until(() -> caller.getState() == Thread.State.TIMED_WAITING);
                    }
                    return hasEnded.getAndSet(true);
                }))
                .hasMessageContaining("work was interrupted");

        assertThat(Thread.interrupted()).isTrue();
        assertThat(hasEnded).isTrue();
    }
}
