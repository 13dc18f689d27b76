package io.minikafka.broker.cluster.replica;

import io.minikafka.broker.log.EpochEnd;
import io.minikafka.broker.log.sync.OffsetWaits;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.PartitionRole;
import io.minikafka.broker.topic.Safety;
import io.minikafka.broker.topic.Waiters;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This broker leads a partition. Runs {@link LeaderState}, and wakes who waits for it.
 *
 * <p>Threads: any. {@code lock} guards the state and who waits for commits. It is held for moments, unless it waits for the log's lock during a
 * hanging write, and never taken while a thread holds that lock.
 */
public final class LeaderRole implements PartitionRole {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderRole.class);

    /** What the controller answers when it has decided against a proposal. */
    private static final Set<ErrorCode> REFUSALS =
            Set.of(ErrorCode.FENCED_LEADER_EPOCH, ErrorCode.INVALID_UPDATE_VERSION, ErrorCode.INELIGIBLE_REPLICA);

    private static final long REFUSED_MS = 300;
    private static final long UNSETTLED = Long.MIN_VALUE;

    private final Partition partition;
    private final ReplicaContext context;
    private final ReplicaChecks checks;
    private final StallWatch stalls;
    private final Waiters followers = new Waiters();
    private final Runnable wakeFollowers = followers::wake; // one object, so that a set has it once
    private final Runnable wakeReaders;
    private final ReentrantLock lock = new ReentrantLock();
    private final OffsetWaits waits = new OffsetWaits(); // for the high watermark, like the next
    private final OffsetWaits producers = new OffsetWaits(); // which can try another broker
    private final OffsetWaits deletions = new OffsetWaits(); // for the low watermark
    private final Map<Integer, Object> connections = new HashMap<>(); // the last one of each follower
    private final Queue<IsrProposal> refusedProposals = new ConcurrentLinkedQueue<>(); // for the next check
    private LeaderState state; // null before the first epoch
    private volatile Optional<BrokerException> refusal = Optional.empty(); // once deposed; written under the lock
    private volatile long epochStart; // written by the metadata thread
    private volatile PartitionImage image; // written by the metadata thread; null before the first epoch
    private volatile HighWatermark highWatermark; // written under the lock
    private volatile Optional<ReplicationThrottle> throttle = Optional.empty(); // written by the metadata thread
    private volatile long nextCheckMs = Long.MAX_VALUE; // after a disconnect; a race leaves it to the regular check
    private volatile long settledUntilMs = UNSETTLED; // see LeaderState; written under the lock
    private volatile long refusedUntilMs; // a race costs a proposal too many
    private volatile boolean isListed; // among the changed leaders of the checks; a race lists it twice

    LeaderRole(Partition partition, HighWatermark known, ReplicaContext context, ReplicaChecks checks) {
        this.checks = checks;
        this.partition = partition;
        this.context = context;
        this.wakeReaders = partition::wakeReaders;
        this.highWatermark = known;
        this.stalls = new StallWatch(partition.id(), context.brokerId());
    }

    /** What the leader of a partition does for its followers; fails if this broker does not lead it any more. */
    public static LeaderRole of(Partition partition) {
        if (partition.role() instanceof LeaderRole leader) {
            return leader;
        }
        throw BrokerException.ofElement(
                ErrorCode.NOT_LEADER_OR_FOLLOWER, "this broker does not lead " + partition.id() + " now");
    }

    /** Leads in a new epoch. On the metadata thread. */
    void begin(TopicImage topic, PartitionImage next) {
        image = next;
        lock.lock();
        try {
            state = new LeaderState(
                    next,
                    min(topic, next),
                    new CopiedLog(partition),
                    highWatermark,
                    context.lagTimeMax().toMillis(),
                    now());
            epochStart = state.epochStart();
        } finally {
            lock.unlock();
        }
        partition.lead(next.leaderEpoch(), this);
        followers.wake(); // they ask with the old epoch, and get an error
        change(() -> {}, Runnable::run);
        changed();
    }

    /** Has the next check look at this leader. To be called after the change. */
    private void changed() {
        if (!isListed && refusal.isEmpty()) {
            isListed = true;
            checks.changed().add(this);
        }
    }

    void throttleWith(Optional<ReplicationThrottle> next) {
        throttle = next;
    }

    /** Whether the follower gets no records now, because it is not in sync and the throttle is exceeded. */
    public boolean holdsBack(int follower) {
        Optional<ReplicationThrottle> now = throttle;
        return now.isPresent() && !image.isr().contains(follower) && now.get().isExceeded();
    }

    /** Counts records that the follower gets. */
    public void sent(int follower, int bytes) {
        Optional<ReplicationThrottle> now = throttle;
        if (now.isPresent() && !image.isr().contains(follower)) {
            now.get().record(bytes);
        }
    }

    List<Integer> isr() {
        return image.isr();
    }

    private static int min(TopicImage topic, PartitionImage image) {
        return topic.minInsyncReplicas(image.replicas().size() - image.adding().size());
    }

    /** The partition has changed, and this broker still leads it, maybe in a new epoch. On the metadata thread. */
    void apply(TopicImage topic, PartitionImage next) {
        if (next.leaderEpoch() != image.leaderEpoch()) {
            begin(topic, next);
        } else {
            if (!next.isr().equals(image.isr())) {
                LOG.debug("{}: the replicas {} are in sync now, {} before", partition.id(), next.isr(), image.isr());
                checks.followersChange(now());
            }
            image = next;
            change(() -> state.apply(next, min(topic, next), now()), Runnable::run);
        }
        propose();
        changed();
    }

    /**
     * Another broker leads. Writes that are not committed may be lost. Returns what is known to be committed.
     *
     * @param why for all who ask this broker, or wait for it
     */
    HighWatermark depose(BrokerException why) {
        List<CompletableFuture<Void>> open;
        lock.lock();
        try {
            refusal = Optional.of(why);
            open = waits.takeAll();
            open.addAll(producers.takeAll());
            open.addAll(deletions.takeAll());
        } finally {
            lock.unlock();
        }
        partition.handedOver();
        open.forEach(write -> write.completeExceptionally(why));
        followers.wake();
        return highWatermark;
    }

    private long now() {
        return context.nowMs().getAsLong();
    }

    /** Changes the state, and wakes who waits for a watermark if it rises. */
    private void change(Runnable change, Executor waker) {
        List<CompletableFuture<Void>> committed = List.of();
        long before = highWatermark.offset();
        lock.lock();
        try {
            if (refusal.isEmpty()) {
                change.run();
                highWatermark = state.highWatermark();
                committed = waits.takeUpTo(highWatermark.offset());
                committed.addAll(producers.takeUpTo(highWatermark.offset()));
                if (!deletions.isEmpty()) {
                    committed.addAll(deletions.takeUpTo(state.lowWatermark()));
                }
            }
        } finally {
            lock.unlock();
        }
        if (highWatermark.offset() > before) {
            waker.execute(before < epochStart ? partition::wakeWaiters : wakeReaders); // all learn the end
        }
        committed.forEach(write -> write.complete(null));
    }

    /**
     * Takes the position of a follower. See {@link LeaderState#fetched}.
     *
     * @param connection on which it came
     * @return where the follower must truncate its log; empty if it gets records
     */
    public Optional<EpochEnd> fetched(FollowerFetch fetch, Object connection) {
        AtomicReference<Optional<EpochEnd>> diverging = new AtomicReference<>(); // null if another broker leads
        change(
                () -> {
                    connections.put(fetch.replica(), connection);
                    if (!image.isr().contains(fetch.replica())) {
                        settledUntilMs = UNSETTLED;
                    }
                    diverging.set(state.fetched(fetch, now()));
                },
                Runnable::run);
        if (diverging.get() == null) {
            throw refusal.orElseThrow(); // nobody changes it any more
        }
        if (!image.isr().contains(fetch.replica())) {
            if (now() >= refusedUntilMs) {
                propose();
            }
            changed();
            checks.followersChange(now());
        }
        return diverging.get();
    }

    /** Runs {@code waiter} once, on the thread of the next append. */
    public void addFollower(Runnable waiter) {
        followers.add(waiter);
    }

    public void removeFollower(Runnable waiter) {
        followers.remove(waiter);
    }

    /** A connection is closed on which the follower has fetched. */
    public void disconnected(int follower, Object connection) {
        change(
                () -> {
                    if (connections.remove(follower, connection)) { // otherwise it has a newer one already
                        state.disconnected(follower, now());
                        settledUntilMs = UNSETTLED;
                    }
                },
                Runnable::run);
        nextCheckMs = now() + Follower.PATIENCE_MS + 1;
        changed();
        checks.followersChange(now());
    }

    /** Ends the waits for followers that are over, and asks for a change of the ISR if one is due. */
    void check(ReplicaChecks.Due due, long nowMs) {
        while (!refusedProposals.isEmpty()) {
            IsrProposal refused = refusedProposals.remove();
            change(() -> state.refused(refused, now()), Runnable::run);
        }
        if (isCutOff()) {
            releaseProducers();
        }
        if (nowMs < settledUntilMs && (due == ReplicaChecks.Due.WAITS || isAtRest())) {
            return;
        }
        if (highWatermark.offset() < partition.log().logEndOffset()) {
            change(() -> state.appended(now()), Runnable::run); // it may have waited for a follower that is gone
        }
        if (nowMs >= nextCheckMs) {
            nextCheckMs = Long.MAX_VALUE;
            propose();
        } else if (due == ReplicaChecks.Due.EVERYTHING) {
            propose();
        }
    }

    /**
     * The regular {@link #check}, on its thread. Returns whether a {@link #stall} has begun.
     *
     * @param runs whether a broker is known to run
     */
    boolean checkEverything(IntPredicate runs, long nowMs) {
        isListed = false; // first, so that no change is missed
        check(ReplicaChecks.Due.EVERYTHING, nowMs);
        Map<Integer, Long> awaited = Map.of();
        if (image.isr().size() < image.replicas().size()
                || highWatermark.offset() < partition.log().logEndOffset()) {
            lock.lock();
            try {
                awaited = state.awaitedOffsets();
            } finally {
                lock.unlock();
            }
            awaited.keySet()
                    .removeIf(id -> !runs.test(id)
                            || (throttle.isPresent() && !image.isr().contains(id)));
        }
        if (!awaited.isEmpty() || now() >= settledUntilMs || !isAtRest()) {
            changed();
        }
        return stalls.update(awaited, nowMs);
    }

    @Override
    public Optional<String> stall() {
        return stalls.stall();
    }

    /** Whether a replica that this leader waits for may have replaced it. */
    private boolean isCutOff() {
        Set<Integer> brokers = context.cutOffFrom().get();
        return !brokers.isEmpty() && image.isr().stream().anyMatch(brokers::contains);
    }

    private void releaseProducers() {
        List<CompletableFuture<Void>> open;
        lock.lock();
        try {
            open = producers.takeAll();
        } finally {
            lock.unlock();
        }
        open.forEach(write -> write.completeExceptionally(withoutLease()));
    }

    private boolean isAtRest() {
        return highWatermark.offset() >= partition.log().logEndOffset()
                && !partition.shouldHandOver()
                && Collections.disjoint(image.isr(), slowDisks());
    }

    /** They delay only the writes that wait for an fsync. */
    private Set<Integer> slowDisks() {
        return partition.syncsCommits() ? context.slowDisks().get() : Set.of();
    }

    private void propose() {
        Optional<IsrProposal> proposal;
        lock.lock();
        try {
            state.delayed(context.ownDelayMs().getAsLong()); // only now: the lock may have waited for the disk
            state.avoid(slowDisks());
            proposal = refusal.isPresent() ? Optional.empty() : state.propose(partition.shouldHandOver(), now());
            waits.removeDone();
            producers.removeDone();
            deletions.removeDone();
            settledUntilMs = deletions.isEmpty() ? state.settledUntilMs(now()) : UNSETTLED;
        } finally {
            lock.unlock();
        }
        proposal.ifPresent(this::send);
    }

    private void send(IsrProposal proposal) {
        LOG.debug(
                "{}: ISR {} is proposed instead of {}",
                partition.id(),
                proposal.isr().keySet(),
                image.isr());
        context.isr().propose(partition.id(), proposal).whenComplete((accepted, failure) -> {
            if (failure != null && REFUSALS.contains(BrokerException.of(failure).code())) {
                LOG.debug(
                        "{}: the controller refuses ISR {}",
                        partition.id(),
                        proposal.isr().keySet(),
                        failure);
                refusedUntilMs = now() + REFUSED_MS; // the follower may be about to start or to stop
                refusedProposals.add(proposal); // the thread of the heartbeats must not wait for the lock
                changed();
                checks.followersChange(now());
            }
        });
    }

    @Override
    public long highWatermark() {
        return highWatermark.offset();
    }

    String topicId() {
        return partition.topicId();
    }

    HighWatermark known() {
        return highWatermark;
    }

    @Override
    public long epochStartOffset() {
        return epochStart;
    }

    @Override
    public long latestOffset() {
        lock.lock();
        try {
            return state.latestOffset();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void requireWritable(boolean acksAll) {
        changed(); // the disk may refuse the write
        if (acksAll) {
            if (isCutOff()) {
                throw withoutLease();
            }
            lock.lock();
            try {
                state.requireEnoughReplicas();
            } finally {
                lock.unlock();
            }
        } else {
            requireLease();
        }
    }

    @Override
    public void requireLease() {
        if (image.replicas().size() > 1 && !context.hasLease().getAsBoolean()) {
            throw withoutLease();
        }
    }

    private BrokerException withoutLease() {
        return BrokerException.ofElement(
                ErrorCode.NOT_LEADER_OR_FOLLOWER,
                "this broker has lost the controller, so another one may lead " + partition.id());
    }

    @Override
    public void appended(Executor waker) {
        change(() -> state.appended(now()), waker);
        changed();
        if (!followers.isEmpty()) {
            waker.execute(wakeFollowers);
        }
    }

    /** A truncation has failed before the election. A follower can repair that, so another replica has to lead. */
    @Override
    public boolean isOffline() {
        return partition.log().isClosed();
    }

    @Override
    public void synced() {
        change(() -> state.appended(now()), Runnable::run);
    }

    @Override
    public CompletableFuture<Void> whenCommitted(long offset, Safety safety) {
        CompletableFuture<Void> committed = new CompletableFuture<>();
        lock.lock();
        try {
            if (refusal.isPresent()) {
                committed.completeExceptionally(refusal.get());
            } else if (highWatermark.offset() >= offset) {
                committed.complete(null);
            } else {
                (safety == Safety.REPLICAS_WHILE_LEASED ? producers : waits).add(offset, committed);
            }
        } finally {
            lock.unlock();
        }
        return committed;
    }

    @Override
    public CompletableFuture<Void> whenDeleted(long offset) {
        CompletableFuture<Void> deleted = new CompletableFuture<>();
        lock.lock();
        try {
            state.deleted(offset);
            if (refusal.isPresent()) {
                deleted.completeExceptionally(refusal.get());
            } else if (state.lowWatermark() >= offset) {
                deleted.complete(null);
            } else {
                deletions.add(offset, deleted);
                settledUntilMs = UNSETTLED;
                changed();
            }
        } finally {
            lock.unlock();
        }
        return deleted;
    }
}
