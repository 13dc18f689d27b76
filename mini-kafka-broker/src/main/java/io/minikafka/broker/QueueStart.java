package io.minikafka.broker;

import io.minikafka.broker.queue.Queues;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Builds the queues when the first worker asks. Until then a broker loads no class for them, and their thread does not run.
 *
 * <p>Threads: any; the monitor of {@code building} lets one thread build them.
 */
public final class QueueStart implements Supplier<Queues> {
    private final Object building = new Object();
    private volatile Queues queues; // null until the first use

    QueueStart() {}

    @Override
    public Queues get() {
        if (queues == null) {
            synchronized (building) {
                if (queues == null) {
                    queues = new Queues();
                }
            }
        }
        return queues;
    }

    /** Empty if no worker has asked since the broker started. */
    public Optional<Queues> ifUsed() {
        return Optional.ofNullable(queues);
    }
}
