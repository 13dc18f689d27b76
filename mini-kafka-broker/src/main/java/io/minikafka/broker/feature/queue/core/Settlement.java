package io.minikafka.broker.feature.queue.core;

import io.minikafka.broker.feature.queue.core.LiveRun.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The writes of a partition, and the runs that wait for them. A <em>round</em> stores all changes that there are. It is one write,
 * unless they are too many for a call: then each write leaves a consistent state, and only the last one settles anything.
 */
final class Settlement {
    private final Unfinished runs;
    private final QueueLog log;
    private final Head loaded;

    private Position stored;
    private long writeNumber;
    private QueueWrite underWay; // null if there is none
    private List<LiveRun> unwritten = new ArrayList<>();
    private List<LiveRun> written = List.of();
    private boolean isChanged;
    private long writtenRound;
    private long settledRound;

    Settlement(Unfinished runs, QueueLog log, Head loaded) {
        this.runs = runs;
        this.log = log;
        this.loaded = loaded;
        this.stored = loaded.position();
        this.writeNumber = loaded.write();
    }

    /** Asks for a write. */
    void change() {
        isChanged = true;
    }

    /** Keeps a run in {@link State#FAILING} or {@link State#FINISHING} until that is settled. */
    void change(LiveRun run, State state, long untilMs) {
        runs.move(run, state, untilMs);
        runs.pages.change(run.first, Page.RUN_BYTES + (run.isDead() ? Page.bytesOf(run.reason) : 0));
        unwritten.add(run);
        isChanged = true;
    }

    boolean hasChanges() {
        return isChanged || runs.pages.hasTooManyChanges();
    }

    /** The round that stores all changes so far. */
    long round() {
        return isChanged ? writtenRound + 1 : writtenRound;
    }

    boolean isSettled(long round) {
        return round <= settledRound;
    }

    Position stored() {
        return stored;
    }

    QueueWrite write(long next) {
        if (underWay == null) {
            underWay = hasChanges()
                    ? takeChanges(next)
                    : new QueueWrite(loaded.owner(), writeNumber, Optional.empty(), List.of());
        }
        return underWay;
    }

    void settled(long wallMs) {
        stored = underWay.position().orElse(stored);
        underWay = null;
        settledRound = writtenRound;
        for (LiveRun run : written) {
            if (run.state == State.FINISHING) {
                runs.remove(run, wallMs);
            } else if (run.state == State.FAILING) { // else the log has deleted it meanwhile
                runs.schedule(run, wallMs);
            }
        }
        written = List.of();
    }

    private QueueWrite takeChanges(long next) {
        List<Page> pages = runs.pages.takeChanged();
        long unfinished = runs.pages.storedRecords();
        OptionalLong leftOut = runs.pages.firstChanged();
        Position position;
        if (leftOut.isEmpty()) {
            position = new Position(runs.oldestOr(next), next, epochBefore(next), unfinished);
            written = unwritten;
            unwritten = new ArrayList<>();
            isChanged = false;
            writtenRound++;
        } else if (leftOut.getAsLong() > stored.next()) {
            position = new Position(stored.start(), leftOut.getAsLong(), epochBefore(leftOut.getAsLong()), unfinished);
        } else {
            position = new Position(stored.start(), stored.next(), stored.epoch(), unfinished);
        }
        return new QueueWrite(loaded.owner(), ++writeNumber, Optional.of(position), pages);
    }

    /** Never above this leader's epoch: once it is deposed, its log may have other records there. */
    private int epochBefore(long offset) {
        int epoch = offset == 0 ? -1 : log.epochAt(offset - 1);
        return epoch < 0 ? loaded.leaderEpoch() : Math.min(epoch, loaded.leaderEpoch());
    }
}
