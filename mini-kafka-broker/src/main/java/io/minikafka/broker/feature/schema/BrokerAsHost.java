package io.minikafka.broker.feature.schema;

import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FolderOrigin;
import io.netty.util.concurrent.EventExecutor;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** What the registry learns from the data directory and the metadata of a running broker. */
record BrokerAsHost(DataFolder folder, MetadataStore metadata, EventExecutor timer) implements SchemaHost {
    private static final long PAUSE_MS = 250;

    /** The brokers of a new cluster all start within this time. */
    private static final long BOOTSTRAP_MS = Duration.ofMinutes(10).toMillis();

    @Override
    public long nowMs() {
        return System.currentTimeMillis();
    }

    @Override
    public void later(Runnable task) {
        timer.schedule(task, PAUSE_MS, TimeUnit.MILLISECONDS);
    }

    @Override
    public OptionalLong unknownUntilMs() {
        FolderOrigin origin = folder.origin();
        return origin.mayLackWrites() || (metadata.isCluster() && isClusterOlder(origin.sinceMs()))
                ? OptionalLong.of(origin.sinceMs())
                : OptionalLong.empty();
    }

    /** A broker that has joined with an empty directory cannot know whether the others were restored from a backup. */
    private boolean isClusterOlder(long sinceMs) {
        return sinceMs > 0
                && metadata.image().topics().values().stream()
                        .anyMatch(topic -> topic.createdMs()
                                < sinceMs - (topic.name().equals(TopicNames.SCHEMAS) ? 0 : BOOTSTRAP_MS));
    }

    @Override
    public boolean hasMirror() {
        return !metadata.image().mirrors().isEmpty();
    }
}
