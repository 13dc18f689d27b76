package io.minikafka.it.ledger;

import io.minikafka.it.cli.Ran;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** A command that reads a topic to its end. It has everything that was acknowledged before it began, or it fails. */
final class Reading {
    /** Only decides how often the command meets the open transaction. It must be right in either order. */
    private static final long HEAD_START_MS = 100;

    private final Run run;
    private final Topic topic;
    private final Ending ending;
    private final List<Entry> before;
    private final long startsBefore;
    private final boolean timesOut;

    /** What becomes of a transaction that is open in the topic when the command begins. */
    enum Ending {
        COMMIT,
        ABORT,
        OUTLAST_THE_TIMEOUT
    }

    Reading(Run run, Topic topic, Ending ending) {
        this.run = run;
        this.topic = topic;
        this.ending = ending;
        this.before = topic.readable();
        this.startsBefore = starts();
        this.timesOut = topic.hasOpenTransaction() && ending == Ending.OUTLAST_THE_TIMEOUT;
    }

    Ran execute(String command) {
        if (!topic.hasOpenTransaction()) {
            return run.shell.run(command);
        }
        if (timesOut) {
            return run.shell.run(command + " --timeout " + HEAD_START_MS + "ms");
        }
        CompletableFuture<Ran> running =
                CompletableFuture.supplyAsync(() -> run.shell.run(command), Thread.ofPlatform()::start);
        running.copy()
                .completeOnTimeout(null, HEAD_START_MS, TimeUnit.MILLISECONDS)
                .join();
        run.writer.endTransaction(ending == Ending.COMMIT);
        run.writer.abortAbandoned();
        return running.join();
    }

    /** After the next audit: what was readable both before and after the command. */
    List<Entry> owed() {
        return before.stream().filter(Entry::isReadable).toList();
    }

    /** After the next audit: the command has everything, or it has failed for a reason. */
    void check(Ran ran, String what, Predicate<Entry> has) {
        if (ran.status() == 0) {
            requireAll(what, has);
        } else {
            Violation.unless(timesOut || starts() != startsBefore, what + " has failed without a reason", ran.err());
        }
    }

    void requireAll(String what, Predicate<Entry> has) {
        List<Entry> missing = owed().stream().filter(has.negate()).toList();
        Violation.unless(missing.isEmpty(), what + " has exited with 0 after a part of its job", missing);
    }

    private long starts() {
        return topic.partitions.stream().mapToLong(partition -> partition.start).sum();
    }
}
