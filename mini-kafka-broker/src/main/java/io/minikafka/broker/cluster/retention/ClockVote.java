package io.minikafka.broker.cluster.retention;

import io.minikafka.common.api.DescribeRetention.Difference;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * Finds the time on which most nodes agree.
 *
 * @param clocksMs by broker id, the times of the machines at one moment
 */
record ClockVote(int self, SortedMap<Integer, Long> clocksMs) {
    static final String NAME = "clock";

    /** Clocks that differ by no more than this agree. */
    static final long TOLERANCE_MS = 5_000;

    private static final long MINUTE_MS = 60_000;

    long ownMs() {
        return clocksMs.get(self);
    }

    /** The median, if more than half of the clocks agree with it. */
    OptionalLong majorityMs() {
        List<Long> sorted = clocksMs.values().stream().sorted().toList();
        long medianMs = sorted.get((sorted.size() - 1) / 2);
        long agreeing = sorted.stream().filter(ms -> agree(ms, medianMs)).count();
        return agreeing * 2 > sorted.size() ? OptionalLong.of(medianMs) : OptionalLong.empty();
    }

    /** Whether there is a majority, and it is not this node alone. */
    boolean isConfirmed() {
        return clocksMs.size() > 1 && majorityMs().isPresent();
    }

    boolean mayBeBehind() {
        return majorityMs().orElse(Collections.max(clocksMs.values())) - ownMs() > TOLERANCE_MS;
    }

    /** How far {@code usedMs} may be ahead. It is in whole minutes, because each new value reconfigures all logs. */
    long marginMs(long usedMs) {
        long aheadMs = usedMs - Collections.min(clocksMs.values());
        return majorityMs().isPresent() || aheadMs <= TOLERANCE_MS
                ? 0
                : ((aheadMs + TOLERANCE_MS) / MINUTE_MS + 1) * MINUTE_MS;
    }

    Optional<Difference> difference() {
        OptionalLong majorityMs = majorityMs();
        long referenceMs = majorityMs.orElse(ownMs());
        String reference = majorityMs.isPresent() ? "the majority" : "that of broker " + self;
        String wrong = clocksMs.entrySet().stream()
                .filter(clock -> !agree(clock.getValue(), referenceMs))
                .map(clock -> "the clock of broker " + clock.getKey() + " is "
                        + distance(clock.getValue() - referenceMs) + " " + reference)
                .collect(Collectors.joining(", "));
        String consequence = majorityMs.isPresent()
                ? "; all brokers use the time of the majority"
                : "; no time has a majority, so data expires by the earliest clock";
        return wrong.isEmpty()
                ? Optional.empty()
                : Optional.of(new Difference(
                        NAME, wrong + consequence, "synchronize the clocks of the machines, for example with NTP"));
    }

    static boolean agree(long oneMs, long otherMs) {
        return Math.abs(oneMs - otherMs) <= TOLERANCE_MS;
    }

    private static String distance(long aheadMs) {
        return rounded(Duration.ofMillis(Math.abs(aheadMs))) + (aheadMs > 0 ? " ahead of" : " behind");
    }

    private static String rounded(Duration time) {
        if (time.toDays() >= 2) {
            return time.plusHours(12).toDays() + " days";
        }
        return time.toMinutes() >= 2 ? time.plusSeconds(30).toMinutes() + " minutes" : time.toSeconds() + " seconds";
    }
}
