package io.minikafka.broker.group.verdict;

import java.util.List;

/**
 * The owner of a partition has gone from the group. Times are in ms since the epoch.
 *
 * @param joinedMs when it got its first partition; 0 if that is not recent
 * @param pollIntervalMs its {@code max.poll.interval.ms} if it left without a reason, otherwise 0
 */
public record Departure(long timeMs, long joinedMs, Kind kind, long pollIntervalMs, String detail) {
    /** The coordinator reports the departures of this period. */
    public static final long RECENT_MS = 30 * 60_000;

    /** So many departures from one partition can be a problem. */
    static final int REPEATED = 3;

    /** How a member went. */
    public enum Kind {
        LEFT,
        /** It missed a timeout of the coordinator, or left and returned under the same id. */
        EVICTED,
        /** It said that it had exceeded {@code max.poll.interval.ms}. */
        POLL_TIMEOUT
    }

    /** Whether the consumers of a partition with these departures, oldest first, may be stuck although they never committed. */
    public static boolean areSuspicious(List<Departure> departures) {
        Departure last = departures.get(departures.size() - 1);
        return departures.size() >= REPEATED
                || last.kind == Kind.POLL_TIMEOUT
                || (last.pollIntervalMs > 0 && last.timeMs - last.joinedMs >= last.pollIntervalMs);
    }
}
