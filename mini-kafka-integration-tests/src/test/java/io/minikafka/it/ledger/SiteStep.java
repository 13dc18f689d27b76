package io.minikafka.it.ledger;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** What happens to the broker. */
sealed interface SiteStep extends Step {
    /** A producer with an open transaction dies too, and the transaction stays open. */
    record Restart(boolean kills) implements SiteStep {
        @Override
        public void take(Run run) {
            run.shell.note("the broker is " + (kills ? "killed" : "stopped") + " and started again");
            run.site.restart(kills);
            run.writer.close();
        }
    }

    record Pass(Duration time, boolean expiresTransactions) implements SiteStep {
        private static final Duration BEYOND_TRANSACTION_TIMEOUT = Duration.ofSeconds(90);
        private static final Duration RETENTION_CHECK = Duration.ofMinutes(5);
        private static final int MAX_CHECKS = 6;

        @Override
        public void take(Run run) {
            run.shell.note(time.toHours() == 0 ? time.toMinutes() + " minutes pass" : time.toHours() + " hours pass");
            run.site.pass(Duration.ZERO); // ends the deletions that are under way, and so their excuses
            run.audit();
            run.ledger.topics.values().forEach(topic -> topic.entries().forEach(entry -> entry.excuse = null));

            if (expiresTransactions && run.ledger.topics.values().stream().anyMatch(Topic::hasOpenTransaction)) {
                run.shell.note("the open transaction times out first");
                run.site.runFor(BEYOND_TRANSACTION_TIMEOUT);
            }
            run.site.pass(time);
            AtomicInteger checks = new AtomicInteger();
            run.eventually(() -> {
                if (checks.incrementAndGet() <= MAX_CHECKS) {
                    run.site.pass(RETENTION_CHECK);
                }
                run.audit();
                return overdue(run).isEmpty();
            });
            overdue(run).ifPresent(violation -> {
                throw violation;
            });
        }

        private static Optional<Violation> overdue(Run run) {
            return new Deletions(run.ledger, run.site.nowMs()).overdue();
        }
    }
}
