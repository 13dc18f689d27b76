package io.minikafka.common.rpc;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Finds out that a connection with unanswered calls is dead. {@link TcpKeepAlive} cannot, because TCP sends no probes while it repeats a
 * request, which it does for a quarter of an hour.
 *
 * <p>A broker that holds a request sends {@code keepAlive} each second. If nothing arrives, either the connection is dead or the broker
 * is paused. A second connection tells which: a paused broker accepts it and does not answer, and then the calls go on waiting. The class
 * counts its checks instead of reading the clock, so a pause of the client proves nothing either.
 *
 * <p>Threads: the connection's event loop.
 */
final class Liveness {
    /** A broker is silent for two periods at most. */
    private static final int CHECKS_UNTIL_PROBE = 3;

    /** After a pause, the broker may answer the probe before it writes to this connection. */
    private static final int CHECKS_AFTER_PROBE = 3;

    private final EventLoop loop;
    private final LongSupplier bytesRead;
    private final BooleanSupplier hasCalls;
    private final Supplier<CompletableFuture<Boolean>> startProbe;
    private final Runnable onDead;
    private boolean enabled;
    private Future<?> timer; // null while no check is due
    private long lastBytesRead;
    private int silentChecks;
    private int probeAtCheck = CHECKS_UNTIL_PROBE;
    private int checksSinceProbe;
    private CompletableFuture<Boolean> probe; // null unless the connection is suspected

    /** @param startProbe yields whether a silent connection must be dead, as {@link Probe#start} */
    Liveness(
            EventLoop loop,
            LongSupplier bytesRead,
            BooleanSupplier hasCalls,
            Supplier<CompletableFuture<Boolean>> startProbe,
            Runnable onDead) {
        this.loop = loop;
        this.bytesRead = bytesRead;
        this.hasCalls = hasCalls;
        this.startProbe = startProbe;
        this.onDead = onDead;
    }

    /** The broker sends {@code keepAlive}. The silence of one that does not, because it is older, means nothing. */
    void enable() {
        enabled = true;
        watch();
    }

    /** A call was sent. */
    void watch() {
        if (enabled && timer == null && hasCalls.getAsBoolean()) {
            lastBytesRead = bytesRead.getAsLong();
            timer = loop.schedule(this::check, Connection.KEEP_ALIVE_MS, TimeUnit.MILLISECONDS);
        }
    }

    /** The connection has ended. */
    void stop() {
        enabled = false;
        if (timer != null) {
            timer.cancel(false);
        }
        trust();
    }

    private void check() {
        timer = null;
        if (bytesRead.getAsLong() != lastBytesRead || !hasCalls.getAsBoolean()) {
            trust();
        } else {
            silent();
        }
        watch();
    }

    private void trust() {
        silentChecks = 0;
        checksSinceProbe = 0;
        probeAtCheck = CHECKS_UNTIL_PROBE;
        if (probe != null) {
            probe.complete(false);
            probe = null;
        }
    }

    private void silent() {
        silentChecks++;
        if (probe == null) {
            probe = silentChecks >= probeAtCheck ? startProbe.get() : null;
        } else if (probe.isDone() && !probe.join()) {
            probe = null;
            probeAtCheck = 2 * silentChecks;
        } else if (probe.isDone() && ++checksSinceProbe == CHECKS_AFTER_PROBE) {
            onDead.run();
        }
    }
}
