package io.minikafka.broker.cluster.retention;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.clock.Lifetime;
import io.minikafka.broker.clock.TimerClock;
import io.minikafka.broker.topic.config.SharedRetention;
import io.netty.util.concurrent.EventExecutor;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * The clock of a broker in a cluster. It shows the machine's time while most nodes agree with it, and theirs otherwise. So a clock that is
 * ahead lets nothing expire early, and one that is behind stores no timestamps that the other brokers take for old. A jump of the machine's
 * clock counts only when most nodes have made it.
 *
 * <p>Threads: any. Only the cluster's event loop writes the fields.
 */
public final class ClusterClock implements BrokerClock {
    /** The time of the cluster at a moment of the monotonic clock, and whether the machine showed it. */
    private record Reference(long millis, long nanos, boolean isOfMachine) {}

    private record Limits(SharedRetention retention, Map<Lifetime, Long> longestMs) {}

    private final BrokerClock machine;
    private volatile Reference reference;
    private volatile Limits limits = new Limits(new SharedRetention(Map.of(), 0, true), Map.of());
    private volatile long behindUntilMs;

    public ClusterClock(BrokerClock machine) {
        this.machine = machine;
        this.reference = new Reference(machine.millis(), machine.nanos(), true);
    }

    long machineMs() {
        return machine.millis();
    }

    /** Without a majority, the clock goes on as before. It returns to the machine at half the tolerance, so that it does not oscillate. */
    void follow(ClockVote vote, long atNanos) {
        vote.majorityMs().ifPresent(majorityMs -> {
            long allowedMs = reference.isOfMachine ? ClockVote.TOLERANCE_MS : ClockVote.TOLERANCE_MS / 2;
            boolean isRight = Math.abs(vote.ownMs() - majorityMs) <= allowedMs;
            reference = new Reference(isRight ? vote.ownMs() : majorityMs, atNanos, isRight);
        });
    }

    void limit(SharedRetention retention, Map<Lifetime, Long> longestMs) {
        limits = new Limits(retention, longestMs);
    }

    /** The result of the last comparison. */
    public SharedRetention retention() {
        return limits.retention;
    }

    /** A file may have been written as late as this, whatever its modification time says. */
    void wasBehindUntil(long timeMs) {
        behindUntilMs = timeMs;
    }

    @Override
    public long millis() {
        Reference known = reference;
        long expectedMs = known.millis + TimeUnit.NANOSECONDS.toMillis(machine.nanos() - known.nanos);
        long machineMs = machine.millis();
        return known.isOfMachine && ClockVote.agree(machineMs, expectedMs) ? machineMs : expectedMs;
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis());
    }

    /** All replicas have the same timestamps, but not the same file times. So the file counts only if the timestamp is unusable. */
    @Override
    public long newestMs(long timestampMs, long modifiedMs) {
        long nowMs = millis();
        return timestampMs >= 0 && timestampMs <= nowMs
                ? timestampMs
                : Math.min(nowMs, Math.max(modifiedMs, behindUntilMs));
    }

    @Override
    public long lifetimeMs(Lifetime kind, long ownMs) {
        Limits now = limits;
        return now.retention.withMargin(Math.max(ownMs, now.longestMs.getOrDefault(kind, 0L)));
    }

    @Override
    public TimerClock clients() {
        return machine.clients().equals(machine) ? this : machine.clients();
    }

    @Override
    public long toBrokerTime(long timestampMs) {
        return machine.toBrokerTime(timestampMs);
    }

    @Override
    public long nanos() {
        return machine.nanos();
    }

    @Override
    public long nanosOf(String clientId) {
        return machine.nanosOf(clientId);
    }

    @Override
    public EventExecutor newThread(ThreadFactory threads, int maxPendingTasks) {
        return machine.newThread(threads, maxPendingTasks);
    }

    @Override
    public Future<?> schedule(ScheduledExecutorService executor, long delayNanos, long intervalNanos, Runnable task) {
        return machine.schedule(executor, delayNanos, intervalNanos, task);
    }
}
