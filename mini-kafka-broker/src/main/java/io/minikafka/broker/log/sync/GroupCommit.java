package io.minikafka.broker.log.sync;

import io.minikafka.broker.log.journal.JournalEntry;
import io.minikafka.broker.log.sync.JournaledLog.Tail;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Group commit across logs. Appends copy their batches into the open {@link Round} while the journal's thread syncs the one before.
 *
 * <p>Threads: any; one round at a time runs on the journal's thread. {@code lock} guards the fields after it, and is held for a copy at most.
 */
final class GroupCommit {
    private static final Logger LOG = LoggerFactory.getLogger(GroupCommit.class);

    /** The longest time for which a slow or failed request can delay its own appends. */
    private static final long MAX_GATHER_MS = 20;

    private final Journal journal;
    private final FlushThreads thread;
    private final AtomicInteger gathering = new AtomicInteger(1);
    private final ReturningWriters writers = new ReturningWriters(System::nanoTime);
    private Round other = new Round(); // only for the round that runs
    private final Object lock = new Object();
    private Round open = new Round();
    private List<JournaledLog> behind = new ArrayList<>(); // whose batches have to be read from their segments
    private final Map<Long, Long> lastRounds = new HashMap<>(); // by mark id
    private boolean isRunning;
    private volatile boolean isDue;
    private boolean isTimed;
    private boolean isDropping;

    GroupCommit(Journal journal, FlushThreads thread) {
        this.journal = journal;
        this.thread = thread;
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

    /** Changes whenever a request ends its gathering. */
    int gathering() {
        return gathering.get();
    }

    void endGathering() {
        gathering.incrementAndGet();
        start();
    }

    /** For appends whose request will call {@link #endGathering} after its last one, unless it is slow. */
    void startSoon() {
        synchronized (lock) {
            if (isTimed) {
                return;
            }
            isTimed = true;
        }
        try {
            thread.schedule(this::onTimer, MAX_GATHER_MS);
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            onTimer();
        }
    }

    private void onTimer() {
        synchronized (lock) {
            isTimed = false;
        }
        start();
    }

    /** Syncs all that was added, now or after the round that runs. */
    void start() {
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
            thread.execute(this::runRound);
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            journal.close(); // the logs sync their segments, or fail those who wait
            runRound();
        }
    }

    private void runRound() {
        try {
            takeTails();
            writers.await();
            Round round = swap();
            if (round.logs.isEmpty() || journal.write(round)) {
                writers.synced();
                round.logs.forEach(GroupCommit::written);
                writers.linger(() -> isDue);
            } else {
                drop(round);
            }
        } finally {
            if (isAnotherDue()) {
                submit();
            }
        }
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
            return taken;
        }
    }

    private static void written(JournaledLog log, Round.Part part) {
        try {
            log.written(part);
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

    private boolean isAnotherDue() {
        synchronized (lock) {
            isRunning = isDue;
            return isDue;
        }
    }
}
