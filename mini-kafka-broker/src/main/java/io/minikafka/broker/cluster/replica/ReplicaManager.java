package io.minikafka.broker.cluster.replica;

import io.minikafka.broker.log.EpochEnd;
import io.minikafka.broker.log.LogManager;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.RepairedSegment;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.SideBySide;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.PartitionRole;
import io.minikafka.broker.topic.ReplicaRoles;
import io.minikafka.broker.topic.config.DynamicKeys;
import io.minikafka.broker.topic.config.ThrottledReplicas;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.CurrentLeader;
import io.minikafka.common.error.ErrorCode;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicas of a broker in a cluster: gives them their roles, and copies from the leaders those that this broker follows.
 *
 * <p>Threads: the metadata thread, unless a method says otherwise.
 */
public final class ReplicaManager implements ReplicaRoles, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaManager.class);
    private static final EpochEnd NO_CANDIDATE = new EpochEnd(-1, -1);
    private static final int MAX_LOGGED_STALLS = 10;

    private final ReplicaContext context;
    private final LogManager logs;
    private final ReplicaThreads threads;
    private final EventLoopGroup catchUpLoop = ReplicaThreads.newLoops(1);
    private final HighWatermarks checkpoint;
    private final Map<Integer, ReplicaFetcher> fetchers = new HashMap<>();
    private final Map<TopicPartition, LeaderRole> leaders = new ConcurrentHashMap<>(); // the metadata thread writes
    private final Map<TopicPartition, FollowerRole> followers = new ConcurrentHashMap<>(); // the same
    private final Map<TopicPartition, FollowerRole> leaderless = new ConcurrentHashMap<>(); // of those; the same
    private final IsrChangeCounts isrChanges = new IsrChangeCounts();
    private final ReplicaChecks checks = new ReplicaChecks(leaders.values());
    private final ReplicationThrottle leaderThrottle;
    private final ReplicationThrottle followerThrottle;
    private HighWatermarks.Checkpoint stored; // by the last process; for the first image
    private boolean lacksCheckpoints; // the same
    private boolean lostLastWrites; // the same

    /** The replicas whose last records recovery has removed, and what had been committed. */
    private final Map<TopicPartition, HighWatermark> lostTails = new ConcurrentHashMap<>();

    private final Set<TopicPartition> markedLosses = ConcurrentHashMap.newKeySet(); // in the folders of their logs
    private volatile Consumer<String> onDelayed = topic -> {};
    private boolean copies = true;
    private volatile MetadataImage image = MetadataImage.EMPTY;

    /** Reads the high watermarks in the data folder. */
    public ReplicaManager(ReplicaContext context, DataFolder folder, LogManager logs, ReplicaThreads threads) {
        this.lostLastWrites = folder.lostLastWrites();
        this.context = context;
        this.logs = logs;
        this.threads = threads;
        this.checkpoint = new HighWatermarks(folder);
        this.leaderThrottle = new ReplicationThrottle(
                DynamicKeys.LEADER_RATE, ThrottledReplicas.LEADERS, context.brokerId(), context.nowMs());
        this.followerThrottle = new ReplicationThrottle(
                DynamicKeys.FOLLOWER_RATE, ThrottledReplicas.FOLLOWERS, context.brokerId(), context.nowMs());
        this.stored = checkpoint.load();
        this.lacksCheckpoints = stored.known().isEmpty() && logs.hasLostRecoveryPoints();
    }

    @Override
    public void apply(MetadataImage next) {
        if (!image.equals(MetadataImage.EMPTY)) {
            stored = HighWatermarks.Checkpoint.EMPTY; // what comes from now on are new replicas
            lacksCheckpoints = false;
            lostLastWrites = false;
        }
        boolean moved = !next.brokers().equals(image.brokers());
        image = next;
        leaderThrottle.apply(next.brokerConfigs());
        followerThrottle.apply(next.brokerConfigs());
        BrokerImage self = next.brokers().get(context.brokerId());
        if (self != null && self.state() == BrokerImage.State.STOPPING) {
            endCopying(); // nobody counts on this broker now, and no leader should wait for it
        } else if (moved) {
            closeOutdated();
            followers.values().stream().filter(follower -> !follower.isCopied()).forEach(this::copy);
        }
    }

    /** Closes the connections to brokers that have another address now, or are gone. */
    private void closeOutdated() {
        fetchers.values().removeIf(fetcher -> {
            BrokerImage leader = image.brokers().get(fetcher.leader());
            boolean outdated = leader == null || !leader.address().equals(fetcher.address());
            if (outdated) {
                followers.values().stream()
                        .filter(follower -> follower.leader() == fetcher.leader())
                        .forEach(follower -> follower.copyWith(Optional.empty()));
                fetcher.close();
            }
            return outdated;
        });
    }

    @Override
    public boolean isReplica(PartitionImage partition) {
        return partition.replicas().contains(context.brokerId());
    }

    @Override
    public boolean assign(Partition replica, TopicImage own) {
        TopicImage topic = image.brokerConfigs().withSharedDefaults(own);
        PartitionImage next = topic.replicas().get(replica.id().partition());
        PartitionRole role = replica.role();
        replica.log().damage().setReplicated(next.replicas().size() > 1);
        boolean leads = next.leader() == context.brokerId();
        if (leads && role instanceof LeaderRole leader) {
            isrChanges.count(leader.isr(), next.isr());
            leader.throttleWith(leaderThrottle.covering(topic, replica.id()));
            leader.apply(topic, next);
        } else if (!leads
                && role instanceof FollowerRole follower
                && replica.leaderEpoch() == next.leaderEpoch()
                && !follower.needsSuccessor()) {
            follower.apply(next, followerThrottle.covering(topic, replica.id()));
        } else {
            CompletableFuture<HighWatermark> ended = endRole(replica, refusal(replica.id(), next));
            if (!ended.isDone()) {
                ended.thenRun(() -> onDelayed.accept(topic.name()));
                return false;
            }
            if (leads) {
                lead(replica, topic, ended.join());
            } else {
                follow(replica, topic, ended.join());
            }
        }
        return leads;
    }

    @Override
    public boolean leads(Partition replica) {
        return replica.role() instanceof LeaderRole;
    }

    @Override
    public void onDelayed(Consumer<String> listener) {
        onDelayed = listener;
    }

    private void lead(Partition replica, TopicImage topic, HighWatermark known) {
        LeaderRole leader = new LeaderRole(replica, known, context, checks);
        leader.throttleWith(leaderThrottle.covering(topic, replica.id()));
        leader.begin(topic, topic.replicas().get(replica.id().partition()));
        leaders.put(replica.id(), leader);
    }

    private void follow(Partition replica, TopicImage topic, HighWatermark known) {
        PartitionImage next = topic.replicas().get(replica.id().partition());
        replica.endLeadership(); // first: the state begins with what the log has then
        FollowerState state = new FollowerState(next, new CopiedLog(replica), known);
        FollowerRole follower = new FollowerRole(
                replica,
                next,
                () -> refusal(replica.id(), next),
                state,
                logs,
                new TombstoneGuard(replica, next),
                context);
        follower.apply(next, followerThrottle.covering(topic, replica.id()));
        replica.follow(next.leaderEpoch(), follower);
        followers.put(replica.id(), follower);
        if (next.leader() == PartitionImage.NO_LEADER) {
            leaderless.put(replica.id(), follower);
        }
        copy(follower);
    }

    private void copy(FollowerRole follower) {
        follower.copyWith(Optional.ofNullable(image.brokers().get(follower.leader()))
                .filter(leader -> copies)
                .map(leader -> fetchers.computeIfAbsent(
                        leader.id(),
                        id -> new ReplicaFetcher(id, leader.address(), context, threads, catchUpLoop.next()))));
    }

    /**
     * Ends what the replica was until now. Completes with which of its records are committed, once nothing truncates them.
     *
     * @param refusal for all who take this broker for the leader
     */
    private CompletableFuture<HighWatermark> endRole(Partition replica, BrokerException refusal) {
        PartitionRole role = replica.role();
        if (role instanceof LeaderRole leader) {
            leaders.remove(replica.id());
            return CompletableFuture.completedFuture(leader.depose(refusal));
        }
        if (role instanceof FollowerRole follower) {
            followers.remove(replica.id());
            leaderless.remove(replica.id());
            follower.copyWith(Optional.empty());
            return follower.end();
        }
        HighWatermark known = stored.of(replica.id(), replica.topicId());
        boolean cannotTell = lacksCheckpoints && replica.log().damage().isReplicated();
        if (cannotTell
                || (lostLastWrites && !replica.log().config().flush().syncsEachCommit())
                || replica.log().hasLostRecords()
                || replica.log().logEndOffset() < known.offset()) {
            LOG.warn("{} may lack committed records, so other replicas should lead it", replica.id());
            reportLostTail(replica.id(), known);
        }
        return CompletableFuture.completedFuture(known);
    }

    /**
     * The replicas that may lack committed records. Whoever tells the controller takes them out. On any
     * thread.
     */
    public Set<TopicPartition> lostTails() {
        return lostTails.keySet();
    }

    @Override
    public void remove(Partition replica) {
        endRole(
                        replica,
                        BrokerException.ofElement(
                                ErrorCode.NOT_LEADER_OR_FOLLOWER, replica.id() + " is not on this broker any more"))
                .join();
        markedLosses.remove(replica.id());
        lostTails.remove(replica.id()); // a new topic may get this name
    }

    @Override
    public OptionalInt replicaIn(String rack, PartitionImage partition) {
        BrokerImage self = image.brokers().get(context.brokerId());
        return self == null || self.rack().equals(rack)
                ? OptionalInt.empty()
                : partition.isr().stream()
                        .map(image.brokers()::get)
                        .filter(broker -> broker != null
                                && broker.rack().equals(rack)
                                && broker.state() == BrokerImage.State.ACTIVE)
                        .mapToInt(BrokerImage::id)
                        .findFirst();
    }

    @Override
    public BrokerException refusal(TopicPartition id, PartitionImage partition) {
        BrokerImage leader = image.brokers().get(partition.leader());
        if (leader == null) {
            return BrokerException.ofElement(ErrorCode.NOT_LEADER_OR_FOLLOWER, id + " has no leader now");
        }
        return BrokerException.notLeader(
                "broker " + leader.id() + " leads " + id,
                new CurrentLeader(leader.id(), leader.host(), leader.port(), partition.leaderEpoch()));
    }

    /** Makes a repaired segment part of its log. Fails unless this broker follows the partition. On any thread. */
    public CompletableFuture<Void> install(RepairedSegment segment) {
        return change(segment.log().partition(), follower -> follower.install(segment));
    }

    /** Gives a follower another log, which may lack any records. Fails as {@link #install} does. On any thread. */
    public CompletableFuture<Void> replaceLog(TopicPartition id, UnaryOperator<PartitionLog> replacement) {
        return change(id, follower -> follower.replaceLog(replacement));
    }

    private CompletableFuture<Void> change(TopicPartition id, Consumer<FollowerRole> change) {
        return CompletableFuture.runAsync(
                () -> {
                    FollowerRole follower = followers.get(id);
                    if (follower == null || follower.needsSuccessor()) {
                        throw new BrokerException(
                                ErrorCode.NOT_LEADER_OR_FOLLOWER, "this broker does not follow " + id + " now");
                    }
                    try {
                        change.accept(follower);
                    } finally {
                        if (follower.needsSuccessor()) {
                            succeed(follower);
                        }
                    }
                },
                threads.offload());
    }

    private void succeed(FollowerRole ended) {
        reportLostTail(ended.id(), ended.known());
        onDelayed.accept(ended.id().topic());
    }

    /** Has the controller told that a follower may lack committed records; see {@link #lostTails}. On any thread. */
    public void reportLostTail(TopicPartition id) {
        FollowerRole follower = followers.get(id);
        reportLostTail(id, follower == null ? HighWatermark.NONE : follower.known());
    }

    private void reportLostTail(TopicPartition id, HighWatermark known) {
        lostTails.put(id, known);
        markedLosses.add(id); // after that: a checkpoint removes marks of losses that were told
    }

    /** Whether a follower has had all committed records since it got its role. On any thread. */
    public boolean hasCaughtUp(TopicPartition id) {
        FollowerRole follower = followers.get(id);
        return follower != null && follower.hasCaughtUp();
    }

    /** Whether a follower cannot go on with the log that it has. On any thread. */
    public boolean needsNewCopy(Partition replica) {
        return replica.role() instanceof FollowerRole follower && follower.needsNewCopy();
    }

    /** On any thread. */
    public IsrChangeCounts isrChanges() {
        return isrChanges;
    }

    /** Proposes changes of ISRs that are due, and ends copying to failed disks. To be called every 50 ms or so, on one thread. */
    public void check() {
        long nowMs = context.nowMs().getAsLong();
        ReplicaChecks.Due due = checks.due(nowMs);
        if (due == ReplicaChecks.Due.WAITS) {
            checks.changed().forEach(leader -> leader.check(due, nowMs));
        } else if (due == ReplicaChecks.Due.EVERYTHING) {
            checkLeaders(nowMs);
            logs.troubled().stream()
                    .map(followers::get)
                    .filter(Objects::nonNull)
                    .forEach(follower -> {
                        follower.check();
                        if (follower.takeLoss()) {
                            succeed(follower);
                        }
                    });
        }
    }

    /** Without a lease, the metadata does not tell which brokers run. */
    private void checkLeaders(long nowMs) {
        Set<Integer> running = image.brokers().values().stream()
                .filter(broker -> broker.state() == BrokerImage.State.ACTIVE
                        && context.hasLease().getAsBoolean())
                .map(BrokerImage::id)
                .collect(Collectors.toSet());
        List<String> begun = checks.take(running, Set.copyOf(context.slowDisks().get())).stream()
                .filter(leader -> leader.checkEverything(running::contains, nowMs))
                .flatMap(leader -> leader.stall().stream())
                .toList();
        begun.stream().limit(MAX_LOGGED_STALLS).forEach(stall -> LOG.warn("{}", stall));
        if (begun.size() > MAX_LOGGED_STALLS) {
            LOG.warn("{} more partitions have made no progress", begun.size() - MAX_LOGGED_STALLS);
        }
    }

    /** Stores the high watermarks if they have changed. To be called from time to time, on one thread that may wait for the disk. */
    public void checkpoint() {
        Map<TopicPartition, HighWatermark> now = new HashMap<>();
        Set<String> topicIds = new HashSet<>();
        leaders.forEach((id, leader) -> {
            now.put(id, leader.known());
            topicIds.add(leader.topicId());
        });
        followers.forEach((id, follower) -> {
            now.put(id, follower.known());
            topicIds.add(follower.topicId());
        });
        now.putAll(lostTails); // if the broker stops before the controller knows, the next start has to notice it again
        lostTails.keySet().stream() // such a replica may be between two roles
                .flatMap(id -> Stream.ofNullable(image.topics().get(id.topic())))
                .forEach(topic -> topicIds.add(topic.topicId()));
        checkpoint.store(new HighWatermarks.Checkpoint(now, topicIds));
        List<TopicPartition> announced =
                markedLosses.stream().filter(id -> !lostTails.containsKey(id)).toList();
        SideBySide.run("log-flusher", announced, id -> {
            if (!lostTails.containsKey(id) && isForgotten(id)) {
                markedLosses.remove(id);
            }
        });
    }

    private boolean isForgotten(TopicPartition id) {
        try {
            Optional<PartitionLog> log = logs.log(id);
            return log.isPresent() && log.get().forgetLostRecords(); // a truncation closes it for a moment
        } catch (IOException e) { // the next checkpoint tries it again
            LOG.debug("{}: the mark of lost records could not be removed", id, e);
            return false;
        }
    }

    /**
     * Where the logs end of the replicas that have no leader. With this the controller finds out who has most. On any thread.
     *
     * @param mayLeadEmpty whether a replica without records may be elected. If not, its end offset is reported as -1
     */
    public Map<TopicPartition, EpochEnd> endsWithoutLeader(Predicate<TopicPartition> mayLeadEmpty) {
        Map<TopicPartition, EpochEnd> ends = new TreeMap<>();
        leaderless.forEach((id, follower) -> {
            if (!follower.isOutOfService()) {
                EpochEnd end = follower.logEnd();
                ends.put(id, end.endOffset() > 0 || mayLeadEmpty.test(id) ? end : NO_CANDIDATE);
            }
        });
        return ends;
    }

    /**
     * For good. Nothing is appended to the logs of followers after that. Nobody keeps a fetcher, because images can still arrive when
     * its event loop has ended.
     */
    private void endCopying() {
        copies = false;
        fetchers.values().forEach(ReplicaFetcher::close);
        fetchers.clear();
        followers.values().forEach(follower -> follower.copyWith(Optional.empty()));
        followers.values().forEach(FollowerRole::end);
    }

    /** Ends copying, and stores the high watermarks. */
    @Override
    public void close() {
        endCopying();
        catchUpLoop.shutdownGracefully(0, 10, TimeUnit.SECONDS).awaitUninterruptibly();
        CompletableFuture.runAsync(() -> {}, threads.offload()).join(); // the last truncation has ended
        checkpoint();
    }
}
