package io.minikafka.cli.bucket;

import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.api.DescribeBucket;
import java.time.Instant;

/** Describes the backup for people. Times are exact and in UTC, so that {@code broker restore --at} accepts them. */
public final class BucketText {
    private BucketText() {}

    /** Gives the time and the result of the last verification. */
    public static String verification(DescribeBucket.Result bucket, Instant now) {
        if (bucket.verifiedMs < 0) {
            return "not yet verified by the broker";
        }
        return "verified at " + Instant.ofEpochMilli(bucket.verifiedMs) + " ("
                + Amount.time(Math.max(0, now.toEpochMilli() - bucket.verifiedMs)) + " ago): "
                + (bucket.damagedObjects == 0
                        ? "no damage"
                        : bucket.damagedObjects + (bucket.damagedObjects == 1 ? " object was" : " objects were")
                                + " missing or damaged");
    }

    /** Says which times a restore can reach. */
    public static String times(DescribeBucket.Result bucket, Instant now) {
        String saved = bucket.savedUpToMs < 0
                ? "not known to be up to date"
                : "saved up to " + Instant.ofEpochMilli(bucket.savedUpToMs) + " ("
                        + Amount.time(Math.max(0, now.toEpochMilli() - bucket.savedUpToMs)) + " ago)";
        return bucket.restorableFromMs < 0
                ? saved
                : saved + ", restorable from " + Instant.ofEpochMilli(bucket.restorableFromMs);
    }
}
