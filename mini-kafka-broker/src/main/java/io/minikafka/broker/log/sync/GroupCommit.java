package io.minikafka.broker.log.sync;

import io.minikafka.broker.log.journal.JournalEntry;
import io.minikafka.broker.log.sync.JournaledLog.Tail;
import io.minikafka.broker.log.sync.WriteLoops.Loop;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Group commit across logs. Appends copy their batches into the open {@link Round} while the one before is synced.
 *
 * <p>Threads: any. One round at a time runs, on the journal's thread or on one of the {@link WriteLoops}, so a hanging disk holds at
 * most one loop. {@code lock} guards the fields after it, and is held for a copy at most.
 */
final class GroupCommit {
    private static final Logger LOG = LoggerFactory.getLogger(GroupCommit.class);

    final SyncRoutes routes = new SyncRoutes(System.nanoTime());
    private final Journal journal;
    private final FlushThreads thread;
    private final WriteLoops loops;
    private final ReturningWriters writers = new ReturningWriters(System::nanoTime);
    private Round other = new Round(); // only for the round that runs
    private final Object lock = new Object();
    private Round open = new Round();
    private List<JournaledLog> behind = new ArrayList<>(); // whose batches have to be read from their segments
    private final Map<Long, Long> lastRounds = new HashMap<>(); // by mark id
    private boolean isRunning;
    private boolean isDue; // whether the journal's thread has to run another round
    private List<Loop> next = new ArrayList<>(); // that would run another round themselves
    private boolean isDropping;

    GroupCommit(Journal journal, JournalConfig config) {
        this.journal = journal;
        this.thread = config.thread();
        this.loops = config.loops();
    }

    boolean isUsable() {
        return journal.isUsable();
    }

    /** Returns false if the round is full, or the journal cannot be written. Starts no round. */
    boolean add(JournaledLog log, JournalEntry entry, ByteBuffer batches, long endOffset) {
        synchronized (lock) {
            if (isDropping || !journal.isUsable() || !open.frame.add(entry, batches)) {
                return false;
            }
            writers.added();
            Round.Part part = new Round.Part(endOffset, entry.bytes());
            if (open.logs.merge(log, part, Round.Part::followedBy).bytes() == part.bytes()) { // the log's first entry
                lastRounds.put(entry.markId(), open.number);
            }
            return true;
        }
    }

    /** The next round takes what the log has appended without {@link #add}, and then ends its request. */
    void catchUp(JournaledLog log) {
        synchronized (lock) {
            behind.add(log);
        }
        start();
    }

    /** Whether a replay could find entries with this mark. */
    boolean mayHave(long markId) {
        synchronized (lock) {
            return lastRounds.getOrDefault(markId, 0L) > journal.releasedRound();
        }
    }

    void forgetReleased() {
        synchronized (lock) {
            lastRounds.values().removeIf(round -> round <= journal.releasedRound());
        }
    }

    /** Syncs all that was added: now, after the queued work of this loop, or after the round that runs. */
    void start() {
        loops.current().ifPresentOrElse(this::queueStart, this::startOnThread);
    }

    private void queueStart(Loop loop) {
        if (!loop.hasQueuedStart) {
            loop.hasQueuedStart = offerRound(loop);
        }
    }

    private boolean offerRound(Loop loop) {
        try {
            loop.thread.execute(() -> startOn(loop));
            return true;
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            startOnThread();
            return false;
        }
    }

    /** A loop takes only a round that needs nothing but one small write and its fsync. */
    private void startOn(Loop loop) {
        loop.hasQueuedStart = false;
        boolean isFast;
        synchronized (lock) {
            isFast = behind.isEmpty() && routes.usesLoop(open.frame.sizeInBytes(), System.nanoTime());
            if (isFast && (open.logs.isEmpty() || isRunning)) {
                if (!open.logs.isEmpty() && !next.contains(loop)) {
                    next.add(loop);
                }
                return;
            }
            isFast = isFast && journal.isReadyFor(open.frame);
            isRunning |= isFast;
        }
        if (isFast) {
            runRound(() -> {});
        } else {
            startOnThread();
        }
    }

    private void startOnThread() {
        synchronized (lock) {
            isDue = !open.logs.isEmpty() || !behind.isEmpty();
            if (isRunning || !isDue) {
                return;
            }
            isRunning = true;
        }
        submit();
    }

    private void submit() {
        try {
            thread.execute(() -> runRound(() -> {
                takeTails();
                writers.await();
            }));
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            journal.close(); // the logs sync their segments, or fail those who wait
            runRound(this::takeTails);
        }
    }

    /** Ends the round before it tells those who wait: a loop then serves their next requests, which must not hold up other rounds. */
    private void runRound(Runnable gather) {
        List<JournaledLog> written;
        try {
            gather.run();
            Round round = swap();
            written = round.logs.isEmpty() ? List.of() : write(round);
        } finally {
            startNext();
        }
        written.forEach(GroupCommit::announce);
    }

    private List<JournaledLog> write(Round round) {
        long startNanos = System.nanoTime();
        if (!journal.write(round)) {
            drop(round);
            return List.of();
        }
        routes.synced(round.frame.sizeInBytes(), startNanos, System.nanoTime());
        writers.synced();
        round.logs.forEach(JournaledLog::written);
        return List.copyOf(round.logs.keySet());
    }

    private void takeTails() {
        List<JournaledLog> logs = List.of();
        synchronized (lock) {
            if (!behind.isEmpty()) {
                logs = behind;
                behind = new ArrayList<>();
            }
        }
        Tail last = Tail.TAKEN;
        List<JournaledLog> later = new ArrayList<>();
        for (JournaledLog log : logs) {
            last = last == Tail.NO_ROOM ? last : log.takeTail();
            switch (last) {
                case TAKEN -> log.scheduler().sync(() -> {});
                case UNSUITABLE -> log.scheduler().syncLater(log::syncSegments);
                case NO_ROOM -> later.add(log);
            }
        }
        if (!later.isEmpty()) {
            synchronized (lock) {
                behind.addAll(0, later);
            }
        }
    }

    private Round swap() {
        synchronized (lock) {
            Round taken = open;
            open = other;
            other = taken;
            writers.taken();
            open.begin(taken.number + 1);
            isDue = !behind.isEmpty();
            next.clear();
            return taken;
        }
    }

    private static void announce(JournaledLog log) {
        try {
            log.announce();
        } catch (RuntimeException | Error e) { // or the other logs of the round would wait for ever
            LOG.error("Whoever waited for a sync of {} has failed", log, e);
        }
    }

    /** The entries of the open round continue those of the failed one, so they are dropped too. */
    private void drop(Round failed) {
        synchronized (lock) {
            isDropping = true;
        }
        List<JournaledLog> logs = new ArrayList<>(failed.logs.keySet());
        logs.addAll(swap().logs.keySet());
        logs.forEach(JournaledLog::dropped);
        synchronized (lock) {
            isDropping = false;
        }
        logs.forEach(log -> log.scheduler().request());
    }

    /** Each loop that has waited is asked, because any of them may be busy. The first takes the round. */
    private void startNext() {
        boolean goesOn;
        List<Loop> asked = List.of();
        synchronized (lock) {
            goesOn = isDue;
            isRunning = isDue;
            if (!isDue && !next.isEmpty()) {
                asked = next;
                next = new ArrayList<>();
            }
        }
        if (goesOn) {
            submit();
        }
        asked.forEach(this::offerRound);
    }
}
