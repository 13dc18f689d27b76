package io.minikafka.broker.feature.bucket.restore;

import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.config.BucketConfig;
import io.minikafka.broker.feature.bucket.BucketFile;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.core.PointId;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The take-over that {@code bucket.restore} asks for. It is a compare-and-set: it follows only the restore point that the setting names.
 * Because it writes a newer one, a setting that stays, or is copied to other brokers, never takes the bucket over again.
 *
 * <p>Threads: the one that starts the broker.
 */
public final class StartRestore {
    private static final Logger LOG = LoggerFactory.getLogger(StartRestore.class);

    private StartRestore() {}

    /** Whether the directory has an unfinished restore of everything, or else no topics of a single broker. */
    public static boolean isDue(BrokerConfig config) {
        return unfinished(config)
                .map(RestoreMarker.EVERYTHING::equals)
                .orElseGet(() -> !FileSystem.local().exists(config.dataDir().resolve(DirectoryRestore.TOPICS_FILE)));
    }

    /** For a broker that has found a cluster. The partial logs of a restore must not become its replicas. */
    public static void requireNotBegun(BrokerConfig config) {
        if (unfinished(config).isPresent()) {
            throw Failures.lasting(
                    config.dataDir() + " has an unfinished restore, but the other brokers have a cluster."
                            + " To join it, start this broker with an empty directory");
        }
    }

    /** Fills {@code folder}, or throws a {@code BrokerException} that says why not. */
    public static void run(BrokerConfig config, DataFolder folder) {
        if (config.cluster().filter(cluster -> !cluster.role().hasPartitions()).isPresent()) {
            throw Failures.lasting(
                    "bucket.restore is set, and this node would found the cluster, but its process.roles is"
                            + " controller; allowed for a restore: the role broker too");
        }
        BucketConfig bucket = config.bucket().orElseThrow();
        RestoreOptions options = RestoreOptions.parse(Stream.concat(
                        Stream.of(RestoreOptions.Flag.TAKE_OVER.toString()),
                        bucket.restore().orElseThrow().options().stream())
                .toList());
        PrintStream log = new LogLines();
        Terminal terminal = new Terminal(log, log, Optional.empty());
        try (Source source = Source.open(bucket, options.maxWait(), terminal)) {
            new DirectoryRestore(options, config, source, terminal)
                    .runIn(folder, newest -> requireNamed(config, newest));
        } catch (IOException e) {
            throw Failures.lasting(
                    "bucket.restore has failed: " + (e instanceof FileSystemException ? e : e.getMessage()));
        }
        LOG.info("Restart all clients, because they remember offsets and ids from after the restore point");
    }

    /** An interrupted restore may have written the newest restore point itself. */
    private static void requireNamed(BrokerConfig config, PointId newest) {
        BucketConfig bucket = config.bucket().orElseThrow();
        String named = bucket.restore().orElseThrow().newestId();
        if (!named.equals(newest.toString())
                && !new BucketFile(FileSystem.local(), config.dataDir()).tags().contains(newest.tag())) {
            throw Failures.lasting("bucket.restore is " + named + ", but the newest restore point of " + bucket.url()
                    + " is another one. The value has been used, or is for another bucket, or brokers still save to this one."
                    + " If no other brokers use it, set bucket.restore=" + newest + " to restore it");
        }
    }

    private static Optional<String> unfinished(BrokerConfig config) {
        try {
            return new RestoreMarker(config.dataDir()).unfinished();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Without a terminal, a restore prints only whole lines. */
    private static final class LogLines extends PrintStream {
        LogLines() {
            super(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        }

        @Override
        public void println(String line) {
            LOG.info("{}", line);
        }
    }
}
