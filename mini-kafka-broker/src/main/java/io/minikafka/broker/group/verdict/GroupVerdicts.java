package io.minikafka.broker.group.verdict;

import io.minikafka.common.CopyGroup;
import io.minikafka.common.Redrive;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.PartitionLag;
import io.minikafka.common.text.Phrases;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * Gives each group the most urgent verdict of its members and partitions. Every call is also a sample, so requests and metrics share one history.
 * That is only in memory: a new coordinator cannot know whether the consumers were able to commit before.
 *
 * <p>Threads: any.
 */
public final class GroupVerdicts {
    /** Of all groups together. Each takes up to 1 KB. Idle groups give way when half of them are in use. */
    static final int MAX_PARTITIONS = 20_000;

    private static final int MAX_NAMED_OFFSETS = 10;

    private final Object lock = new Object(); // guards the other fields
    private final Map<String, GroupHistory> histories = new HashMap<>();
    private int followed; // the partitions in all histories
    private long prunedMs;

    /** Returns empty if the group has nothing to keep up with. */
    public Optional<DescribeGroups.Verdict> judge(GroupActivity group, List<PartitionLag> partitions) {
        if (!group.hasMembers() && (group.groupId().endsWith(Redrive.SUFFIX) || CopyGroup.isId(group.groupId()))) {
            return Optional.empty();
        }
        List<PartitionLag> read = partitions.stream().filter(group::reads).toList();
        List<Finding> findings = new ArrayList<>();
        Map<MemberProgress, MemberVerdict> members = new HashMap<>();
        synchronized (lock) {
            GroupHistory history = follow(group, read);
            for (PartitionLag partition : read) {
                history.of(partition)
                        .ifPresent(one ->
                                one.reader.ifPresent(reader -> members.computeIfAbsent(reader, MemberVerdict::new)
                                        .add(one.progress)));
            }
            for (PartitionLag partition : read) {
                Optional<GroupHistory.Followed> known = history.of(partition);
                new PartitionVerdict(
                                group,
                                partition,
                                known,
                                known.flatMap(one -> one.reader).map(members::get))
                        .addTo(findings);
            }
            findings.sort(Comparator.comparing(Finding::code).thenComparingLong(finding -> -finding.weight()));
            List<Trend> trends = members.values().stream()
                    .flatMap(member -> member.rates().stream())
                    .toList();
            boolean isCounted = members.size() == trends.size()
                    && read.stream()
                            .flatMap(one -> one.numbers.stream())
                            .allMatch(one -> one.committed >= one.exactFrom);
            return findings.isEmpty()
                    ? Optional.empty()
                    : Optional.of(verdict(findings, isCounted ? trends : List.of()));
        }
    }

    /** Forgets what is outdated, also on a broker that has no group to judge any more. */
    public void expire(long nowMs) {
        synchronized (lock) {
            prune(nowMs);
        }
    }

    private GroupHistory follow(GroupActivity group, List<PartitionLag> partitions) {
        prune(group.timeMs());
        GroupHistory history = histories.computeIfAbsent(group.groupId(), id -> new GroupHistory());
        int others = followed - history.size();
        history.add(group, partitions, MAX_PARTITIONS - others, MAX_PARTITIONS / 2 - others);
        followed = others + history.size();
        if (history.size() == 0) {
            histories.remove(group.groupId());
        }
        return history;
    }

    private void prune(long nowMs) {
        if (Math.abs(nowMs - prunedMs) > PartitionProgress.MAX_GAP_MS) {
            prunedMs = nowMs;
            histories.values().removeIf(history -> history.isOutdated(nowMs));
            followed = histories.values().stream().mapToInt(GroupHistory::size).sum();
        }
    }

    private static DescribeGroups.Verdict verdict(List<Finding> findings, List<Trend> trends) {
        Finding worst = findings.get(0);
        List<Finding> problems = findings.stream()
                .filter(finding -> finding.code().advice().isPresent())
                .toList();
        return new DescribeGroups.Verdict(
                worst.code().wireName(),
                worst.detail().get()
                        + extent(problems.stream()
                                .filter(finding -> finding.code() == worst.code())
                                .toList()),
                worst.code().advice(),
                perMinute(trends, Trend::recordsReadPerMs),
                perMinute(trends, Trend::recordsWrittenPerMs),
                worst.code() == VerdictCode.CATCHING_UP ? worst.weight() : -1,
                problems.stream().map(GroupVerdicts::problem).toList());
    }

    /** A consumer that is stuck at one record stops in all its partitions, and its commits do not show at which. */
    private static String extent(List<Finding> alike) {
        if (alike.size() < 2) {
            return "";
        }
        if (alike.get(0).code() != VerdictCode.STALLED) {
            return " (" + alike.size() + " partitions are affected)";
        }
        List<String> offsets = alike.stream()
                .map(finding -> finding.partition().partition + ":" + offset(finding))
                .toList();
        return "; the cause is probably at or after one of these offsets: "
                + Phrases.firstOf(offsets, MAX_NAMED_OFFSETS);
    }

    private static long perMinute(List<Trend> trends, ToDoubleFunction<Trend> perMs) {
        return trends.isEmpty()
                ? -1
                : Math.round(trends.stream().mapToDouble(perMs).sum() * 60_000);
    }

    private static DescribeGroups.Problem problem(Finding finding) {
        return new DescribeGroups.Problem(
                finding.partition().partition, finding.code().wireName(), offset(finding), finding.sinceMs());
    }

    private static long offset(Finding finding) {
        return finding.partition().unread.map(unread -> unread.offset).orElse(-1L);
    }
}
