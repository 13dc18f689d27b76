package io.minikafka.broker.feature.bucket.restore;

import io.minikafka.broker.feature.bucket.core.Bucket;
import io.minikafka.broker.feature.bucket.core.PointHead;
import java.time.Instant;
import java.util.concurrent.Executor;

/** The bucket from which a restore reads, and the threads that download its objects. */
record Source(Bucket bucket, Executor requests) {

    static String describe(PointHead point) {
        return "the state of " + Instant.ofEpochMilli(point.timeMs()) + " (restore point " + point.number() + ")";
    }
}
