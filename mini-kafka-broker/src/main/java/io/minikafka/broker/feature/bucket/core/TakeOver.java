package io.minikafka.broker.feature.bucket.core;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Makes a new data directory the owner of a bucket. The restore point that it writes fences the earlier brokers. */
public final class TakeOver {
    private static final int ATTEMPTS = 20;

    private TakeOver() {}

    /** Returns the restore point that the directory has to restore. The caller reads its chain only afterwards. */
    public static PointHead run(
            Bucket bucket, PointChoice choice, OwnerFile owner, InstantSource clock, RandomGenerator random) {
        bucket.prepareForWrites();
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            long number = bucket.newestNumber();
            PointHead chosen = choice.in(bucket, number);
            PointId previous = previous(bucket, number);
            PointId id = new PointId(number + 1, random.nextLong());
            owner.claim(id.tag(), id.tag());
            PointHead head =
                    new PointHead(id, previous.tag(), clock.millis(), chosen.full(), chosen.number(), false, Map.of());
            if (bucket.put(new RestorePoint(head, Optional.empty(), List.of(), List.of(), List.of()))
                    && bucket.newestNumber() == id.number()) {
                return chosen;
            }
        }
        throw Failures.lasting("another broker keeps writing to " + bucket.url() + "; stop it first");
    }

    private static PointId previous(Bucket bucket, long number) {
        return bucket.point(number).head().id();
    }
}
