package io.minikafka.broker.feature.bucket.core;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Makes a new data directory the owner of a bucket. The restore point that it writes fences the earlier brokers. */
public final class TakeOver {
    private static final int ATTEMPTS = 20;

    private TakeOver() {}

    /** Throws what {@link #run} would throw because of the store or a sweep, and fences nobody. */
    public static void check(Bucket bucket, PointHead chosen, long newestNumber) {
        bucket.prepareForWrites();
        requireNotSwept(bucket, chosen, newestNumber);
    }

    /** Keeps a slow restore from fencing the brokers of one that has finished meanwhile. A full restore point follows each take-over. */
    public static void requireNoneAfter(Bucket bucket, long seenNumber) {
        long number = bucket.newestNumber();
        while (number > seenNumber) {
            Optional<PointHead> head = bucket.findIntactHead(number);
            if (head.filter(PointHead::isTakeOver).isPresent()) {
                throw Failures.lasting(
                        "another restore has taken " + bucket.url() + " over meanwhile, with restore point " + number
                                + ". Repeat this command only if you want to fence its brokers");
            }
            number = head.map(PointHead::full).orElse(number) - 1;
        }
    }

    /** The id of a restore point. Its tag is 0 if it is missing or damaged. */
    public static PointId idOf(Bucket bucket, long number) {
        return bucket.findIntactHead(number).map(PointHead::id).orElse(new PointId(number, PointId.NONE.tag()));
    }

    /**
     * Returns the restore point that the directory has to restore. No sweep has begun to delete it.
     *
     * @param guard gets the restore point that the take-over is about to follow. If it throws, no broker is fenced.
     */
    public static PointHead run(
            Bucket bucket,
            PointChoice choice,
            OwnerFile owner,
            InstantSource clock,
            RandomGenerator random,
            Consumer<PointId> guard) {
        bucket.prepareForWrites();
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            long number = bucket.newestNumber();
            PointHead chosen = choice.in(bucket, number);
            requireNotSwept(bucket, chosen, number);
            PointId previous = idOf(bucket, number);
            guard.accept(previous);
            PointId id = new PointId(number + 1, random.nextLong());
            owner.claim(id.tag(), id.tag());
            owner.storeTieredSince(id.number());
            PointHead head =
                    new PointHead(id, previous.tag(), clock.millis(), chosen.full(), chosen.number(), false, Map.of());
            if (bucket.put(new RestorePoint(head, Optional.empty(), List.of(), List.of(), List.of()))
                    && bucket.newestNumber() == id.number()) {
                requireNotSwept(bucket, chosen, id.number());
                return chosen;
            }
        }
        throw Failures.lasting("another broker keeps writing to " + bucket.url() + "; stop it first");
    }

    /** Fencing does not stop a sweep that has begun. A notice beyond the newest restore point is left over from a deleted chain. */
    private static void requireNotSwept(Bucket bucket, PointHead chosen, long newest) {
        if (bucket.announcedSweeps().stream().anyMatch(firstKept -> chosen.full() < firstKept && firstKept <= newest)) {
            throw Failures.lasting("the restore point of " + Instant.ofEpochMilli(chosen.timeMs())
                    + " has left the history, and is being deleted. Choose a later time with --at");
        }
    }
}
