package io.minikafka.broker.feature.bucket;

import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.config.BucketConfig;
import io.minikafka.broker.feature.bucket.core.Bucket;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.core.PointId;
import io.minikafka.broker.feature.bucket.core.TakeOver;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.error.BrokerException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the bucket of a broker whose data directory is new, or new to this bucket. This is the only time at which a start waits for the store. */
final class FirstStart {
    private static final Logger LOG = LoggerFactory.getLogger(FirstStart.class);
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private FirstStart() {}

    /** Throws a {@link BrokerException} if the bucket cannot be used, or if it has the backup of a broker that should be restored. */
    static void requireUnusedBucket(BrokerConfig config) {
        BucketConfig settings = config.bucket().orElseThrow();
        try (MeteredStore store = new MeteredStore(settings)) {
            Bucket bucket = new Bucket(settings.url(), store);
            if (isUsed(bucket)) {
                PointId newest = TakeOver.idOf(bucket, bucket.newestNumber());
                throw Failures.lasting(
                        config.dataDir() + " is empty, but " + settings.url() + " has a backup. To get its"
                                + " data back, run \"" + restoreCommand(config) + "\" with the variables and the other"
                                + " options of this broker, or"
                                + " start it with bucket.restore=" + newest + " if no other brokers use that bucket. To"
                                + " begin without data, choose another bucket.url");
            }
        }
    }

    /**
     * Throws if the directory has data of its own, although {@code bucket.restore} asks for the backup of other brokers. A broker of a
     * cluster may not know the newest restore point of that cluster yet, so it is refused only if the setting names that point.
     */
    static void requireNoSkippedRestore(BrokerConfig config, FileSystem files) {
        BucketConfig settings = config.bucket().orElseThrow();
        BucketFile owner = new BucketFile(files, config.dataDir(), settings.location());
        if (owner.hasChain()
                || config.cluster()
                        .filter(cluster -> !cluster.role().hasPartitions())
                        .isPresent()) {
            return;
        }
        String named = settings.restore().orElseThrow().newestId();
        boolean isSkipped = newestPoint(
                        settings, config.cluster().isEmpty() && owner.tags().isEmpty())
                .filter(newest -> !owner.tags().contains(newest.tag()))
                .filter(newest -> config.cluster().isEmpty() || named.equals(newest.toString()))
                .isPresent();
        if (isSkipped) {
            throw Failures.lasting(
                    "bucket.restore is " + named + ", but " + config.dataDir() + " has other data than "
                            + settings.url()
                            + ", and a restore needs an empty directory. Move it away, in a cluster on all brokers,"
                            + " to get the backup. To keep its data instead, remove bucket.restore and choose another bucket.url");
        }
    }

    /** @param needsAnswer false for a directory that may have been restored: it must start while the store is down */
    private static Optional<PointId> newestPoint(BucketConfig settings, boolean needsAnswer) {
        try (MeteredStore store = new MeteredStore(settings)) {
            Bucket bucket = new Bucket(settings.url(), store);
            return (needsAnswer ? isUsed(bucket) : bucket.hasPoints())
                    ? Optional.of(TakeOver.idOf(bucket, bucket.newestNumber()))
                    : Optional.empty();
        } catch (BrokerException e) {
            if (needsAnswer) {
                throw e;
            }
            LOG.warn(
                    "Starting with the data of this directory, although bucket.restore cannot be checked: {}",
                    e.getMessage());
            return Optional.empty();
        }
    }

    /** Its paths are absolute, because the operator's working directory is not that of a service. */
    private static String restoreCommand(BrokerConfig config) {
        String directory = config.dataDir().toAbsolutePath().toString();
        return Stream.concat(config.invocation().fileArguments().stream(), Stream.of("--data-dir", directory))
                .map(word -> word.contains(" ") ? "'" + word + "'" : word)
                .collect(Collectors.joining(" ", "mini-kafka broker restore --take-over ", ""));
    }

    /** The store may be starting together with the broker. */
    private static boolean isUsed(Bucket bucket) {
        long deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
        for (boolean isFirst = true; ; isFirst = false) {
            try {
                if (bucket.hasPoints()) {
                    return true;
                }
                bucket.prepareForWrites();
                return false;
            } catch (BrokerException e) {
                if (Failures.isLasting(e) || System.nanoTime() - deadlineNanos > 0) {
                    throw e;
                }
                if (isFirst) {
                    LOG.warn("Waiting up to {} s for the bucket: {}", PATIENCE.toSeconds(), e.getMessage());
                }
                Failures.await(new CompletableFuture<>().completeOnTimeout(0, PAUSE.toMillis(), TimeUnit.MILLISECONDS));
            }
        }
    }
}
