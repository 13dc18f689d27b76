package io.minikafka.broker.feature.bucket.core;

import io.minikafka.broker.feature.bucket.core.Step.Kind;
import io.minikafka.common.error.BrokerException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Runs the rounds, on the running broker with the lowest id, and writes their restore points.
 *
 * <p>The conditional PUT of the next number is the only lock. A driver continues only a restore point whose tag a running broker has
 * stored, so neither another cluster nor an old copy of a data directory can write to the bucket.
 *
 * <p>Threads: one at a time. A round blocks until it is done.
 */
public final class Driver {
    private final Bucket bucket;
    private final Brokers brokers;
    private final Follower follower;
    private final BackupLimits limits;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final LostSegments lost;
    private final Opener opener;
    private Catalog catalog; // null until the newest restore point is known to be this cluster's
    private boolean lacksObjects;
    private boolean mustList; // a listing finds one loss in each partition, so the end of that loss may uncover another
    private boolean
            mustCheckNewest; // losses may mean that the volume is not mounted, and then nothing is uploaded again
    private RestorePoint unconfirmed; // null unless the outcome of its PUT is not known
    private Set<String> unnoted = Set.of();

    // What the next outcome reports. A restore point may reach the bucket although its round fails.
    private final Map<String, Long> cutBack = new TreeMap<>();
    private final List<String> notices = new ArrayList<>();
    private boolean isAfterDamage;

    /**
     * The result of a round.
     *
     * @param timeMs when the round began
     * @param catalog as of the newest restore point, which is older than the round if nothing has changed
     * @param cutBack the partitions of which the rounds since the last outcome have dropped records that their logs no longer have,
     *     each with the time of the round
     * @param isAfterDamage whether one of those rounds has begun a new chain, because objects are missing or damaged
     * @param unreadable describes the remote segments of tiered topics that cannot be read
     * @param notices describes the losses that were found since the last outcome
     */
    public record Outcome(
            long timeMs,
            Catalog catalog,
            boolean hasWritten,
            Map<String, Long> cutBack,
            boolean isAfterDamage,
            Set<String> unreadable,
            List<String> notices) {}

    public Driver(
            Bucket bucket,
            Brokers brokers,
            Follower follower,
            BackupLimits limits,
            InstantSource clock,
            RandomGenerator random) {
        this.bucket = bucket;
        this.brokers = brokers;
        this.follower = follower;
        this.limits = limits;
        this.clock = clock;
        this.random = random;
        this.lost = new LostSegments(bucket, notices::add);
        this.opener =
                new Opener(bucket, brokers, follower, new ChainRepair(bucket, brokers, clock, random), notices::add);
    }

    /** Makes the next round read the bucket first. It is for a broker that stops being the driver. */
    public void resign() {
        catalog = null;
        unconfirmed = null;
    }

    /** Makes the next round fail as repeatable if a partition has no leader, however often that has happened before. */
    public void requireLeaders() {
        unnoted = Set.of();
    }

    /** Sets whether the next rounds may continue without what the bucket has lost. Only an operator can allow that. */
    public void mayBeginAnew(boolean isAllowed) {
        opener.mayBeginAnew(isAllowed);
        if (isAllowed && catalog != null && !catalog.head().unsaved().isEmpty()) {
            resign();
        }
    }

    /** Has the next rounds replace the objects that a sweep has not found. */
    public void repair(Sweeper.Result sweep) {
        lost.update(sweep.losses().segments());
        repairChain(sweep.losses());
    }

    /** The same for those that a verification could not read. */
    public void repairVerified(Losses losses) {
        losses.segments().forEach(lost::addVerified);
        repairChain(losses);
    }

    private void repairChain(Losses losses) {
        if (!lacksObjects) {
            losses.chain().ifPresent(cause -> notices.add(cause + ", so a full restore point replaces its chain"));
        }
        lacksObjects |= losses.chain().isPresent();
        mustCheckNewest |= !losses.isEmpty();
    }

    /** Makes the next round notice a change of the bucket even if it has nothing to write, which otherwise takes no request. */
    public void checkNewest() {
        if (catalog != null && unconfirmed == null && catalog.head().number() > 0) {
            try {
                bucket.requireNewest(catalog.head().id());
            } catch (BrokerException e) {
                if (!Failures.isDamage(e)) {
                    throw e;
                }
                resign();
            }
        }
    }

    /** Lists the bucket to find out whether it {@link #lacksObjects}. */
    public void checkChain() {
        if (unconfirmed != null) {
            write(unconfirmed);
        }
        if (catalog == null) {
            open(brokers.view(0).running());
        }
        listChain();
    }

    private void listChain() {
        if (!catalog.mustBeFull()) {
            Losses losses = Losses.listed(bucket, catalog);
            repairChain(losses);
            lacksObjects |= lost.update(losses.segments());
            mustList = false;
        }
    }

    /** Whether an object of the chain is missing. The round after a complete restore point then replaces it with a full one. */
    public boolean lacksObjects() {
        return lacksObjects;
    }

    /** Throws one of the {@link Failures} if the round has not succeeded. */
    public Outcome round() {
        if (unconfirmed != null) {
            write(unconfirmed);
        }
        if (mustCheckNewest) {
            checkNewest();
            mustCheckNewest = false;
        }
        Set<Integer> running = brokers.view(0).running();
        if (catalog == null) {
            open(running);
        }
        follow(running);
        long timeMs = clock.millis();
        Brokers.View view = brokers.view(0);
        if (!running.containsAll(view.running())) {
            throw Failures.repeat("a broker has joined during the round");
        }
        Round round = new Round(brokers, view, catalog, random.nextLong(), timeMs);
        Optional<RestorePoint> point = prepare(round, timeMs);
        if (point.isPresent()) {
            round.cutBack().forEach(partition -> cutBack.putIfAbsent(partition, timeMs));
            isAfterDamage |= lacksObjects && point.get().head().isFull();
            write(point.get());
            tellFollowers(view.running());
        }
        Set<String> unreadable = new TreeSet<>(round.unreadable());
        unreadable.addAll(lost.faults(round::describe));
        Outcome outcome = new Outcome(
                timeMs,
                catalog,
                point.isPresent(),
                new TreeMap<>(cutBack),
                isAfterDamage,
                unreadable,
                List.copyOf(notices));
        notices.clear();
        cutBack.clear();
        isAfterDamage = false;
        return outcome;
    }

    private Optional<RestorePoint> prepare(Round round, long timeMs) {
        boolean isClaimed = false;
        try {
            Set<String> before = unnoted;
            unnoted = round.noteSnapshot();
            if (!before.containsAll(unnoted)) { // most elections end within a moment
                throw Failures.repeat("partitions have no leader: " + new TreeSet<>(unnoted).first() + " is one");
            }
            Optional<RestorePoint> point =
                    round.upload(isFullDue(timeMs), lost.beginUpload(round.startOffsets()), lost.damagedKeys());
            if (point.isPresent()) {
                round.claim();
                isClaimed = true;
            }
            return point;
        } finally {
            if (!isClaimed) {
                round.cancel();
            }
        }
    }

    private boolean isFullDue(long nowMs) {
        PointHead head = catalog.head();
        return head.isComplete()
                && (lacksObjects
                        || head.number() - head.full() >= limits.pointsPerFull()
                        || nowMs - catalog.firstSinceFullMs().orElse(nowMs) >= limits.historyMs());
    }

    private void open(Set<Integer> running) {
        catalog = opener.open(running);
        lacksObjects |= catalog.isUnreadable();
        mustList |= catalog.isUnreadable();
    }

    private void follow(Set<Integer> running) {
        mustList |= opener.wasRefused();
        opener.follow(running, catalog, this::resign); // this broker has to find the damage too
        mustList |= lost.forgetReplaced(catalog);
        mustList |= lost.forgetReturned(clock.millis());
        if (mustList) {
            listChain();
        }
    }

    /** Lets the other brokers compact without waiting for the next round, which tells them again. */
    @SuppressWarnings("FutureReturnValueIgnored")
    private void tellFollowers(Set<Integer> running) {
        running.forEach(broker ->
                brokers.ask(broker, Step.of(Kind.FOLLOW, catalog.head().id())));
    }

    /** If this throws because of the store, the next round sends the same restore point again. */
    private void write(RestorePoint point) {
        unconfirmed = point;
        PointHead head = point.head();
        if (!bucket.put(point)) {
            cutBack.clear();
            isAfterDamage = false;
            resign();
            throw Failures.repeat("another driver has written restore point " + head.number());
        }
        if (!hasPredecessor(head)) {
            opener.lacksPredecessor(head.id());
            resign();
            throw Failures.repeat("the predecessor of restore point " + head.number() + " was deleted");
        }
        catalog = follower.set(catalog.with(point));
        unconfirmed = null;
        lacksObjects &= !head.isFull();
        lost.written(point, catalog);
        mustList |= lost.forgetReplaced(catalog);
    }

    /** A sweep deletes the oldest restore points first. So a driver that has slept can write a number again, but finds no predecessor. */
    private boolean hasPredecessor(PointHead head) {
        if (head.number() == 1) {
            return bucket.newestNumber() == 1;
        }
        // A late PUT can bring a swept predecessor back. Only one that is older than the history can have been swept.
        boolean mayBeSwept = clock.millis() - catalog.head().timeMs() >= limits.historyMs();
        if (mayBeSwept && bucket.newestNumber() != head.number()) {
            return false;
        }
        PointId predecessor = new PointId(head.number() - 1, head.previousTag());
        return bucket.findIntactHead(predecessor.number())
                .filter(found -> found.id().equals(predecessor))
                .isPresent();
    }
}
