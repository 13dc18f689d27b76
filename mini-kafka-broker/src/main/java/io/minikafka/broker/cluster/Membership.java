package io.minikafka.broker.cluster;

import io.minikafka.common.api.BrokerHeartbeat;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a registered broker in its cluster: it sends heartbeats, and knows how long the others count on this broker.
 *
 * <p>Threads: the event loop owns everything. {@link #beat}, {@link #hasLease}, {@link #isAside} and {@link #stop} may be called from any thread.
 */
final class Membership {
    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);
    private static final int BEATS_IN_SESSION = 6;
    private static final int PATIENCES_IN_SESSION = 12;
    private static final Duration RETRY = Duration.ofMillis(50);

    /** What the broker tells and hears with its heartbeats. On the event loop. */
    interface Listener {
        BrokerHeartbeat.Request heartbeat(boolean stopping);

        void answered(BrokerHeartbeat.Result answer);

        /** The controller should have answered, but may still do so. */
        void late();

        /** The cluster does not count on this start of the broker any more, but on a newer one. */
        void replaced(String reason);

        /** Somebody has removed the broker from the cluster. */
        void removed();
    }

    /** Whether the cluster should count on this broker. */
    enum Standing {
        NORMAL,
        /** Its disk hangs, and its heartbeats say so. */
        ASIDE,
        /** The network fails between it and other brokers, and its heartbeats say so. */
        UNFIT,
        /** The same, once it knows that it leads only what no other broker can. It has a lease for that. */
        HANDED_OVER;

        boolean hasLease() {
            return this == NORMAL || this == HANDED_OVER;
        }

        boolean isForLinks() {
            return this == UNFIT || this == HANDED_OVER;
        }
    }

    private final Listener listener;
    private final ControllerLink link;
    private final ClusterContext context;
    private final Duration sessionTimeout;
    private final CompletableFuture<Void> mayStop = new CompletableFuture<>();
    private volatile long leaseEndNanos; // written by the event loop
    private long answeredUntilNanos;
    private volatile Standing standing = Standing.NORMAL; // written by the event loop
    private volatile boolean stopping; // written once
    private boolean inFlight;
    private boolean again; // something has changed since the heartbeat in flight
    private Future<?> timer; // null before the first answer

    Membership(Listener listener, ControllerLink link, ClusterContext context) {
        this.listener = listener;
        this.link = link;
        this.context = context;
        this.sessionTimeout = context.config().sessionTimeout();
        this.leaseEndNanos = context.clock().nanos();
        this.answeredUntilNanos = leaseEndNanos;
    }

    /** Sends a heartbeat now, because the controller should know what has changed. */
    void beat() {
        if (!context.loop().isShuttingDown()) {
            context.loop().execute(this::send);
        }
    }

    /**
     * Whether the cluster still counts on this broker. Without a lease, another one may lead its partitions and coordinate its
     * groups.
     */
    boolean hasLease() {
        return context.clock().nanos() - leaseEndNanos < 0;
    }

    /** A broker that steps aside gives up its lease, because others may lead before it hears of that. */
    void stand(Standing next) {
        if (next != standing) {
            standing = next;
            if (!next.hasLease()) {
                leaseEndNanos = context.clock().nanos();
            }
            send();
        }
    }

    /** Whether a controller has lately answered, even if this broker has given up its lease. On the event loop. */
    boolean isAnswered() {
        return context.clock().nanos() - answeredUntilNanos < 0;
    }

    boolean isAside() {
        return standing != Standing.NORMAL;
    }

    /** Has the leaderships move away. Completes when the broker may stop. */
    CompletableFuture<Void> stop() {
        stopping = true;
        beat();
        return mayStop;
    }

    private void send() {
        if (mayStop.isDone()) {
            return;
        }
        if (inFlight) {
            again = true;
            return;
        }
        inFlight = true;
        again = false;
        boolean mayRenew = standing.hasLease();
        long sentNanos = context.clock().nanos();
        Future<?> late = context.loop()
                .schedule(
                        listener::late,
                        sessionTimeout.dividedBy(PATIENCES_IN_SESSION).toNanos(),
                        TimeUnit.NANOSECONDS);
        ask(stopping).whenComplete((answer, failure) -> {
            late.cancel(false);
            inFlight = false;
            if (failure == null) {
                answeredUntilNanos = sentNanos + sessionTimeout.toNanos();
                if (mayRenew && standing.hasLease()) {
                    leaseEndNanos = answeredUntilNanos;
                }
                if (answer.mayStop) {
                    mayStop.complete(null);
                }
                sendAfter(again ? Duration.ZERO : sessionTimeout.dividedBy(BEATS_IN_SESSION));
                listener.answered(answer);
            } else {
                failed(BrokerException.of(failure));
            }
        });
    }

    private CompletableFuture<BrokerHeartbeat.Result> ask(boolean stops) {
        try {
            return link.ask(
                    listener.heartbeat(stops)
                            .withDiskHangs(isAside())
                            .withLinksFail(standing.isForLinks())
                            .withUnanswered(!isAnswered()),
                    stops ? sessionTimeout : sessionTimeout.dividedBy(3));
        } catch (RuntimeException e) { // the heartbeats must go on
            LOG.error("A heartbeat could not be sent", e);
            return CompletableFuture.failedFuture(e);
        }
    }

    private void failed(BrokerException failure) {
        if (failure.code() == ErrorCode.STALE_BROKER_EPOCH) {
            mayStop.complete(null);
            listener.replaced(failure.getMessage());
        } else if (failure.code() == ErrorCode.BROKER_ID_NOT_REGISTERED) {
            mayStop.complete(null);
            listener.removed();
        } else if (stopping && !hasLease()) {
            mayStop.complete(null); // there is no controller, and the others count on this broker no longer
        } else {
            sendAfter(RETRY);
        }
    }

    private void sendAfter(Duration delay) {
        if (timer != null) {
            timer.cancel(false);
        }
        if (!context.loop().isShuttingDown()) {
            timer = context.loop().schedule(this::send, delay.toNanos(), TimeUnit.NANOSECONDS);
        }
    }
}
