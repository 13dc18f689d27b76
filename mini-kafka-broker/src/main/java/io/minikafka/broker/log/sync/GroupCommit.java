package io.minikafka.broker.log.sync;

import io.minikafka.broker.log.sync.JournaledLog.Tail;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;

/**
 * Group commit across logs. A round takes all logs that wait for a sync. If they are many, one fsync of the {@link Journal} serves
 * them. Otherwise each syncs its segments, side by side and outside the round.
 *
 * <p>Threads: any; one round at a time runs on a flush thread. {@code lock} guards the fields after it.
 */
final class GroupCommit {
    /** The longest time for which a slow or failed request can delay a round. */
    private static final long MAX_GATHER_MS = 20;

    private final Journal journal;
    private final FlushThreads threads;
    private final int minLogs;
    private final Object lock = new Object();
    private Map<JournaledLog, SyncRequest> waiting = new LinkedHashMap<>();
    private boolean isRunning;
    private boolean isDue; // whether the next round begins although a request is still appending
    private volatile Future<?> gathering; // the timer that ends it; null if no request is appending

    GroupCommit(Journal journal, FlushThreads threads, int minLogs) {
        this.journal = journal;
        this.threads = threads;
        this.minLogs = minLogs;
    }

    /** A log has at most one request at a time. */
    void add(JournaledLog log, SyncRequest request) {
        synchronized (lock) {
            waiting.put(log, request);
            isDue |= gathering == null;
        }
        startIfDue();
    }

    /** Lets the logs that are added from now on wait for the next {@link #endGathering}, whoever calls it. */
    void gather() {
        if (gathering != null) {
            return;
        }
        synchronized (lock) {
            try {
                if (gathering == null) {
                    gathering = threads.schedule(this::endGathering, MAX_GATHER_MS);
                }
            } catch (RejectedExecutionException e) {
                // The broker stops, so nothing is delayed.
            }
        }
    }

    void endGathering() {
        synchronized (lock) {
            if (gathering != null) {
                gathering.cancel(false);
                gathering = null;
            }
            isDue = isRunning || !waiting.isEmpty(); // a running round adds those logs again that have grown
        }
        startIfDue();
    }

    private void startIfDue() {
        synchronized (lock) {
            if (isRunning || !isDue) {
                return;
            }
            isRunning = true;
        }
        try {
            threads.execute(this::runRound);
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            Map<JournaledLog, SyncRequest> logs = take();
            endRound();
            logs.forEach((log, request) -> request.syncLater(log::syncSegments)); // fails those who wait, if need be
        }
    }

    private Map<JournaledLog, SyncRequest> take() {
        synchronized (lock) {
            Map<JournaledLog, SyncRequest> taken = waiting;
            waiting = new LinkedHashMap<>();
            isDue = false;
            return taken;
        }
    }

    private void endRound() {
        synchronized (lock) {
            isRunning = false;
            isDue &= !waiting.isEmpty();
        }
        startIfDue();
    }

    private void runRound() {
        Map<JournaledLog, SyncRequest> logs = Map.of();
        try {
            logs = take();
            if (areMany(logs) && journal.prepare()) {
                writeJournal(logs);
            }
        } finally {
            endRound();
            syncSeparately(logs);
        }
    }

    private boolean areMany(Map<JournaledLog, SyncRequest> logs) {
        return logs.size() >= minLogs
                && logs.keySet().stream().filter(log -> !log.isDurable()).count() >= minLogs;
    }

    /** Removes the logs that it has dealt with. */
    private void writeJournal(Map<JournaledLog, SyncRequest> logs) {
        Queue<Tail> tails = new ArrayDeque<>();
        for (JournaledLog log : List.copyOf(logs.keySet())) {
            if (!log.isDurable()) {
                log.tail().ifPresentOrElse(tails::add, () -> logs.remove(log).syncLater(log::join));
            }
        }
        while (!tails.isEmpty()) {
            for (Tail tail : journal.write(tails)) {
                JournaledLog log = tail.owner();
                logs.remove(log).sync(() -> log.journaled(tail.view()));
            }
        }
    }

    /** This thread syncs the last log itself, so a single log costs no further hand-off. */
    private static void syncSeparately(Map<JournaledLog, SyncRequest> logs) {
        int left = logs.size();
        for (Map.Entry<JournaledLog, SyncRequest> entry : logs.entrySet()) {
            JournaledLog log = entry.getKey();
            SyncRequest request = entry.getValue();
            left--;
            if (log.isDurable()) {
                request.sync(() -> {});
            } else if (left > 0) {
                request.syncLater(log::syncSegments);
            } else {
                request.sync(log::syncSegments);
            }
        }
    }
}
