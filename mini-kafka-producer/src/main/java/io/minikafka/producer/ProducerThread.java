package io.minikafka.producer;

import io.netty.channel.EventLoop;

/** What a future needs to know about the thread that completes it. Immutable. */
final class ProducerThread {
    /** No record in the buffer would outlast a longer wait of the thread. */
    final long deliveryTimeoutMs;

    /** Tells it that another thread waits for a record that is not sent yet. */
    final Runnable onBlocked;

    private final EventLoop loop;

    ProducerThread(EventLoop loop, long deliveryTimeoutMs, Runnable onBlocked) {
        this.onBlocked = onBlocked;
        this.loop = loop;
        this.deliveryTimeoutMs = deliveryTimeoutMs;
    }

    boolean isCurrent() {
        return loop.inEventLoop();
    }
}
