package io.minikafka.broker.feature.bucket.core;

import io.minikafka.common.error.BrokerException;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finds the state with which a driver continues, and has the brokers follow it.
 *
 * <p>Threads: that of the driver.
 */
final class Opener {
    private final Bucket bucket;
    private final Brokers brokers;
    private final Follower follower;
    private final ChainRepair repair;
    private final Consumer<String> notices;
    private PointId withoutPredecessor = PointId.NONE;
    private boolean mayBeginAnew;
    private boolean wasRefused; // whether a broker has found damage in the last attempt to follow
    private String cause = ""; // names the object at which the chain is broken

    Opener(Bucket bucket, Brokers brokers, Follower follower, ChainRepair repair, Consumer<String> notices) {
        this.bucket = bucket;
        this.brokers = brokers;
        this.follower = follower;
        this.repair = repair;
        this.notices = notices;
    }

    /** Sets whether an operator has allowed the backup to continue without what the bucket has lost. */
    void mayBeginAnew(boolean isAllowed) {
        mayBeginAnew = isAllowed;
    }

    /** The driver has written this restore point, and has then missed the one before it. */
    void lacksPredecessor(PointId point) {
        withoutPredecessor = point;
    }

    boolean wasRefused() {
        return wasRefused;
    }

    Catalog open(Set<Integer> running) {
        cause = "";
        try {
            if (!mayBeginAnew && isBare()) { // the brokers refuse this if they have saved here before
                Round.askAll(brokers, running, Step.of(Step.Kind.FOLLOW, PointId.NONE));
            }
            bucket.prepareForWrites();
            long number = bucket.newestNumber();
            if (number == 0) {
                return mayBeginAnew ? replace(Catalog.EMPTY.head()) : Catalog.EMPTY;
            }
            PointHead newest = newest(number);
            requireOwn(newest, running);
            return load(newest).orElseGet(() -> replace(newest));
        } catch (BrokerException e) {
            throw refusal(e);
        }
    }

    /** Recognizes an empty mount point before anything is written there. It has one restore point if it appeared while the driver ran. */
    private boolean isBare() {
        if (bucket.contains(ObjectKeys.FORMAT)) {
            return false;
        }
        long number = bucket.newestNumber();
        return number == 0 || (number > 1 && bucket.numbers().firstFrom(1).orElse(number) == number);
    }

    /** Returns empty if the chain has to be replaced. */
    private Optional<Catalog> load(PointHead newest) {
        if (newest.id().equals(withoutPredecessor)) {
            withoutPredecessor = PointId.NONE; // an operator may put the objects back
            cause = bucket.name(ObjectKeys.point(newest.number() - 1)) + " is missing or damaged";
            return Optional.empty();
        }
        try {
            Catalog catalog = follower.load(newest);
            if (mayBeginAnew && wasRefused) {
                Round.askAll(brokers, brokers.view(0).running(), Step.of(Step.Kind.FOLLOW, newest.id()));
            }
            return mayBeginAnew && repair.wouldExtend(catalog) ? Optional.empty() : Optional.of(catalog);
        } catch (BrokerException e) {
            cause = Failures.damageOf(e);
            return Optional.empty();
        }
    }

    private Catalog replace(PointHead newest) {
        Optional<PointHead> rebuilt = mayBeginAnew ? repair.withWhatRemains(newest) : repair.withoutLoss(newest, cause);
        if (rebuilt.isEmpty()) {
            return Catalog.emptyAfter(newest.id());
        }
        String result = ", so the list of tiered records was rebuilt from the remaining objects";
        notices.accept(
                mayBeginAnew
                        ? "restore points are lost" + result
                                + ". Records that they had deleted may be back; repeat that deletion"
                        : cause + result);
        return follower.load(rebuilt.get());
    }

    private PointHead newest(long number) {
        try {
            return bucket.outline(number).head();
        } catch (BrokerException e) {
            throw Failures.lasting(Failures.damageOf(e) + ". It is the newest restore point, so the broker cannot tell"
                    + " who owns the bucket. The backup continues if you delete that object");
        }
    }

    private void requireOwn(PointHead newest, Set<Integer> running) {
        boolean isOwn = Round.askAll(brokers, running, Step.of(Step.Kind.TAGS, newest.id())).stream()
                .anyMatch(result -> result.tags().contains(newest.id().tag()));
        if (!isOwn) {
            throw Failures.lasting(bucket.name(ObjectKeys.point(newest.number())) + " of "
                    + Instant.ofEpochMilli(newest.timeMs()) + " was written by "
                    + (newest.isTakeOver() ? "restore --take-over" : "a broker with another data directory")
                    + ", so nothing is uploaded or deleted. Give these brokers another bucket.url, or stop them if"
                    + " they were replaced. Tiered topics cannot take their old records to another bucket."
                    + " To get that backup back instead, stop them, move their data directories away, and restore it");
        }
    }

    /** @param onDamage runs before the exception is thrown if a broker cannot follow */
    void follow(Set<Integer> running, Catalog catalog, Runnable onDamage) {
        PointHead head = catalog.head();
        boolean beginsNewChain = head.number() == 0 ? mayBeginAnew : catalog.isUnreadable() && !head.isFull();
        try {
            Round.askAll(brokers, running, new Step(Step.Kind.FOLLOW, head.id(), beginsNewChain, Set.of(), Set.of()));
        } catch (BrokerException e) {
            if (Failures.isDamage(e)) {
                onDamage.run();
            }
            throw refusal(e);
        }
        wasRefused = false;
        cause = "";
    }

    /** Damage that a broker has found is a fault only the second time, after this one has read the bucket again. */
    private BrokerException refusal(BrokerException failure) {
        if (!Failures.isDamage(failure)) {
            return failure;
        }
        boolean isRepeated = wasRefused;
        wasRefused = true;
        withoutPredecessor = PointId.NONE;
        String message = failure.getMessage() + (cause.isEmpty() ? "" : ". " + cause);
        return isRepeated ? Failures.lasting(message) : Failures.repeat(message);
    }
}
