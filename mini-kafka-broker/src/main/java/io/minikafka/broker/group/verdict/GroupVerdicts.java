package io.minikafka.broker.group.verdict;

import io.minikafka.broker.group.verdict.PartitionVerdict.Finding;
import io.minikafka.common.CopyGroup;
import io.minikafka.common.Redrive;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.PartitionLag;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * Gives each group the most urgent verdict of its partitions. Every call is also a sample, so requests and metrics share one history.
 * That is only in memory: a new coordinator cannot know whether the consumers were able to commit before.
 *
 * <p>Threads: any.
 */
public final class GroupVerdicts {
    /** Of all groups with consumers together. Each takes up to 700 bytes. */
    static final int MAX_PARTITIONS = 20_000;

    private record Key(String groupId, TopicPartition partition) {}

    private final Object lock = new Object(); // guards the other fields
    private final Map<Key, PartitionProgress> histories = new HashMap<>();
    private long prunedMs;

    /** Returns empty if the group has nothing to keep up with. */
    public Optional<DescribeGroups.Verdict> judge(GroupActivity group, List<PartitionLag> partitions) {
        if (!group.hasMembers() && (group.groupId().endsWith(Redrive.SUFFIX) || CopyGroup.isId(group.groupId()))) {
            return Optional.empty();
        }
        List<Finding> findings = new ArrayList<>();
        List<Trend> trends = new ArrayList<>();
        synchronized (lock) {
            prune(group.timeMs());
            for (PartitionLag partition : partitions) {
                if (group.reads(partition)) {
                    Optional<PartitionProgress> progress = follow(group, partition);
                    progress.flatMap(PartitionProgress::trend).ifPresent(trends::add);
                    new PartitionVerdict(group, partition, progress).addTo(findings);
                }
            }
        }
        findings.sort(Comparator.comparing(Finding::code).thenComparingLong(finding -> -finding.weight()));
        return findings.isEmpty() ? Optional.empty() : Optional.of(verdict(findings, trends, group.timeMs()));
    }

    private void prune(long nowMs) {
        if (Math.abs(nowMs - prunedMs) > PartitionProgress.MAX_GAP_MS) {
            prunedMs = nowMs;
            histories.values().removeIf(progress -> progress.isOutdated(nowMs));
        }
    }

    private Optional<PartitionProgress> follow(GroupActivity group, PartitionLag partition) {
        boolean isUnused = partition.committedOffset < 0 && partition.owner.isEmpty();
        if (partition.isLagUnknown() || isUnused || !group.hasConsumer(partition)) {
            return Optional.empty();
        }
        Key key = new Key(group.groupId(), partition.partition);
        PartitionProgress progress = histories.get(key);
        if (progress != null) {
            progress.add(partition, group.timeMs());
        } else if (histories.size() < MAX_PARTITIONS) {
            progress = new PartitionProgress(partition, group.timeMs());
            histories.put(key, progress);
        }
        return Optional.ofNullable(progress);
    }

    private static DescribeGroups.Verdict verdict(List<Finding> findings, List<Trend> trends, long nowMs) {
        Finding worst = findings.get(0);
        List<Finding> problems = findings.stream()
                .filter(finding -> finding.code().advice().isPresent())
                .toList();
        long alike = problems.stream()
                .filter(finding -> finding.code() == worst.code())
                .count();
        return new DescribeGroups.Verdict(
                worst.code().wireName(),
                worst.detail().get() + (alike > 1 ? " (" + alike + " partitions are affected)" : ""),
                worst.code().advice(),
                perMinute(trends, Trend::readPerMs),
                perMinute(trends, Trend::writtenPerMs),
                worst.code() == VerdictCode.CATCHING_UP ? worst.weight() : -1,
                problems.stream().map(finding -> problem(finding, nowMs)).toList());
    }

    private static long perMinute(List<Trend> trends, ToDoubleFunction<Trend> perMs) {
        return trends.isEmpty()
                ? -1
                : Math.round(trends.stream().mapToDouble(perMs).sum() * 60_000);
    }

    private static DescribeGroups.Problem problem(Finding finding, long nowMs) {
        return new DescribeGroups.Problem(
                finding.partition().partition,
                finding.code().wireName(),
                finding.partition().unread.map(unread -> unread.offset).orElse(-1L),
                finding.code() == VerdictCode.STALLED || finding.code() == VerdictCode.NOT_COMMITTING
                        ? nowMs - finding.weight()
                        : -1);
    }
}
