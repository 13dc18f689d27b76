package io.minikafka.test;

import java.time.Duration;
import java.time.Instant;

/**
 * The time of the broker: real time, plus what the test has added with {@link #advance}. Clients do not notice that:
 * what they send after it is new, and their sessions continue. Threads: any.
 */
public final class BrokerTime {
    private final RunningBroker broker;

    BrokerTime(RunningBroker broker) {
        this.broker = broker;
    }

    /**
     * Moves the broker's clock ahead. When this returns, the broker has done everything that was due in this time, in
     * the right order: retention, compaction, the timeouts of transactions, the expiry of commits and of silent
     * members, the backoffs and delays of queues, and the deletion of what they have finished. The locks of workers stay.
     */
    public void advance(Duration time) {
        broker.advance(time);
    }

    public Instant now() {
        return broker.clock().instant();
    }
}
