package io.minikafka.consumer.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.consumer.ConsumerRecord;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class DispatcherTest {
    private final List<Buffer<String, String>> buffers = new CopyOnWriteArrayList<>();

    @AfterEach
    void endsTheHandlers() {
        buffers.forEach(Buffer::close);
    }

    @Test
    void handlersWithABacklogLeaveTimeForOtherVirtualThreads() throws InterruptedException {
        int carriers = Runtime.getRuntime().availableProcessors();
        for (int i = 0; i < carriers; i++) {
            startEndlessBacklog();
        }

        Thread ofApplication = Thread.startVirtualThread(() -> {});

        assertThat(ofApplication.join(Duration.ofMinutes(1))).isTrue();
    }

    /** Its handler never blocks, and adds the next record. Returns when it runs. */
    private void startEndlessBacklog() throws InterruptedException {
        Buffer<String, String> buffer = new Buffer<>(1, 1, 100, 1000, Schedule.Admission.GROWING);
        buffers.add(buffer);
        CountDownLatch runs = new CountDownLatch(1);
        Attempts.Call<String, String> handler = tasks -> {
            add(buffer);
            runs.countDown();
        };
        var attempts = new Attempts<>(buffer, handler, new Retries(0, Duration.ZERO, e -> false), (task, e) -> {
            throw e;
        });
        var shutdown = new Shutdown(ListenerBuilder.Kind.GROUP, "billing", buffer, Duration.ZERO);
        add(buffer);
        new Dispatcher<>(buffer, attempts, shutdown, () -> {})
                .start("handler", 1, HandlerThreads.ofThisJava(), Runnable::run);
        runs.await();
    }

    private static void add(Buffer<String, String> buffer) {
        buffer.add(List.of(new Task<>(new ConsumerRecord<>("orders", 0, 0, "key", "value"), "key", null, null)));
    }
}
