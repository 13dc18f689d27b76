package io.minikafka.broker.connection;

import io.minikafka.broker.connection.ReadGate.Reason;
import io.minikafka.broker.overload.ClientKey;
import io.netty.channel.Channel;
import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.EventExecutor;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Divides the time of an event loop among its clients. Busy clients, which have needed much time lately, share a few
 * milliseconds. Then they wait in line until the loop has served everybody else. So those who need little time hardly
 * wait, however many clients need much.
 *
 * <p>Threads: the client's event loop, unless a method says something else.
 */
public final class LoopShare {
    private static final Logger LOG = LoggerFactory.getLogger(LoopShare.class);

    /** Longer requests, apart from records, may need much time. A thousand new clients may send one at the same time. */
    public static final int MAX_QUICK_BYTES = 4 << 10;

    /** To copy a longer answer into the socket takes more than a tenth of a millisecond. */
    private static final int MAX_QUICK_ANSWER_BYTES = 256 << 10;

    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** What it takes to read as much as is read at once, if the client sends at full speed. */
    private static final long READ_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

    /** What a new client has needed before its first bytes come. */
    private static final long NEW_NANOS = TimeUnit.MICROSECONDS.toNanos(300);

    /** Until then, a client may be one of thousands that come again and again. */
    private static final int KNOWN_PERIODS = 8;

    /** Clients whose large requests take longer leave room for those of others. */
    private static final long SLOW_REQUEST_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    static final AttributeKey<LoopShare> OF_CHANNEL = AttributeKey.valueOf(LoopShare.class, "of channel");

    private final EventExecutor loop;
    private final SocketAddress peer;
    private final LongSupplier nanoTime;
    private final CostEstimate slowReads = new CostEstimate();
    private final CostEstimate slowWrites = new CostEstimate();
    private final Deque<Runnable> tasks = new ArrayDeque<>(); // that wait for the client's turn
    private Runnable turn = this::runWaiting;
    private long neededNanos; // in a period, on average
    private long usedNanos; // in this period
    private int periods; // until this one
    private long totalNanos;
    private long countedNanos; // of the total
    private Object countedBy; // null until somebody counts
    private long periodNanos; // when the period began
    private long startNanos; // of the work that is not counted yet
    private int depth; // of begun work inside other work
    private long lineNanos; // since when the client waits in line
    private boolean inLine;
    private volatile ClientKey address; // null until somebody asks
    private int longPeriods; // until it counts as one that sends no long requests
    private boolean slowWithLargeRequests = true; // until it has sent one

    /** Those of a connection: whatever is done for it counts together. */
    public static LoopShare of(Channel channel) {
        Attribute<LoopShare> turns = channel.attr(OF_CHANNEL);
        if (turns.get() == null) {
            turns.set(new LoopShare(channel));
        }
        return turns.get();
    }

    private LoopShare(Channel channel) {
        this(channel.eventLoop(), channel.remoteAddress(), System::nanoTime);
    }

    LoopShare(EventExecutor loop, SocketAddress peer, LongSupplier nanoTime) {
        this.loop = loop;
        this.peer = peer;
        this.nanoTime = nanoTime;
        this.usedNanos = NEW_NANOS;
        this.periodNanos = nanoTime.getAsLong();
    }

    /** Whose clients take turns together. On any thread. */
    public ClientKey address() {
        if (address == null) { // most clients never wait
            address = ClientKey.of(peer);
        }
        return address;
    }

    /**
     * What a refused client still sends is read and dropped, or it might never see the reason. To be called after each read: that
     * takes time, too.
     */
    public void dropped(ConnectionMemory memory) {
        begin();
        try {
            startNanos -= READ_NANOS;
            if (!hasTime()) {
                memory.gate().pause(Reason.DISCARDING);
                tasks.add(() -> memory.gate().resume(Reason.DISCARDING));
            }
        } finally {
            end();
        }
    }

    /** Has {@code work} called when it is the client's turn. It has to call {@link #runWaiting}, too. */
    public void onTurn(Runnable work) {
        turn = work;
    }

    /** Begins to count time, until {@link #end}. */
    public void begin() {
        if (depth++ == 0) {
            startNanos = nanoTime.getAsLong();
            long sinceNanos = startNanos - periodNanos;
            if (!inLine && sinceNanos > PERIOD_NANOS) {
                // A pause of the process, or of the machine, counts as time of the client that it hits: hence the
                // average.
                long used = Math.min(usedNanos, LoopScheduler.TURN_NANOS) * PERIOD_NANOS / sinceNanos;
                neededNanos += (used - neededNanos) / 8;
                periods++;
                usedNanos = 0;
                longPeriods = Math.max(0, longPeriods - 1);
                periodNanos = startNanos;
            }
        }
    }

    public void end() {
        if (--depth == 0) {
            use();
        }
    }

    private void use() {
        long now = nanoTime.getAsLong();
        long nanos = now - startNanos;
        startNanos = now;
        if (!isBusy()) {
            LoopScheduler.useQuickly(nanos, now);
        }
        usedNanos += nanos;
        totalNanos += nanos;
        if (isBusy()) {
            LoopScheduler.use(this, nanos);
        }
    }

    /** What the client has needed since the last call for the same quota; 0 if that is a new one. */
    public long neededNanos(Object quota) {
        long needed = countedBy == quota ? totalNanos - countedNanos : 0;
        countedBy = quota;
        countedNanos = totalNanos;
        return needed;
    }

    private boolean isBusy() {
        return LoopScheduler.isBusy(Math.max(neededNanos, usedNanos));
    }

    /** What it needs besides, for reading. On any thread. */
    public CostEstimate slowReads() {
        return slowReads;
    }

    /** The same for writing. */
    public CostEstimate slowWrites() {
        return slowWrites;
    }

    public void largeRequestTook(long nanos) {
        slowWithLargeRequests = nanos > SLOW_REQUEST_NANOS;
    }

    public boolean isSlowWithLargeRequests() {
        return slowWithLargeRequests;
    }

    /** The client will need much time. To be called after {@link #begin}. */
    public void expectMuch() {
        startNanos -= READ_NANOS;
        usedNanos = Math.max(usedNanos, LoopScheduler.QUICK_NANOS + 1);
        longPeriods = KNOWN_PERIODS;
    }

    /** Whether the client may use the loop now. If not, it is told when it is its turn. */
    public boolean mayBegin() {
        if (depth > 1) { // it has begun with something else
            return hasTime();
        }
        if (!inLine && isBusy()) {
            LoopScheduler.beginAlone(this);
        }
        return mayUse(
                LoopScheduler.TURN_NANOS / 2); // with half a turn left, requests that came together are served together
    }

    /** The same for who may be using it already: a client that reads an answer at once makes room for the next one. */
    public boolean mayGoOn() {
        return depth > 0 ? hasTime() : mayBegin();
    }

    /** The same after a part of the work. */
    public boolean hasTime() {
        use();
        return mayUse(LoopScheduler.TURN_NANOS);
    }

    private boolean mayUse(long limitNanos) {
        if (!inLine && isBusy() && LoopScheduler.areOver(limitNanos)) {
            inLine = true;
            lineNanos = startNanos;
            LoopScheduler.add(loop, this::next, address(), need());
        }
        return !inLine;
    }

    /** How much it needs, as far as that is known. What a new one has used says little: Java may have loaded classes for it. */
    private long need() {
        if (longPeriods > 0) {
            return LoopScheduler.TURN_NANOS;
        }
        return Math.min(usedNanos, periods >= KNOWN_PERIODS ? neededNanos : LoopScheduler.QUICK_NANOS);
    }

    /** Runs {@code task} now, or when it is the client's turn. */
    public void run(Runnable task) {
        run(0, task);
    }

    /** The same for a task that sends so many bytes. */
    public void run(int bytes, Runnable task) {
        begin();
        try {
            if (bytes > MAX_QUICK_ANSWER_BYTES) {
                expectMuch();
            }
            if (mayBegin()) {
                task.run();
            } else {
                tasks.add(task);
            }
        } finally {
            end();
        }
    }

    /** Runs {@code task} even if it is not the client's turn. The time counts. */
    public void runNow(Runnable task) {
        begin();
        try {
            task.run();
        } finally {
            end();
        }
    }

    /** Runs all {@code more} tasks together, now or when it is the client's turn. */
    public void runAll(Queue<Runnable> more) {
        begin();
        try {
            for (Runnable task = more.poll(); task != null; task = more.poll()) {
                tasks.add(task);
            }
            if (mayBegin()) {
                turn.run();
            }
        } finally {
            end();
        }
    }

    private void next() {
        inLine = false;
        periodNanos += nanoTime.getAsLong() - lineNanos; // the period goes on where the client had to stop
        begin();
        try {
            turn.run();
        } finally {
            end();
        }
    }

    /** Runs the tasks that have waited for this turn, as far as there is time. */
    public void runWaiting() {
        while (!tasks.isEmpty() && hasTime()) {
            try {
                tasks.poll().run();
            } catch (Throwable t) { // as an event loop does: those behind it would wait for ever
                LOG.error("A task for a client failed", t);
            }
        }
    }
}
