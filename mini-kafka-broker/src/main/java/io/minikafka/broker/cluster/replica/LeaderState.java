package io.minikafka.broker.cluster.replica;

import io.minikafka.broker.log.EpochEnd;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The leader of a partition during one leader epoch: how far its followers are, which records are committed, and who
 * belongs into the ISR.
 *
 * <p>The high watermark waits for the ISR of the image, and also for the members that this leader has proposed: the
 * controller may have accepted them already.
 */
public final class LeaderState {
    private static final long ANSWER_TIMEOUT_MS = 500;

    private final ReplicaLog log;
    private final long lagTimeMaxMs;
    private final long epochStart;
    private final Map<Integer, Follower> followers = new TreeMap<>();
    private final Set<Integer> proposed = new HashSet<>();
    private PartitionImage image;
    private int minInsyncReplicas;
    private HighWatermark highWatermark;
    private long deletedBefore; // the log start offset that a follower needs to join the ISR
    private boolean answerIsOpen;
    private boolean answerWasLost;
    private long nextProposalMs;
    private long graceMs;
    private Set<Integer> slowDisks = Set.of();

    /** @param highWatermark what this replica knew as a follower */
    public LeaderState(
            PartitionImage image,
            int minInsyncReplicas,
            ReplicaLog log,
            HighWatermark highWatermark,
            long lagTimeMaxMs,
            long nowMs) {
        this.image = image;
        this.minInsyncReplicas = minInsyncReplicas;
        this.log = log;
        this.highWatermark = highWatermark.atMost(log.endOffset());
        this.lagTimeMaxMs = lagTimeMaxMs;
        epochStart = log.endOffset();
        deletedBefore = log.startOffset();
        followReplicas(nowMs);
        advanceHighWatermark(nowMs);
    }

    /** The image has changed, but not the leader epoch. */
    public void apply(PartitionImage next, int newMinInsyncReplicas, long nowMs) {
        if (next.partitionEpoch() > image.partitionEpoch()) { // no earlier proposal can be accepted any more
            proposed.clear();
            answerIsOpen = false;
            answerWasLost = false;
            nextProposalMs = nowMs;
        }
        image = next;
        minInsyncReplicas = newMinInsyncReplicas;
        followReplicas(nowMs);
        advanceHighWatermark(nowMs);
    }

    private void followReplicas(long nowMs) {
        followers.keySet().retainAll(image.replicas());
        for (int replica : image.replicas()) {
            if (replica != image.leader()) {
                followers.computeIfAbsent(replica, id -> new Follower(nowMs));
            }
        }
    }

    /**
     * Takes the position of a follower.
     *
     * @return where the logs differ: the follower must truncate its log. Otherwise it gets records from its offset on
     * @throws BrokerException if the follower has another leader epoch or is no replica. {@link
     *     ErrorCode#OFFSET_OUT_OF_RANGE} if its log has nothing in common with this one: it must begin again
     */
    public Optional<EpochEnd> fetched(FollowerFetch fetch, long nowMs) {
        requireEpoch(fetch.leaderEpoch());
        Follower follower = followers.get(fetch.replica());
        if (follower == null || fetch.brokerEpoch() < follower.brokerEpoch) {
            throw new BrokerException(
                    ErrorCode.STALE_BROKER_EPOCH,
                    "broker " + fetch.replica() + " with epoch " + fetch.brokerEpoch() + " is no replica");
        }
        // A log that ends with the last deleted record counts as empty. A member of the ISR must not begin again, which
        // is not atomic.
        boolean isEmpty = fetch.lastEpoch() < 0
                || (fetch.offset() == log.startOffset() && fetch.lastEpoch() == log.epochBeforeStart());
        EpochEnd own = log.endOf(fetch.lastEpoch());
        // Where the logs differed below the start of this one, nobody can tell any more.
        boolean hasCommonEpoch = isEmpty || own.endOffset() > log.startOffset();
        if (!hasCommonEpoch || fetch.offset() < log.startOffset() || (isEmpty && fetch.offset() > log.endOffset())) {
            throw new BrokerException(
                    ErrorCode.OFFSET_OUT_OF_RANGE,
                    "offset " + fetch.offset() + " after epoch " + fetch.lastEpoch() + "; this log has "
                            + log.startOffset() + " to " + log.endOffset());
        }
        if (!isEmpty && (own.epoch() < fetch.lastEpoch() || own.endOffset() < fetch.offset())) {
            return Optional.of(own);
        }
        follower.fetched(fetch, log.endOffset(), nowMs);
        advanceHighWatermark(nowMs);
        return Optional.empty();
    }

    private void requireEpoch(int leaderEpoch) {
        if (leaderEpoch != image.leaderEpoch()) {
            throw new BrokerException(
                    leaderEpoch < image.leaderEpoch() ? ErrorCode.FENCED_LEADER_EPOCH : ErrorCode.UNKNOWN_LEADER_EPOCH,
                    "leader epoch " + leaderEpoch + "; the broker leads in epoch " + image.leaderEpoch());
        }
    }

    /** The connection on which a follower has fetched is closed. */
    public void disconnected(int replica, long nowMs) {
        Follower follower = followers.get(replica);
        if (follower != null) {
            follower.disconnected(nowMs);
            advanceHighWatermark(nowMs);
        }
    }

    /**
     * Refuses a write with {@code acks=all} that could not be committed.
     *
     * @throws BrokerException {@link ErrorCode#NOT_ENOUGH_REPLICAS}
     */
    public void requireEnoughReplicas() {
        if (image.isr().size() < minInsyncReplicas) {
            throw new BrokerException(
                    ErrorCode.NOT_ENOUGH_REPLICAS,
                    "replicas in sync: " + image.isr() + "; needed: " + minInsyncReplicas);
        }
    }

    /** This leader has appended records. */
    public void appended(long nowMs) {
        advanceHighWatermark(nowMs);
    }

    /**
     * Its disk or a pause has lately held up this leader for so long. The members of the ISR get more time, because it may not have served
     * them. If all disks are slow, a follower may also have to finish one fsync before it begins the one that counts.
     */
    void delayed(long ownDelayMs) {
        graceMs = 2 * ownDelayMs;
    }

    /** These replicas sync far more slowly than the others. They stay out of the ISR if that is large enough without them. */
    void avoid(Set<Integer> brokers) {
        slowDisks = brokers;
    }

    /** A move ends only when its new replicas have joined the ISR. */
    private boolean isAvoided(int replica) {
        return slowDisks.contains(replica) && !image.adding().contains(replica);
    }

    /** Ends each change of the image, the log or a follower. */
    private void advanceHighWatermark(long nowMs) {
        HighWatermark before = highWatermark;
        commit(nowMs);
        assert invariants(before) : this;
    }

    private void commit(long nowMs) {
        long committed = log.storedOffset();
        for (Follower follower : followers.values()) {
            follower.expectSync(committed, nowMs);
        }
        if (image.isr().size() < minInsyncReplicas) {
            return; // the eligible leaders need not get what comes now
        }
        for (Map.Entry<Integer, Follower> follower : followers.entrySet()) {
            boolean counts = mayBeInIsr(follower.getKey())
                    || (follower.getValue().isAwaited(nowMs) && !isAvoided(follower.getKey()));
            committed = counts ? Math.min(committed, follower.getValue().position) : committed;
        }
        highWatermark = highWatermark.advance(committed, image.leaderEpoch());
    }

    /** This leader has deleted records for a client. A follower has to do the same before it joins the ISR. */
    void deleted(long beforeOffset) {
        deletedBefore = Math.max(deletedBefore, beforeOffset);
    }

    /** No replica that may be in the ISR has records before this offset. */
    long lowWatermark() {
        long lowest = deletedBefore;
        for (Map.Entry<Integer, Follower> follower : followers.entrySet()) {
            if (mayBeInIsr(follower.getKey())) {
                lowest = Math.min(lowest, follower.getValue().startOffset);
            }
        }
        return lowest;
    }

    private boolean mayBeInIsr(int replica) {
        return image.isr().contains(replica) || proposed.contains(replica);
    }

    long epochStart() {
        return epochStart;
    }

    public HighWatermark highWatermark() {
        return highWatermark;
    }

    /**
     * The high watermark, for a client that asks where the partition ends.
     *
     * @throws BrokerException {@link ErrorCode#OFFSET_NOT_AVAILABLE} if the leader before may have told a higher one
     */
    public long latestOffset() {
        if (highWatermark.offset() < epochStart) {
            throw new BrokerException(
                    ErrorCode.OFFSET_NOT_AVAILABLE,
                    "the new leader does not know yet which records below " + epochStart + " are committed");
        }
        return highWatermark.offset();
    }

    /**
     * A change of the ISR for the controller, if one is due. Called after each fetch, and regularly.
     *
     * @param handsOver whether this leader wants to leave the ISR, so that another one is elected
     */
    public Optional<IsrProposal> propose(boolean handsOver, long nowMs) {
        if (nowMs < nextProposalMs) {
            return Optional.empty();
        }
        answerWasLost |= answerIsOpen;
        answerIsOpen = false;
        // An attempt without an answer may still be accepted. The same ISR with a new partition epoch ends that.
        List<Integer> isr = answerWasLost ? image.isr() : wantedIsr(handsOver, nowMs);
        if (!answerWasLost && isr.equals(image.isr())) {
            return Optional.empty();
        }
        answerIsOpen = true;
        nextProposalMs = nowMs + ANSWER_TIMEOUT_MS;
        proposed.addAll(isr);
        assert invariants(highWatermark) : this;
        Map<Integer, Long> members = new LinkedHashMap<>();
        isr.forEach(id -> members.put(id, id == image.leader() ? 0 : followers.get(id).brokerEpoch));
        return Optional.of(new IsrProposal(image.leaderEpoch(), image.partitionEpoch(), members));
    }

    /**
     * Before this time, nothing has to be proposed and no wait for a follower ends. That holds until the image changes, a follower
     * disconnects, one outside the ISR fetches, or this leader wants to hand over.
     */
    long settledUntilMs(long nowMs) {
        long untilMs = answerIsOpen || answerWasLost ? nowMs : Long.MAX_VALUE;
        for (Map.Entry<Integer, Follower> follower : followers.entrySet()) {
            boolean isInIsr = image.isr().contains(follower.getKey());
            untilMs = Math.min(untilMs, follower.getValue().settledUntilMs(isInIsr, nowMs, lagTimeMaxMs));
        }
        return untilMs;
    }

    private List<Integer> wantedIsr(boolean handsOver, long nowMs) {
        List<Integer> inSync = new ArrayList<>(image.replicas());
        inSync.removeIf(id -> id != image.leader() && !isInSync(id, nowMs));
        List<Integer> others = new ArrayList<>(inSync);
        // The controller may refuse those that are not in the ISR yet.
        others.removeIf(id -> !image.isr().contains(id) || (handsOver && id == image.leader()));
        boolean hasEnoughFast = others.stream().filter(id -> !isAvoided(id)).count() >= minInsyncReplicas;
        if (hasEnoughFast) {
            inSync.removeIf(id -> id != image.leader() && isAvoided(id));
        }
        others.removeIf(id -> id == image.leader() || !inSync.contains(id));
        // A slow leader goes on appending. It has acknowledged only what it has stored, also with acks=1.
        boolean isSlow = hasEnoughFast && isAvoided(image.leader());
        long needed = isSlow ? log.storedOffset() : log.endOffset();
        boolean canHandOver = (handsOver || isSlow)
                && others.size() >= minInsyncReplicas
                && others.stream().allMatch(id -> followers.get(id).position >= needed);
        return canHandOver ? others : inSync;
    }

    /**
     * The offsets that should rise, by replica: the position of each follower that is behind or not in the ISR, and for the leader its high
     * watermark. A new replica is left out, because a rate limit may make it wait.
     */
    Map<Integer, Long> awaitedOffsets() {
        Map<Integer, Long> awaited = new LinkedHashMap<>();
        followers.forEach((id, follower) -> {
            boolean shouldJoin = !image.isr().contains(id) && !isAvoided(id);
            if ((follower.position < log.endOffset() || shouldJoin)
                    && !image.adding().contains(id)) {
                awaited.put(id, follower.position);
            }
        });
        if (highWatermark.offset() < log.endOffset() && image.isr().size() >= minInsyncReplicas) {
            awaited.put(image.leader(), highWatermark.offset());
        }
        return awaited;
    }

    private boolean isInSync(int replica, long nowMs) {
        Follower follower = followers.get(replica);
        if (!follower.keepsUp(nowMs, lagTimeMaxMs, image.isr().contains(replica) ? graceMs : 0)) {
            return false;
        }
        // A follower deletes only up to the high watermark, which may not rise until it has joined.
        boolean hasDeleted = follower.startOffset >= Math.min(deletedBefore, highWatermark.offset());
        return image.isr().contains(replica)
                || (follower.position >= highWatermark.offset() && follower.position >= epochStart && hasDeleted);
    }

    /** The controller has refused a proposal. If it accepts one, the next image says so. */
    public void refused(IsrProposal proposal, long nowMs) {
        if (answerIsOpen && proposal.partitionEpoch() == image.partitionEpoch()) {
            answerIsOpen = false;
            nextProposalMs = nowMs + Follower.PATIENCE_MS;
            if (!answerWasLost) {
                proposed.clear();
                advanceHighWatermark(nowMs);
            }
        }
    }

    /**
     * Three orders that one might expect do not hold. The high watermark may be below the log's start and the epoch's start, because a new leader
     * knows only what it was told as a follower. It may be above a member of the ISR, which has not fetched in this epoch yet or whose older
     * request arrives late. And it may be above the stored offset, because the previous leader committed records before this replica was
     * in the ISR, or with another flush policy.
     */
    private boolean invariants(HighWatermark before) {
        long start = log.startOffset(); // first: other threads raise both
        long end = log.endOffset();
        boolean mayAdvance = image.isr().size() >= minInsyncReplicas;
        return start <= end
                && epochStart <= end
                && before.offset() <= highWatermark.offset()
                && highWatermark.offset() <= end
                && (highWatermark.equals(before) || (mayAdvance && highWatermark.leaderEpoch() == image.leaderEpoch()))
                && image.isr().contains(image.leader())
                && image.replicas().containsAll(image.isr())
                && image.replicas().containsAll(proposed)
                && followers.size() == image.replicas().size() - 1
                && followers.values().stream().allMatch(follower -> follower.position <= end);
    }

    @Override
    public String toString() {
        return "leader of " + image + " with offsets " + log.startOffset() + " to " + log.endOffset() + ", epoch start "
                + epochStart + ", " + highWatermark + ", proposed " + proposed;
    }
}
