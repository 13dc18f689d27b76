package io.minikafka.broker.group.verdict;

import io.minikafka.common.api.PartitionLag;
import io.minikafka.common.api.UnreadRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Applies the rules to one partition of a group. */
final class PartitionVerdict {
    private static final long MIN_CALM_MS = 60_000;

    /**
     * @param weight the heaviest finding of a code speaks for the group; for STALLED and NOT_COMMITTING the time so far, for CATCHING_UP the time left
     * @param detail lazy, because a group shows only one
     */
    record Finding(PartitionLag partition, VerdictCode code, long weight, Supplier<String> detail) {}

    private final GroupActivity group;
    private final PartitionLag lag;
    private final Optional<PartitionProgress> progress;

    PartitionVerdict(GroupActivity group, PartitionLag lag, Optional<PartitionProgress> progress) {
        this.group = group;
        this.lag = lag;
        this.progress = progress;
    }

    void addTo(List<Finding> findings) {
        Finding pace = pace();
        findings.add(pace);
        evicted().ifPresent(findings::add);
        lag.unread
                .filter(unread ->
                        unread.expiringBy.isPresent() && lag.committedOffset >= 0 && losesToRetention(pace.code))
                .map(this::expiring)
                .ifPresent(findings::add);
    }

    private Finding pace() {
        if (lag.isLagUnknown()) {
            return finding(VerdictCode.UNKNOWN, Long.MAX_VALUE, () -> "no leader reports the end of " + lag.partition);
        }
        if (!group.hasConsumer(lag)) {
            return hung().orElseGet(() ->
                    finding(VerdictCode.IDLE, 0, () -> "the group has no members, and nobody commits offsets"));
        }
        if (!PartitionProgress.hasUnread(lag)) {
            return lag.lag > lag.stableLag
                    ? finding(VerdictCode.KEEPING_UP, 1, () -> lag.partition + " is read up to an open transaction")
                    : finding(VerdictCode.KEEPING_UP, 0, () -> "all records are read");
        }
        if (lag.committedOffset < 0) {
            return withoutCommit();
        }
        return progress.map(known -> known.isOverdue() ? overdue(known) : moving(known))
                .orElseGet(() -> finding(
                        VerdictCode.UNKNOWN,
                        0,
                        () -> "the coordinator already follows its limit of " + GroupVerdicts.MAX_PARTITIONS
                                + " partitions"));
    }

    /** A consumer that hangs in a record leaves at its poll timeout, which is no reason to call its group idle. */
    private Optional<Finding> hung() {
        if (lag.unread.isEmpty() || !PartitionProgress.hasUnread(lag)) {
            return Optional.empty();
        }
        return group.evictions().getOrDefault(lag.partition, List.of()).stream()
                .filter(eviction -> eviction.hangs() && group.commitTimeMs(lag) < eviction.timeMs())
                .findAny()
                .map(eviction -> group.timeMs() - eviction.timeMs())
                .map(awayMs -> finding(
                        VerdictCode.STALLED,
                        awayMs,
                        () -> lag.partition
                                + (lag.committedOffset < 0
                                        ? " has no commit"
                                        : " is at offset " + lag.unread.get().offset)
                                + "; its consumer exceeded max.poll.interval.ms " + time(awayMs)
                                + " ago, and has not returned"));
    }

    /** This is no stall, because a consumer that began at the end of a quiet partition looks the same. */
    private Finding withoutCommit() {
        return progress.filter(known -> known.isOverdue() && lag.unread.isPresent())
                .map(known -> group.timeMs() - known.waitingSinceMs())
                .map(waitedMs -> finding(
                        VerdictCode.NOT_COMMITTING,
                        waitedMs,
                        () -> lag.partition + " has had a consumer and records for " + time(waitedMs)
                                + ", but no commit; its first record is at offset " + lag.unread.get().offset))
                .orElseGet(() -> finding(
                        VerdictCode.UNKNOWN, 1, () -> "the group has never committed an offset in " + lag.partition));
    }

    private Finding overdue(PartitionProgress known) {
        long waitedMs = group.timeMs() - known.waitingSinceMs();
        return lag.unread.isPresent() && known.isStalled(group.commitTimeMs(lag))
                ? finding(
                        VerdictCode.STALLED,
                        waitedMs,
                        () -> lag.partition + " has been at offset " + lag.unread.get().offset + " for "
                                + time(waitedMs))
                : finding(
                        VerdictCode.UNKNOWN,
                        waitedMs,
                        () -> "the offset in " + lag.partition + " has not moved for " + time(waitedMs)
                                + ", but its consumer may only commit rarely");
    }

    private Finding moving(PartitionProgress known) {
        Optional<Trend> measured = known.trend();
        if (measured.isEmpty() && known.isBehind()) {
            return finding(VerdictCode.UNKNOWN, 0, () -> "the coordinator has not followed the group for long enough");
        }
        return measured.filter(trend -> known.isBehind() && trend.isSignificant())
                .map(this::behind)
                .orElseGet(() -> finding(VerdictCode.KEEPING_UP, 2, () -> "the commits follow the writes"));
    }

    private Finding behind(Trend trend) {
        return trend.growth() > 0
                ? finding(
                        VerdictCode.FALLING_BEHIND,
                        lag.lag,
                        () -> "the lag in " + lag.partition + " has grown from "
                                + trend.from().backlog() + " to " + trend.to().backlog() + " in "
                                + time(trend.spanMs()))
                : finding(
                        VerdictCode.CATCHING_UP,
                        trend.caughtUpInMs(),
                        () -> lag.partition + " will have caught up in about " + time(trend.caughtUpInMs()));
    }

    /** The verdict ends when the next eviction is long overdue. */
    private Optional<Finding> evicted() {
        List<GroupActivity.Eviction> all = group.evictions().getOrDefault(lag.partition, List.of());
        if (all.size() < GroupActivity.REPEATED_EVICTIONS) {
            return Optional.empty();
        }
        GroupActivity.Eviction last = all.get(all.size() - 1);
        long calmMs = Math.max(
                MIN_CALM_MS,
                last.timeMs()
                        - all.get(all.size() - GroupActivity.REPEATED_EVICTIONS).timeMs());
        return group.timeMs() - last.timeMs() > calmMs
                ? Optional.empty()
                : Optional.of(finding(
                        VerdictCode.EVICTED,
                        all.size(),
                        () -> lag.partition + " has lost its consumer " + all.size() + " times in "
                                + time(group.timeMs() - all.get(0).timeMs()) + ", last when " + last.detail()));
    }

    /** A replay from the start of a log is always near the limit, and usually moves away from it. */
    private boolean losesToRetention(VerdictCode pace) {
        return switch (pace) {
            case IDLE, STALLED, FALLING_BEHIND -> true;
            case CATCHING_UP ->
                progress.flatMap(PartitionProgress::trend).orElseThrow().losesToRetention();
            default -> false;
        };
    }

    private Finding expiring(UnreadRecord unread) {
        return finding(
                VerdictCode.EXPIRING,
                -unread.expiresInMs,
                () -> unread.expiringBy.orElseThrow() + " may delete the unread record at offset " + unread.offset
                        + " of " + lag.partition
                        + (unread.expiresInMs > 0 ? " in " + time(unread.expiresInMs) : " soon"));
    }

    private Finding finding(VerdictCode code, long weight, Supplier<String> detail) {
        return new Finding(lag, code, weight, detail);
    }

    private static String time(long ms) {
        Duration time = Duration.ofMillis(ms);
        if (time.toHours() >= 2) {
            return time.toDays() >= 2 ? time.toDays() + " days" : time.toHours() + " h";
        }
        return time.toMinutes() >= 2 ? time.toMinutes() + " min" : Math.max(1, time.toSeconds()) + " s";
    }
}
