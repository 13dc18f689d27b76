package io.minikafka.broker.feature.bucket.restore;

import io.minikafka.broker.config.BucketConfig;
import io.minikafka.broker.feature.bucket.MeteredStore;
import io.minikafka.broker.feature.bucket.core.BackupLimits;
import io.minikafka.broker.feature.bucket.core.Bucket;
import io.minikafka.broker.feature.bucket.core.Patience;
import io.minikafka.broker.feature.bucket.core.PointHead;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The bucket from which a restore reads, and the threads that download its objects. */
record Source(Bucket bucket, ExecutorService requests, MeteredStore store) implements AutoCloseable {
    static Source open(BucketConfig settings, Duration maxWait, Terminal terminal) {
        MeteredStore store = new MeteredStore(settings);
        Bucket bucket = new Bucket(settings.url(), store).with(Patience.upTo(maxWait, terminal.err()::println));
        ExecutorService requests = Executors.newFixedThreadPool(
                BackupLimits.PARALLEL_REQUESTS, new DefaultThreadFactory("mini-kafka-bucket-request", true));
        return new Source(bucket, requests, store);
    }

    @Override
    public void close() {
        try {
            store.close();
        } finally {
            requests.shutdownNow();
        }
    }

    static String describe(PointHead point) {
        return "the state of " + Instant.ofEpochMilli(point.timeMs()) + " (restore point " + point.number() + ")";
    }
}
