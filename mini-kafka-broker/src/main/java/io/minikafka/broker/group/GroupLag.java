package io.minikafka.broker.group;

import io.minikafka.broker.group.verdict.GroupActivity;
import io.minikafka.broker.group.verdict.GroupVerdicts;
import io.minikafka.broker.overload.Busy;
import io.minikafka.broker.security.Access;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.DescribeLag;
import io.minikafka.common.api.PartitionLag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Adds to each group its verdict, and how old the oldest record is that it has not committed. This reads files, at most one batch for
 * each partition, so it has a thread of its own and does not use the coordinator's.
 *
 * <p>Threads: any may call; {@code reader} runs one task at a time, and only it calls {@code times}.
 */
public final class GroupLag {
    /** The most groups without members in a sample. A metric has no more series, and all groups would not fit the heap. */
    static final int MAX_OBSERVED_IDLE = 2_000;

    private final GroupCoordinator groups;
    private final RecordTimes times;
    private final LongSupplier epochMillis;
    private final Executor reader;
    private final LeaderLag others;
    private final GroupVerdicts verdicts = new GroupVerdicts();
    private volatile Map<String, GroupCounts> counts = Map.of(); // written at the end of each sample
    private volatile int unobserved; // written by the coordinator's owner

    public GroupLag(
            GroupCoordinator groups, RecordTimes times, LongSupplier epochMillis, Executor reader, LeaderLag others) {
        this.others = others;
        this.groups = groups;
        this.times = times;
        this.epochMillis = epochMillis;
        this.reader = reader;
    }

    /** As {@link GroupCoordinator#describe}, with {@code lagMs} and verdicts; COORDINATOR_NOT_AVAILABLE if too many requests wait. */
    public CompletableFuture<DescribeGroups.Result> describe(Access access, DescribeGroups.Request request) {
        Map<String, GroupActivity> activities =
                new HashMap<>(); // the coordinator fills it before the next stage begins
        return groups.describe(access, request, group -> {
                    GroupView view = groups.view(group);
                    activities.put(group.id(), view.activity());
                    return view;
                })
                .thenCompose(this::withTimes)
                .thenCompose(result -> others.complete(result.groups.stream()
                                .flatMap(group -> group.partitions.stream())
                                .toList())
                        .thenApply(List::iterator)
                        .thenApply(next -> new DescribeGroups.Result(result.groups.stream()
                                .map(group -> completed(group, activities.get(group.groupId), next))
                                .toList())));
    }

    /** @param next continues with the partitions of this group */
    private DescribeGroups.Group completed(
            DescribeGroups.Group group, GroupActivity activity, Iterator<PartitionLag> next) {
        List<PartitionLag> partitions =
                group.partitions.stream().map(partition -> next.next()).toList();
        Optional<DescribeGroups.Verdict> verdict =
                partitions.isEmpty() ? Optional.empty() : verdicts.judge(activity, partitions);
        long read = countsOf(group.groupId).readPerMinute;
        DescribeGroups.Group shown = group.withVerdict(verdict.map(one -> one.withLatestReadPerMinute(read)))
                .withPartitions(partitions.stream()
                        .map(one -> one.withNumbers(Optional.empty()))
                        .toList());
        return shown.streams.isPresent() ? TaskLag.addTo(shown) : shown;
    }

    /** The same for the other brokers: for partitions that this one leads, and whose group has its coordinator elsewhere. */
    public CompletableFuture<DescribeLag.Result> describe(Access access, DescribeLag.Request request) {
        access.requireCluster(AclOperation.CLUSTER_ACTION);
        return onReader(() -> new DescribeLag.Result(
                withTimes(request.partitions.stream().map(groups::withLag).toList())));
    }

    /** Finds the lag behind these offsets. {@code result} gets it with the time, on the reader, because it may take long. */
    public <T> CompletableFuture<T> behind(
            List<PartitionLag> offsets, BiFunction<Iterator<PartitionLag>, Long, T> result) {
        return onReader(() -> withTimes(offsets.stream().map(groups::withLag).toList()))
                .thenCompose(others::complete)
                .thenCompose(all -> onReader(() -> result.apply(all.iterator(), epochMillis.getAsLong())));
    }

    /** The number of idle groups that the latest {@link #observe} has left out. */
    public int unobserved() {
        return unobserved;
    }

    private List<Group> toObserve() {
        ListedGroups.Sample sample = new ListedGroups(groups.requests.runtime)
                .aliveFirst(group -> group.members().commitsOffsets(), MAX_OBSERVED_IDLE);
        unobserved = sample.leftOut();
        verdicts.expire(epochMillis.getAsLong());
        return sample.groups();
    }

    /** The groups for metrics, the most alive first, without share groups. Fails as {@link #describe} does. */
    public CompletableFuture<List<GroupObservation>> observe() {
        return groups.requests
                .runtime
                .callEach(this::toObserve, group -> groups.view(group).observed())
                .thenCompose(all -> onReader(() -> all.stream()
                                .flatMap(group -> withTimes(group.partitions()).stream())
                                .toList())
                        .thenCompose(others::complete)
                        .thenApply(partitions -> observations(all, partitions.iterator())));
    }

    /** @param next has the partitions of all groups */
    private List<GroupObservation> observations(List<GroupView.Observed> all, Iterator<PartitionLag> next) {
        Map<String, GroupCounts> counted = new HashMap<>();
        List<GroupObservation> observations = new ArrayList<>();
        for (GroupView.Observed group : all) {
            String id = group.activity().groupId();
            List<PartitionLag> partitions =
                    group.partitions().stream().map(partition -> next.next()).toList();
            counted.put(id, countsOf(id).next(group, partitions));
            Optional<String> code = verdicts.judge(group.activity(), partitions).map(verdict -> verdict.code);
            observations.add(new GroupObservation(id, group.members(), group.rebalances(), counted.get(id).lags, code));
        }
        counts = counted;
        return observations;
    }

    private GroupCounts countsOf(String groupId) {
        return counts.getOrDefault(groupId, GroupCounts.NONE);
    }

    private CompletableFuture<DescribeGroups.Result> withTimes(DescribeGroups.Result result) {
        boolean allHaveNoLag = result.groups.stream()
                .allMatch(group -> group.partitions.stream().noneMatch(GroupLag::hasLag));
        Supplier<DescribeGroups.Result> task = () -> new DescribeGroups.Result(result.groups.stream()
                .map(group -> group.withPartitions(withTimes(group.partitions)))
                .toList());
        return allHaveNoLag ? CompletableFuture.completedFuture(task.get()) : onReader(task);
    }

    private <T> CompletableFuture<T> onReader(Supplier<T> task) {
        return Busy.supplyOrRefuse("requests for groups", task, reader);
    }

    private List<PartitionLag> withTimes(List<PartitionLag> partitions) {
        return partitions.stream()
                .map(partition -> hasLag(partition)
                        ? partition
                                .withLagMs(lagMs(partition))
                                .withUnread(times.unreadFrom(partition.partition, partition.committedOffset))
                        : partition)
                .map(partition ->
                        partition.isLagUnknown() ? partition : partition.withNumbers(times.numbers(partition)))
                .toList();
    }

    private static boolean hasLag(PartitionLag partition) {
        return partition.lag > 0;
    }

    private Optional<Long> lagMs(PartitionLag partition) {
        OptionalLong time = times.firstFrom(partition.partition, partition.committedOffset);
        return time.isPresent()
                ? Optional.of(Math.max(0, epochMillis.getAsLong() - time.getAsLong()))
                : Optional.empty();
    }
}
