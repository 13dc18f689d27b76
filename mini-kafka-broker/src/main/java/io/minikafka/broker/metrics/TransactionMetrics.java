package io.minikafka.broker.metrics;

import io.minikafka.broker.security.Access;
import io.minikafka.broker.stats.TransactionStats;
import io.minikafka.broker.transaction.LocalPartitions;
import io.minikafka.broker.transaction.TransactionCoordinator;
import io.minikafka.broker.transaction.TransactionDescription;
import io.minikafka.broker.transaction.TransactionState;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metrics of transactions.
 *
 * <p>Threads: any completes {@link #ready}; the one that scrapes reads what it has left.
 */
public final class TransactionMetrics implements MetricSet {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionMetrics.class);

    private final TransactionCoordinator coordinator;
    private final LocalPartitions partitions;
    private final InstantSource clock;
    private volatile List<TransactionDescription> latest = List.of();
    private volatile long oldestInLogsMs;

    /** @param clock the one of the coordinator */
    public TransactionMetrics(TransactionCoordinator coordinator, LocalPartitions partitions, InstantSource clock) {
        this.coordinator = coordinator;
        this.partitions = partitions;
        this.clock = clock;
    }

    @Override
    public void addTo(Meters meters) {
        Family states = meters.gauge(
                "minikafka.transactions", "", "Transactional ids, by the state of their latest transaction", "state");
        Family ended = meters.counter(
                "minikafka.transactions.ended", "", "Transactions that have ended, by outcome", "outcome");
        meters.onScrape(() -> {
            for (TransactionState state : TransactionState.values()) {
                states.set(latest.stream().filter(one -> one.state() == state).count(), state.text());
            }
            Arrays.stream(TransactionStats.Outcome.values())
                    .forEach(outcome -> ended.set(coordinator.stats().count(outcome), outcome.text()));
        });
        meters.histogram(
                "minikafka_transaction_duration_seconds",
                "Time from the first records of a transaction until consumers see its end",
                coordinator.stats().durations());
        meters.gauge(
                "minikafka.transaction.oldest.open",
                "seconds",
                "Age of the oldest open transaction; 0 if there is none",
                this::oldestOpenSeconds);
    }

    private double oldestOpenSeconds() {
        long nowMs = clock.millis();
        return latest.stream()
                        .filter(TransactionDescription::isOpen)
                        .mapToLong(one -> nowMs - one.startMs())
                        .reduce(oldestInLogsMs, Math::max)
                / 1000.0;
    }

    /** Keeps the values of the last scrape if a coordinator cannot answer. */
    @Override
    public CompletableFuture<Void> ready() {
        CompletableFuture<Void> known = coordinator.list(Access.BROKER).thenAccept(all -> latest = all);
        CompletableFuture<Void> inLogs = partitions.oldestOpenMs().thenAccept(oldest -> oldestInLogsMs = oldest);
        return CompletableFuture.allOf(known, inLogs).exceptionally(failure -> {
            LOG.debug("The transactions could not be read", failure);
            return null;
        });
    }
}
