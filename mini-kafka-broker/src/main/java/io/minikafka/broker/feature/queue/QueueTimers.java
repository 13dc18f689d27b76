package io.minikafka.broker.feature.queue;

import io.minikafka.broker.coordinator.DeadlineTimer;
import io.minikafka.broker.feature.queue.core.QueuePartition;
import io.minikafka.broker.feature.queue.core.QueueSettings;
import io.minikafka.broker.feature.queue.core.QueueTime;
import java.util.concurrent.TimeUnit;

/**
 * Wakes a queue when a record lock expires, or when a backoff or delay ends. Locks use the clock of clients; backoffs and delays
 * use that of the broker. On the thread of the queues.
 */
final class QueueTimers {
    private final QueueThread thread;
    private final Runnable wake;
    private final DeadlineTimer locks;
    private final DeadlineTimer waits;
    private long dueMs = Long.MAX_VALUE; // the deadline of the timer for waits

    QueueTimers(QueueThread thread, Runnable wake) {
        this.thread = thread;
        this.wake = wake;
        this.locks = new DeadlineTimer(thread.clientTimers);
        this.waits = new DeadlineTimer(thread.brokerTimers);
    }

    void set(QueuePartition state, QueueTime now) {
        if (state.nextLockEndMs() != Long.MAX_VALUE) {
            locks.setNoLaterThan(thread.nanosAt(state.nextLockEndMs()), wake);
        }
        if (state.nextDueMs() < dueMs) {
            dueMs = Math.min(state.nextDueMs(), now.wallMs() + QueueSettings.MAX_WAIT_MS); // or the nanos overflow
            waits.setNoLaterThan(
                    thread.brokerTimers.nanos() + TimeUnit.MILLISECONDS.toNanos(dueMs - now.wallMs()), () -> {
                        dueMs = Long.MAX_VALUE;
                        wake.run();
                    });
        }
    }

    void cancel() {
        locks.cancel();
        waits.cancel();
    }
}
