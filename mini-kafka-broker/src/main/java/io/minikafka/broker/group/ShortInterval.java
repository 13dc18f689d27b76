package io.minikafka.broker.group;

/** The limit for all heartbeat intervals that are shorter than the configured one. */
public final class ShortInterval {
    /** While partitions or tasks move, because each step needs a heartbeat. */
    public static final int MOVING_MS = 100;

    /** The members that get a short interval send at most 100 heartbeats a second together. */
    private static final long MS_FOR_EACH_MEMBER = 10;

    private ShortInterval() {}

    /** The interval for each of so many members: as near to {@code wantedMs} as the limit allows, and at most {@code usualMs}. */
    public static int of(int wantedMs, int members, int usualMs) {
        return (int) Math.min(usualMs, Math.max(wantedMs, MS_FOR_EACH_MEMBER * members));
    }
}
