package io.minikafka.broker.group.members;

/** The limit for all heartbeat intervals that are shorter than the configured one. */
public final class ShortInterval {
    /** While partitions or tasks move, because each step needs a heartbeat. */
    public static final int MOVING_MS = 100;

    private ShortInterval() {}

    /**
     * The interval for each of n members: {@code wantedMs}, but at least n * n ms, and at most {@code usualMs}. So ten members send 100
     * heartbeats a second together, and more members send fewer, until they have the usual interval.
     */
    public static int of(int wantedMs, int members, int usualMs) {
        return (int) Math.min(usualMs, Math.max(wantedMs, (long) members * members));
    }
}
