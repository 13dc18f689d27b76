package io.minikafka.broker.feature.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.overload.ClientKey;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
final class QueueThreadTest {
    private static final ClientKey BUSY = ClientKey.of("192.0.2.1");

    private final EventExecutor owner = BrokerClock.system().newThread(Thread::new, 100_000);
    private final QueueThread thread = new QueueThread(owner, BrokerClock.system());
    private final CompletableFuture<Void> begin = new CompletableFuture<>();

    @BeforeEach
    void holdTheThread() {
        owner.execute(begin::join);
    }

    @AfterEach
    void stop() {
        begin.complete(null);
        owner.shutdownGracefully(0, 10, TimeUnit.SECONDS).syncUninterruptibly();
    }

    @Test
    void addressesTakeTurns() {
        List<String> order = new ArrayList<>();
        IntStream.range(0, 100).forEach(i -> thread.request(BUSY, () -> order.add("busy")));
        thread.request(ClientKey.of("192.0.2.2"), () -> order.add("other"));

        begin.complete(null);
        owner.submit(() -> {}).syncUninterruptibly();

        assertThat(order.indexOf("other")).isBetween(0, 2);
    }

    @Test
    void requestsAreRefusedAtTheirLimitButEventsNever() {
        long taken = IntStream.range(0, 60_000)
                .filter(i -> thread.request(BUSY, () -> {}))
                .count();
        CompletableFuture<Void> last = new CompletableFuture<>();
        IntStream.range(0, 60_000).forEach(i -> thread.execute(() -> {}));
        thread.execute(() -> last.complete(null));

        begin.complete(null);
        last.join();

        assertThat(taken).isEqualTo(50_000);
        assertThat(thread.request(BUSY, () -> {})).isTrue();
    }
}
