package io.minikafka.broker.start;

import io.minikafka.broker.clock.TimerClock;
import io.minikafka.broker.handler.DamageHandlers;
import io.minikafka.broker.health.PeriodicTasks;
import io.minikafka.broker.log.cleaner.BackgroundCheck;
import io.minikafka.broker.log.cleaner.CheckConfig;
import io.minikafka.broker.metrics.DamageMetrics;
import io.minikafka.broker.topic.LogChecks;
import io.minikafka.broker.topic.TopicRegistry;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;

/**
 * Builds what finds damaged records: the background check, and the methods and metrics about damage.
 *
 * <p>Threads: the one that starts the broker.
 */
final class DamageStart {
    /** A broker that runs only for a test does not need the check. */
    private static final Duration FIRST_PASS = Duration.ofMinutes(1);

    /** Early enough to check a small data directory before its broker gets its leaderships back. */
    private static final Duration FIRST_PASS_IN_CLUSTER = Duration.ofSeconds(2);

    private DamageStart() {}

    /** Returns the counter of repaired segments. */
    @SuppressWarnings("FutureReturnValueIgnored") // no exception gets there
    static LongAdder start(StartContext context, LogsStart logs, TopicRegistry registry) {
        LongAdder checked = new LongAdder();
        LongAdder repaired = new LongAdder();
        context.metrics.with(new DamageMetrics(logs.logs(), checked, repaired));
        context.dispatcher.with(new DamageHandlers(new LogChecks(registry, logs.cleanerThread(), checked)));
        CheckConfig config = context.config.logCheck();
        if (config.bytesPerSecond() > 0) {
            TimerClock clock = context.clock.clients();
            PeriodicTasks.once(
                    clock,
                    "check of the logs",
                    () -> new BackgroundCheck(
                                    logs.logs(), logs.folder(), config, clock, logs.cleanerThread(), checked::add)
                            .start(),
                    logs.cleanerThread(),
                    (context.config.cluster().isPresent() ? FIRST_PASS_IN_CLUSTER : FIRST_PASS).toNanos());
        }
        return repaired;
    }
}
