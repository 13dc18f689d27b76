package io.minikafka.broker.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class SideBySideTest {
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
