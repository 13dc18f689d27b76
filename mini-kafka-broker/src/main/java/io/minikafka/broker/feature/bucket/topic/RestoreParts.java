package io.minikafka.broker.feature.bucket.topic;

import io.minikafka.broker.feature.FeatureContext;
import io.minikafka.broker.feature.bucket.Backup;
import io.minikafka.broker.feature.bucket.core.Bucket;
import io.minikafka.broker.feature.bucket.core.Chain;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.core.PointHead;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.metadata.TopicRestore;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executor;

/** What all topic restores of a broker share. Threads: any. */
final class RestoreParts {
    final FeatureContext broker;
    final Backup backup;
    final Executor downloads;
    /** Held while a whole catalog is in memory, so that there is only one beside that of the backup. */
    private final Object catalogLock = new Object();

    private volatile boolean isStopped; // set by the thread that stops the broker

    RestoreParts(FeatureContext broker, Backup backup, Executor downloads) {
        this.broker = broker;
        this.backup = backup;
        this.downloads = downloads;
    }

    Waiting newWaiting() {
        return new Waiting(() -> isStopped);
    }

    SavedTopic load(Bucket bucket, TopicRestore from) {
        synchronized (catalogLock) {
            PointHead point = bucket.findHead(from.point())
                    .filter(head -> head.timeMs() == from.timeMs())
                    .orElseThrow(() -> Failures.lasting(bucket.url() + " no longer has the restore point of "
                            + Instant.ofEpochMilli(from.timeMs()) + "; check bucket.url"));
            return SavedTopic.in(Chain.load(bucket, point, downloads), from.savedName());
        }
    }

    /** Empty if the topic was deleted, or if this broker does not know it yet. */
    Optional<TopicImage> topic(String name, String topicId) {
        return broker.metadata().image().topic(name, topicId);
    }

    void stop() {
        isStopped = true;
    }
}
