package io.minikafka.it.ledger;

import io.minikafka.admin.ConfigEntry;
import io.minikafka.admin.TransactionListing;
import io.minikafka.admin.TransactionState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** One sequence on a new broker, and what its steps share. */
final class Run {
    final Site site;
    final Shell shell;
    final Ledger ledger = new Ledger();
    final Writer writer;
    final Analyst analyst;
    final Copies copies = new Copies();

    /** The reasons, the kinds of steps that had an effect, and other situations that have occurred. */
    final Set<Object> reached;

    private final Auditor auditor;
    private final Duration patience;
    private int auditedLines;

    record Failure(Violation violation, int stepsTaken, List<String> transcript) {}

    private Run(Site site, Path folder, Duration patience, Set<Object> reached) {
        this.site = site;
        this.shell = new Shell(site, folder);
        this.writer = new Writer(site, shell, ledger);
        this.analyst = new Analyst(shell);
        this.auditor = new Auditor(site, ledger, new DeadLetters(ledger, reached), reached);
        this.patience = patience;
        this.reached = reached;
    }

    /** @param patience how long to wait for something that must happen */
    static Optional<Failure> of(List<Step> steps, Path folder, Duration patience, Set<Object> reached) {
        boolean isSecured = steps.stream().anyMatch(AccessStep.class::isInstance);
        try (Site site = Site.start(folder.resolve("data"), isSecured)) {
            return new Run(site, folder, patience, reached).take(steps);
        }
    }

    private Optional<Failure> take(List<Step> steps) {
        int taken = 0;
        try (writer) {
            for (Step step : steps) {
                taken++;
                step.take(this);
                if (shell.transcript().size() != auditedLines) { // or nothing has happened since
                    audit();
                }
            }
            return Optional.empty();
        } catch (Violation e) {
            return Optional.of(new Failure(e, taken, shell.transcript()));
        } catch (RuntimeException | AssertionError e) {
            return Optional.of(new Failure(new Violation(e), taken, shell.transcript()));
        }
    }

    void audit() {
        auditedLines = shell.transcript().size();
        Violation.unless(eventually(() -> ending().isEmpty()), "a transaction does not get its markers", ending());
        auditor.audit();
    }

    /** A commit or an abort returns before its markers are written. */
    private List<TransactionListing> ending() {
        return site.admin().listTransactions().join().stream()
                .filter(listed -> listed.state() == TransactionState.PREPARE_COMMIT
                        || listed.state() == TransactionState.PREPARE_ABORT)
                .toList();
    }

    /** Enters the records that the broker has written by itself, without judging a step that is half done. */
    void enterRecords() {
        auditor.enterRecords();
    }

    /** Returns false if the patience has run out. */
    boolean eventually(BooleanSupplier condition) {
        long startNanos = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - startNanos > patience.toNanos()) {
                return false;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
        return true;
    }

    /** The configs that a topic or group sets itself. */
    static Map<String, String> own(List<ConfigEntry> configs) {
        Map<String, String> own = new HashMap<>();
        for (ConfigEntry config : configs) {
            if (config.source() == ConfigEntry.Source.TOPIC || config.source() == ConfigEntry.Source.GROUP) {
                own.put(config.name(), config.value());
            }
        }
        return own;
    }
}
