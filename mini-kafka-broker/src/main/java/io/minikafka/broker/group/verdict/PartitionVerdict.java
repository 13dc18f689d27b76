package io.minikafka.broker.group.verdict;

import static io.minikafka.broker.group.verdict.Finding.time;

import io.minikafka.common.api.PartitionLag;
import io.minikafka.common.api.UnreadRecord;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Applies the rules to one partition of a group. */
record PartitionVerdict(
        GroupActivity group,
        PartitionLag lag,
        Optional<GroupHistory.Followed> history,
        Optional<MemberVerdict> reader) {
    private static final long MIN_CALM_MS = 60_000;
    private static final long LONG_TRANSACTION_MS = 30_000;

    /** A consumer that has left at its poll timeout may only be slow, and return. */
    private static final long RETURN_MS = 60_000;

    /** Outweighs any time of waiting. */
    private static final long LIKELY_CAUSE = 1L << 50;

    void addTo(List<Finding> findings) {
        Finding pace = pace();
        findings.add(pace);
        evicted().filter(evicted -> pace.code() != VerdictCode.EVICTED).ifPresent(findings::add);
        lag.unread
                .filter(unread ->
                        unread.expiringBy.isPresent() && lag.committedOffset >= 0 && losesToRetention(pace.code()))
                // Otherwise the warning would never end.
                .filter(unread -> !group.hasAbandoned(lag) || lag.committedOffset >= lag.logEndOffset - lag.lag)
                .map(this::expiring)
                .ifPresent(findings::add);
    }

    private Finding pace() {
        if (lag.isLagUnknown()) {
            return finding(VerdictCode.UNKNOWN, Long.MAX_VALUE, () -> "no leader reports the end of " + lag.partition);
        }
        Optional<Finding> abandoned = history.filter(known -> isRecordKnown() && !group.hasAbandoned(lag))
                .flatMap(this::abandoned);
        if (abandoned.isPresent()) {
            return abandoned.get();
        }
        if (!group.hasConsumer(lag)) {
            return finding(VerdictCode.IDLE, 0, () -> "the group has no members, and nobody commits offsets");
        }
        if (!PartitionProgress.hasUnread(lag)) {
            return lag.lag > lag.stableLag
                    ? atOpenTransaction()
                    : finding(VerdictCode.KEEPING_UP, 0, () -> "all records are read");
        }
        if (lag.committedOffset < 0) {
            return reader.flatMap(this::withoutCommit)
                    .orElseGet(() -> finding(
                            VerdictCode.UNKNOWN,
                            1,
                            () -> "the group has never committed an offset in " + lag.partition));
        }
        return reader.map(this::withCommit)
                .orElseGet(() -> finding(
                        VerdictCode.UNKNOWN,
                        0,
                        () -> "the coordinator already follows its limit of " + GroupVerdicts.MAX_PARTITIONS
                                + " partitions"));
    }

    /** A consumer that has passed the transaction reads uncommitted records. */
    private Finding atOpenTransaction() {
        long openMs = history.map(known -> known.progress.transactionOpenMs()).orElse(0L);
        return openMs >= LONG_TRANSACTION_MS && lag.committedOffset <= lag.lastStableOffset
                ? finding(
                        VerdictCode.BLOCKED,
                        openMs,
                        () -> lag.partition + " is read up to a transaction that has been open for " + time(openMs))
                : finding(VerdictCode.KEEPING_UP, 1, () -> lag.partition + " is read up to an open transaction");
    }

    private boolean isRecordKnown() {
        return lag.unread.isPresent() && PartitionProgress.hasUnread(lag);
    }

    /** A consumer that crashes or hangs at a record leaves its group, which is no reason to call the group idle. */
    private Optional<Finding> abandoned(GroupHistory.Followed known) {
        OwnerHistory owners = known.owners;
        Supplier<String> attempts = () ->
                standstill() + ", and " + owners.attempts() + " consumers in a row have stopped without passing it";
        if (owners.failsRepeatedly()) {
            return Optional.of(
                    waiting(lag.committedOffset < 0 ? VerdictCode.NOT_COMMITTING : VerdictCode.STALLED, attempts));
        }
        if (owners.isNeverReached() && !owners.isStuck()) {
            return Optional.of(finding(VerdictCode.EVICTED, owners.attempts(), attempts));
        }
        long awayMs = group.timeMs() - owners.departedMs();
        Supplier<String> left = () -> standstill() + ", and its consumer left " + time(awayMs) + " ago";
        if (owners.exit() == OwnerHistory.Exit.STALLED) {
            return Optional.of(waiting(VerdictCode.STALLED, left));
        }
        if (owners.exit() == OwnerHistory.Exit.HUNG && awayMs > RETURN_MS) {
            return Optional.of(waiting(
                    VerdictCode.STALLED,
                    Math.min(owners.departedMs(), known.progress.waitingSinceMs()),
                    () -> lag.partition + (lag.committedOffset < 0 ? " has no commit" : " is at offset " + offset())
                            + "; its consumer exceeded max.poll.interval.ms " + time(awayMs)
                            + " ago, and has not returned"));
        }
        // To skip the record, an operator has to stop the consumers first.
        if (owners.wasNotMoving() && lag.owner.isEmpty() && lag.committedOffset >= 0 && awayMs <= Departure.RECENT_MS) {
            return Optional.of(waiting(VerdictCode.NOT_MOVING, left));
        }
        return owners.exit() == OwnerHistory.Exit.UNREMARKABLE
                ? Optional.empty()
                : Optional.of(finding(
                        VerdictCode.UNKNOWN,
                        awayMs,
                        () -> "the consumer of " + lag.partition + " left " + time(awayMs)
                                + " ago, when its commit was overdue"));
    }

    /** This is no stall, because a consumer that began at the end of a quiet partition looks the same. */
    private Optional<Finding> withoutCommit(MemberVerdict member) {
        PartitionProgress partition = history.orElseThrow().progress;
        MemberProgress progress = member.progress();
        if (isRecordKnown() && progress.isStill(partition)) {
            return Optional.of(waiting(
                    VerdictCode.NOT_COMMITTING,
                    () -> lag.partition + " has had a consumer and records for " + time(waitedMs())
                            + ", but no commit; its first record is at offset " + offset()));
        }
        return progress.hasMoved() && !progress.isOverdue(partition) ? Optional.of(member.of(lag)) : Optional.empty();
    }

    private Finding withCommit(MemberVerdict member) {
        PartitionProgress partition = history.orElseThrow().progress;
        MemberProgress progress = member.progress();
        if (isRecordKnown() && progress.isStalled(partition)) {
            return waiting(VerdictCode.STALLED, this::standstill);
        }
        if (isRecordKnown() && progress.passesOver(partition)) {
            return waiting(
                    VerdictCode.STALLED, () -> standstill() + ", while its consumer keeps up with other partitions");
        }
        Finding speed = member.of(lag);
        // The batches of a consumer that falls behind get ever longer.
        return progress.isStill(partition) && speed.code() != VerdictCode.FALLING_BEHIND
                ? waiting(
                        VerdictCode.NOT_MOVING,
                        () -> "the offset in " + lag.partition + " has not moved for " + time(waitedMs()))
                : speed;
    }

    private String standstill() {
        return lag.partition
                + (lag.committedOffset < 0 ? " has no commit, and has been at offset " : " has been at offset ")
                + offset() + " for " + time(waitedMs());
    }

    private long offset() {
        return lag.unread.orElseThrow().offset;
    }

    private long waitedMs() {
        return group.timeMs() - history.orElseThrow().progress.waitingSinceMs();
    }

    private Finding waiting(VerdictCode code, Supplier<String> detail) {
        return waiting(code, group.timeMs() - waitedMs(), detail);
    }

    private Finding waiting(VerdictCode code, long sinceMs, Supplier<String> detail) {
        long bonus = history.orElseThrow().progress.hasStoppedMidway() ? LIKELY_CAUSE : 0;
        return new Finding(lag, code, group.timeMs() - sinceMs + bonus, sinceMs, detail);
    }

    /** The verdict ends when the next eviction is long overdue. */
    private Optional<Finding> evicted() {
        List<Departure> all = group.departuresFrom(lag).stream()
                .filter(one -> one.kind() != Departure.Kind.LEFT)
                .toList();
        if (all.size() < Departure.REPEATED) {
            return Optional.empty();
        }
        Departure last = all.get(all.size() - 1);
        long calmMs = Math.max(
                MIN_CALM_MS,
                last.timeMs() - all.get(all.size() - Departure.REPEATED).timeMs());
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
            case IDLE, EVICTED, STALLED, NOT_MOVING, FALLING_BEHIND -> true;
            case CATCHING_UP -> reader.orElseThrow().losesToRetention();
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
}
