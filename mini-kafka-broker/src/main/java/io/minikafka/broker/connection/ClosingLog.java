package io.minikafka.broker.connection;

import io.minikafka.broker.health.OncePerMinute;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says why the broker closes connections. Strangers could have it close thousands in a second, so there are about a hundred lines a
 * minute.
 *
 * <p>Threads: any.
 */
public final class ClosingLog {
    static final int LINES = 100;

    private static final Logger LOG = LoggerFactory.getLogger(ClosingLog.class);

    private final AtomicInteger left = new AtomicInteger(LINES);
    private final OncePerMinute further;

    public ClosingLog(LongSupplier nanoTime) {
        this.further = new OncePerMinute(nanoTime);
    }

    /** Returns whether the line was written. */
    boolean closing(String client, String reason) {
        if (left.get() > 0 && left.getAndDecrement() > 0) {
            LOG.info("Closing the connection of {}: {}", client, reason);
            return true;
        }
        return further.say(unsaid -> {
            left.set(LINES);
            LOG.info("Closing the connection of {}{}: {}", client, OncePerMinute.more(unsaid, "more"), reason);
        });
    }
}
