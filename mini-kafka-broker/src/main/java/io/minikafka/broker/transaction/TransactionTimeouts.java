package io.minikafka.broker.transaction;

import io.minikafka.broker.coordinator.CoordinatorClock;
import io.minikafka.broker.coordinator.DeadlineTimer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A deadline for each transactional id of a shard, such as the timeout of its transaction. On the coordinator's owner only. */
final class TransactionTimeouts {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionTimeouts.class);
    private static final long STANDSTILL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final CoordinatorClock clock;
    private final Consumer<String> onTimeout;
    private final Map<String, Deadline> deadlines = new HashMap<>(); // by transactional id
    private final DeadlineTimer timer;

    /** @param onTimeout ends the transaction, or sets another timeout */
    TransactionTimeouts(CoordinatorClock clock, Consumer<String> onTimeout) {
        this.clock = clock;
        this.onTimeout = onTimeout;
        this.timer = new DeadlineTimer(clock);
    }

    private record Deadline(long atNanos, long timeoutNanos) {}

    void set(String transactionalId, long timeoutMs) {
        long timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        Deadline deadline = new Deadline(clock.nanos() + timeoutNanos, timeoutNanos);
        deadlines.put(transactionalId, deadline);
        setTimer(deadline.atNanos());
    }

    /** The timer stays: most transactions end long before their timeout. */
    void remove(String transactionalId) {
        deadlines.remove(transactionalId);
    }

    private void setTimer(long atNanos) {
        timer.setNoLaterThan(atNanos, () -> check(atNanos));
    }

    private void check(long setForNanos) {
        long nowNanos = clock.nanos();
        if (nowNanos - setForNanos > STANDSTILL_NANOS) {
            LOG.warn(
                    "The broker stood still for {} ms or more, all timeouts of transactions start again",
                    TimeUnit.NANOSECONDS.toMillis(nowNanos - setForNanos));
            deadlines.replaceAll(
                    (id, deadline) -> new Deadline(nowNanos + deadline.timeoutNanos(), deadline.timeoutNanos()));
        }
        List<String> due = deadlines.entrySet().stream()
                .filter(entry -> entry.getValue().atNanos() - nowNanos <= 0)
                .map(Map.Entry::getKey)
                .toList();
        due.forEach(onTimeout);
        deadlines.values().stream()
                .map(Deadline::atNanos)
                .min((one, other) -> Long.signum(one - other))
                .ifPresent(this::setTimer);
    }

    void close() {
        deadlines.clear();
        timer.cancel();
    }
}
