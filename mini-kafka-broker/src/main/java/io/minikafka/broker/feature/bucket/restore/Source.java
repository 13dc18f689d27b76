package io.minikafka.broker.feature.bucket.restore;

import io.minikafka.broker.config.BucketConfig;
import io.minikafka.broker.feature.bucket.MeteredStore;
import io.minikafka.broker.feature.bucket.core.BackupLimits;
import io.minikafka.broker.feature.bucket.core.Bucket;
import io.minikafka.broker.feature.bucket.core.Patience;
import io.minikafka.broker.feature.bucket.core.PointHead;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The bucket from which a restore reads, and the threads that download its objects. */
record Source(Bucket bucket, Executor requests) {

    /** What a restore does with the bucket. */
    interface Job {
        void run(Source source) throws IOException;
    }

    /** Opens the store for as long as {@code job} runs. */
    static void use(BucketConfig settings, Duration maxWait, Terminal terminal, Job job) throws IOException {
        ExecutorService requests = Executors.newFixedThreadPool(
                BackupLimits.PARALLEL_REQUESTS, new DefaultThreadFactory("mini-kafka-bucket-request", true));
        try (MeteredStore store = new MeteredStore(settings)) {
            Patience patience = Patience.upTo(maxWait, terminal.err()::println);
            job.run(new Source(new Bucket(settings.url(), store).with(patience), requests));
        } finally {
            requests.shutdownNow();
        }
    }

    static String describe(PointHead point) {
        return "the state of " + Instant.ofEpochMilli(point.timeMs()) + " (restore point " + point.number() + ")";
    }
}
