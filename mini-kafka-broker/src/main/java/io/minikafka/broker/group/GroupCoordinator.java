package io.minikafka.broker.group;

import io.minikafka.broker.coordinator.CoordinatorClock;
import io.minikafka.broker.coordinator.CoordinatorRuntime;
import io.minikafka.broker.coordinator.InternalTopic;
import io.minikafka.broker.group.classic.JoinGroup;
import io.minikafka.broker.group.classic.JoinedGroup;
import io.minikafka.broker.group.classic.LeavingMember;
import io.minikafka.broker.group.classic.MemberGeneration;
import io.minikafka.broker.group.classic.SyncGroup;
import io.minikafka.broker.group.classic.SyncedGroup;
import io.minikafka.broker.group.model.GroupConfig;
import io.minikafka.broker.group.model.GroupDescription;
import io.minikafka.broker.group.model.GroupListing;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.group.model.LogEnds;
import io.minikafka.broker.group.model.MatchedTopics;
import io.minikafka.broker.group.model.MemberConnection;
import io.minikafka.broker.group.model.MemberHeartbeat;
import io.minikafka.broker.group.model.RequestChecks;
import io.minikafka.broker.group.offsets.OffsetMove;
import io.minikafka.broker.group.offsets.PermittedCommits;
import io.minikafka.broker.group.offsets.PermittedFetches;
import io.minikafka.broker.group.offsets.RedriveCommits;
import io.minikafka.broker.group.store.GroupContext;
import io.minikafka.broker.group.store.GroupMemory;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.Permitted;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.AlterOffsets;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.api.DeleteGroups;
import io.minikafka.common.api.DeleteOffsets;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.ListGroups;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.api.OffsetFetch;
import io.minikafka.common.api.PartitionLag;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All groups of this broker, of both of Kafka's group protocols. Features reach theirs through {@link GroupsOfKind}.
 *
 * <p>Threads: {@code owner} alone touches the state. Any thread may call the methods here. Their futures complete on the
 * owner, with the result or with a {@link BrokerException}: see {@link CoordinatorRuntime}. What an answer says has been
 * written before.
 */
public final class GroupCoordinator {
    private static final Logger LOG = LoggerFactory.getLogger(GroupCoordinator.class);

    public final GroupTransactions transactions;
    final GroupRequests requests;
    private final CoordinatorRuntime<GroupShard> runtime;
    private final LogEnds logEnds;
    private final GroupMemory memory;
    private volatile MatchedTopics topics = MatchedTopics.NONE; // written by the owner
    private final OutdatedGroups outdated;
    private volatile LeaderLag leaders = LeaderLag.NONE; // set before clients are served
    private final IdleGroups idle = new IdleGroups(() -> topics, logs -> leaders.complete(logs));
    private List<GroupKind<?>> kinds = List.of(); // set before the load

    private volatile boolean ready; // whether each shard has had its first attempt to load, until the close

    /** @param memberIds unique ids for members that have none */
    public GroupCoordinator(
            GroupConfig config,
            InternalTopic offsetsTopic,
            LogEnds logEnds,
            CoordinatorClock clock,
            EventExecutor owner,
            Supplier<String> memberIds) {
        this.logEnds = logEnds;
        this.memory = new GroupMemory(config.limits().memoryBytes());
        runtime = new CoordinatorRuntime<>(
                "group coordinator",
                offsetsTopic,
                log -> new GroupShard(
                        new GroupContext(config, log, logEnds, clock, owner, memory, memberIds, clock.epochMillis()),
                        kinds,
                        () -> topics,
                        idle),
                owner);
        requests = new GroupRequests(runtime);
        transactions = new GroupTransactions(runtime);
        outdated = new OutdatedGroups(runtime);
    }

    /** Adds the types of groups that features provide. Must be called before {@link #load}. */
    public GroupCoordinator withKinds(List<GroupKind<?>> added) {
        kinds = List.copyOf(added);
        return this;
    }

    public void setLeaders(LeaderLag others) {
        leaders = others;
    }

    public GroupMemory memory() {
        return memory;
    }

    public IdleGroups idle() {
        return idle;
    }

    GroupKind<?> kind(GroupType type) {
        return kinds.stream().filter(kind -> kind.type() == type).findAny().orElseThrow();
    }

    /** Reads all groups, for the topics that exist now. To be called once, before anything else. */
    public CompletableFuture<Void> load(GroupTopics currentTopics) {
        return runtime.callForAll(() -> topics = topics.next(currentTopics))
                .thenCompose(set -> runtime.loadAll())
                .whenComplete((loaded, failure) -> ready = true) // a failed load counts until it has been repeated
                .thenCompose(loaded -> runtime.call(() -> {
                    LOG.info(
                            "loaded {} groups",
                            runtime.loadedShards().values().stream()
                                    .mapToInt(shard -> shard.all().size())
                                    .sum());
                    return null;
                }));
    }

    /** Completes when all that the loaded shards have written so far is settled. */
    public CompletableFuture<Void> settled() {
        return runtime.settled();
    }

    /**
     * This broker leads a partition of {@code __consumer_offsets} in a new epoch. Its groups go on where their last coordinator
     * has stopped; the sessions of all members begin anew.
     *
     * @param currentTopics include each topic of which the last coordinator knew
     */
    public CompletableFuture<Void> elected(int partition, int leaderEpoch, GroupTopics currentTopics) {
        runtime.callForAll(() -> topics = topics.next(currentTopics));
        return runtime.load(partition, leaderEpoch);
    }

    /** Another broker leads the partition. Requests that wait fail with NOT_COORDINATOR. */
    public CompletableFuture<Void> deposed(int partition) {
        return runtime.unload(partition);
    }

    /** Whether the groups are loaded and not closed. */
    public boolean isReady() {
        return ready && !runtime.hasFailedLoad();
    }

    /** Tells the groups that topics were created, deleted or have more partitions. */
    public CompletableFuture<Void> topicsChanged(GroupTopics newTopics) {
        return runtime.callForAll(() -> {
                    topics = topics.next(newTopics);
                    return outdated.topicsChanged();
                })
                .thenCompose(told -> told);
    }

    /**
     * Joins, stays in or leaves a consumer group.
     *
     * @param from is told with {@code groupChanged} when the member has a new assignment
     */
    public CompletableFuture<ConsumerGroupHeartbeat.Result> heartbeat(
            ConsumerGroupHeartbeat.Request request, MemberConnection from) {
        return heartbeat(request.groupId, MemberHeartbeat.ofJson(request, from.host()), from);
    }

    public CompletableFuture<ConsumerGroupHeartbeat.Result> heartbeat(
            String groupId, MemberHeartbeat heartbeat, MemberConnection from) {
        Access access = from.access();
        RequestChecks.membership(access, groupId);
        heartbeat
                .subscription()
                .topics()
                .ifPresent(topics ->
                        topics.forEach(topic -> access.require(AclOperation.DESCRIBE, ResourceType.TOPIC, topic)));
        return requests.change(
                access,
                groupId,
                heartbeat.subscription().topics().map(List::size).orElse(0),
                group -> CompletableFuture.completedFuture(group.heartbeat(heartbeat, from)),
                () -> notifyMembers(groupId));
    }

    /**
     * Finds the topics for a regular expression before a heartbeat subscribes to them: that takes long, and the owner serves all
     * groups.
     */
    public void prepareSubscription(Access access, String groupId, String regex) {
        RequestChecks.membership(access, groupId);
        MatchedTopics.prepare(regex, () -> topics);
    }

    private void notifyMembers(String groupId) {
        runtime.find(groupId).ifPresent(shard -> shard.notifyMembers(groupId));
    }

    /** Completes when all members of the classic group have joined. */
    public CompletableFuture<JoinedGroup> joinGroup(JoinGroup request, MemberConnection from) {
        RequestChecks.membership(from.access(), request.groupId());
        return change(
                from.access(),
                request.groupId(),
                group -> group.join(request, from),
                () -> notifyMembers(request.groupId()));
    }

    /** Completes when the leader of the classic group has assigned the partitions. */
    public CompletableFuture<SyncedGroup> syncGroup(Access access, SyncGroup request) {
        RequestChecks.membership(access, request.sender().groupId());
        return change(
                access, request.sender().groupId(), group -> group.members().sync(request), () -> {});
    }

    /**
     * Keeps a member of a classic group alive.
     *
     * @param maxWaitMs above 0, the answer comes when a rebalance begins, and after this time at the latest
     */
    public CompletableFuture<Void> classicHeartbeat(Access access, MemberGeneration sender, int maxWaitMs) {
        RequestChecks.membership(access, sender.groupId());
        return change(access, sender.groupId(), group -> group.members().classicHeartbeat(sender, maxWaitMs), () -> {});
    }

    /** Has a heartbeat answered that waits for a rebalance. */
    public void endClassicHeartbeat(Access access, MemberGeneration sender) {
        RequestChecks.membership(access, sender.groupId());
        runtime.call(access, sender.groupId(), shard -> {
            shard.find(sender.groupId()).ifPresent(group -> group.members().endClassicHeartbeat(sender.memberId()));
            return CompletableFuture.completedFuture(null);
        });
    }

    /** Removes members, of either kind of group. */
    public CompletableFuture<List<LeavingMember.Result>> leaveGroup(
            Access access, String groupId, List<LeavingMember> leaving) {
        RequestChecks.membership(access, groupId);
        return requests.apply(access, groupId, 0, group -> group.members().leave(leaving));
    }

    /** Has the members of a group, of either kind, give up their partitions and get them again. */
    public CompletableFuture<Void> rebalance(String groupId) {
        return change(
                Access.BROKER,
                groupId,
                group -> {
                    requests.checkExists(groupId);
                    group.members().rebalance();
                    return CompletableFuture.completedFuture(null);
                },
                () -> notifyMembers(groupId));
    }

    /**
     * Commits offsets.
     *
     * @param withoutGroup what a member of a group that does not exist gets in place of UNKNOWN_MEMBER_ID
     * @param appended runs on the owner before the commit is safe. All requests that begin afterwards are served after it
     */
    public CompletableFuture<OffsetCommit.Result> commit(
            Access access, OffsetCommit.Request request, Optional<ErrorCode> withoutGroup, Runnable appended) {
        return PermittedCommits.commit(
                access,
                request,
                permitted -> requests.store(access, request.groupId, permitted.partitions.size(), group -> {
                    group.requireExistsForMember(request, withoutGroup);
                    group.offsets().usedBy(access.host());
                    OffsetCommit.Result result = group.commit(permitted);
                    appended.run();
                    return result;
                }));
    }

    /** Offset -1 if the group or the commit does not exist, except in {@link AddedPartitions}. May complete on an event loop. */
    public CompletableFuture<OffsetFetch.Result> fetch(Access access, OffsetFetch.Request request) {
        return fetch(access, request, Optional.empty(), -1);
    }

    /**
     * The same for a sender that may say which member it is. A member of a consumer group that was removed, or that asks under
     * an old epoch, gets an error: its partitions may have other owners, which commit new offsets.
     */
    public CompletableFuture<OffsetFetch.Result> fetch(
            Access access, OffsetFetch.Request request, Optional<String> memberId, int memberEpoch) {
        List<PartitionLag> added = new ArrayList<>(); // the owner fills it before the next stage begins
        int elements = request.partitions.map(List::size).orElse(Integer.MAX_VALUE);
        return PermittedFetches.fetch(access, request, asked -> {
            Function<Group, OffsetFetch.Result> fetch = group -> {
                if (group.exists()) {
                    group.members().checkFetch(memberId, memberEpoch);
                }
                OffsetFetch.Result result = group.offsets().fetch(asked.partitions, asked.requireStable);
                added.addAll(AddedPartitions.in(result, group, topics));
                return result;
            };
            return requests.apply(access, asked.groupId, elements, fetch)
                    .thenCompose(
                            result -> leaders.complete(added).thenApply(all -> AddedPartitions.started(result, all)));
        });
    }

    /** Removes commits; with an error for each partition that does not exist, or whose topic members subscribe to. */
    public CompletableFuture<OffsetCommit.Result> deleteOffsets(Access access, DeleteOffsets.Request request) {
        String groupId = request.groupId;
        access.require(AclOperation.DELETE, ResourceType.GROUP, groupId);
        Permitted<TopicPartition> permitted =
                access.permitted(AclOperation.READ, ResourceType.TOPIC, request.partitions, TopicPartition::topic);
        CompletableFuture<OffsetCommit.Result> deleted = requests.apply(access, groupId, 0, group -> {
            group.requireExists(groupId.isEmpty() ? ErrorCode.INVALID_GROUP_ID : ErrorCode.GROUP_ID_NOT_FOUND);
            RedriveCommits.requireNoPosition(
                    groupId, group.offsets(), group.context().config().live());
            return group.deleteOffsets(permitted.elements(), request.dryRun);
        });
        return deleted.thenApply(result -> new OffsetCommit.Result(permitted.complete(
                result.partitions, (partition, error) -> new OffsetCommit.Committed(partition, Optional.of(error)))));
    }

    /**
     * Moves committed offsets, or only tells where they would go. Fails with NON_EMPTY_GROUP if the group has members. A
     * group that does not exist begins with its first offset, as with a commit.
     *
     * @param moves of partitions that the client may read
     */
    public CompletableFuture<List<AlterOffsets.Moved>> alterOffsets(
            Access access, String groupId, boolean dryRun, List<OffsetMove> moves) {
        access.require(AclOperation.READ, ResourceType.GROUP, groupId);
        OffsetReset reset = new OffsetReset(access.host(), dryRun, false, moves);
        return requests.apply(
                access,
                groupId,
                0,
                group -> group.kind().orElse(null) instanceof GroupKind.WithStartOffsets<?> kind
                        ? kind.alterOffsets(group, reset)
                        : reset.moveCommits(group));
    }

    public CompletableFuture<DeleteGroups.Result> delete(Access access, DeleteGroups.Request request) {
        boolean deletes = request.validate.isEmpty();
        Permitted<String> permitted = access.permitted(
                AclOperation.DELETE,
                ResourceType.GROUP,
                deletes ? request.groups : request.validate,
                groupId -> groupId);
        CompletableFuture<List<DeleteGroups.Deleted>> outcomes = deletes
                ? runtime.changeEach(permitted.elements(), requests::delete)
                : CompletableFuture.completedFuture(permitted.elements().stream()
                        .map(groupId -> new DeleteGroups.Deleted(groupId, Optional.empty()))
                        .toList());
        return outcomes.thenApply(deleted -> new DeleteGroups.Result(permitted.complete(
                deleted, (groupId, error) -> new DeleteGroups.Deleted(groupId, Optional.of(error)))));
    }

    /** Those that the client may see. */
    public CompletableFuture<ListGroups.Result> list(Access access) {
        return new ListedGroups(runtime)
                .list(access, GroupView::listedInJson, group -> group.groupId)
                .thenApply(ListGroups.Result::new);
    }

    /** The same for Kafka's protocol. */
    public CompletableFuture<List<GroupListing>> listings(Access access) {
        return new ListedGroups(runtime).list(access, GroupView::listed, GroupListing::groupId);
    }

    /** The ids of all groups of one type, those with members first. */
    public CompletableFuture<List<String>> idsOf(GroupType type) {
        return runtime.call(() -> new ListedGroups(runtime).idsOf(type));
    }

    /** Groups that would make the answer too long have an error in it. */
    public CompletableFuture<DescribeGroups.Result> describe(Access access, DescribeGroups.Request request) {
        return describe(access, request, this::view);
    }

    /** @param view is called on the owner for each group that exists */
    CompletableFuture<DescribeGroups.Result> describe(
            Access access, DescribeGroups.Request request, Function<Group, GroupView> view) {
        Permitted<String> permitted =
                access.permitted(AclOperation.DESCRIBE, ResourceType.GROUP, request.groups, groupId -> groupId);
        DescribedGroups describing = new DescribedGroups(access, requests::find);
        return runtime.callEach(access, permitted.elements(), id -> describing.inJson(id, view))
                .thenApply(groups -> new DescribeGroups.Result(
                        permitted.complete(groups, (groupId, error) -> GroupView.dead(groupId, Optional.of(error)))));
    }

    /** The same partition with the lag behind its log now. */
    PartitionLag withLag(PartitionLag of) {
        return GroupView.partition(of.partition, of.owner, of.committedOffset, logEnds.offsets(of.partition));
    }

    /** Groups by id, for Kafka's protocol. */
    public CompletableFuture<List<GroupDescription>> descriptions(Access access, List<String> groupIds) {
        Permitted<String> permitted = access.permitted(
                AclOperation.DESCRIBE,
                ResourceType.GROUP,
                groupIds.stream().distinct().toList(),
                groupId -> groupId);
        return runtime.callEach(access, permitted.elements(), new DescribedGroups(access, requests::find)::forKafka)
                .thenApply(groups ->
                        permitted.complete(groups, (id, error) -> GroupView.deadForKafka(id, Optional.of(error))));
    }

    GroupView view(Group group) {
        return new GroupView(group, topics, logEnds);
    }

    /** Ends all waiting and writes nothing. Requests are refused from then on. */
    public CompletableFuture<Void> close() {
        return runtime.close().thenRun(() -> ready = false);
    }

    /** Runs a request on its group, which may be a new one, and answers when what was written is safe. */
    private <T> CompletableFuture<T> change(
            Access access, String groupId, Function<Group, CompletableFuture<T>> request, Runnable after) {
        return requests.change(access, groupId, 0, request, after);
    }
}
