package io.minikafka.it.cli;

import static org.awaitility.Awaitility.await;

import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.RequestHook;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Makes a command long, by delaying each request of one class. */
final class SlowRequests implements RequestHook {
    private static final int DELAY_MS = 200;

    private final AtomicInteger arrived = new AtomicInteger();
    private volatile Class<?> slow = Void.class;
    private volatile boolean answers;

    void delay(Class<?> request) {
        select(request, true);
    }

    void neverAnswer(Class<?> request) {
        select(request, false);
    }

    void end() {
        select(Void.class, true);
    }

    void awaitArrival(int count) {
        await().atMost(Duration.ofSeconds(60)).until(() -> arrived.get() >= count);
    }

    @Override
    public <R> void serve(String clientId, Object request, Exchange<R> exchange, Consumer<Exchange<R>> handler) {
        if (!slow.isInstance(request)) {
            handler.accept(exchange);
            return;
        }
        arrived.incrementAndGet();
        if (answers) {
            exchange.client()
                    .channel()
                    .eventLoop()
                    .schedule(() -> handler.accept(exchange), DELAY_MS, TimeUnit.MILLISECONDS);
        } else {
            exchange.abandon();
        }
    }

    private void select(Class<?> request, boolean isAnswered) {
        arrived.set(0);
        answers = isAnswered;
        slow = request;
    }
}
