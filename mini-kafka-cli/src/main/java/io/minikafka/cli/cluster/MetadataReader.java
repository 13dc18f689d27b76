package io.minikafka.cli.cluster;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.api.FollowMetadata;
import io.minikafka.common.rpc.JsonObject;
import java.util.Optional;

/** Reads the metadata of a cluster from one of its brokers, and then its changes. */
final class MetadataReader {
    private static final int FIRST_WAIT_MS = 5_000; // the broker may have just joined

    private final Session session;
    private final String clusterId;
    private long version;

    /** @throws CliException if the broker does not belong to a cluster */
    MetadataReader(Session session) {
        this.session = session;
        this.clusterId = ClusterView.require(session).clusterId;
    }

    MetadataTree first() {
        return next(FIRST_WAIT_MS)
                .orElseThrow(() -> CliException.failed(
                        "the broker has no metadata yet",
                        "mini-kafka doctor says whether its cluster has a controller"));
    }

    /** Waits for a change. Returns empty if there was none. */
    Optional<MetadataTree> next(int maxWaitMs) {
        Optional<JsonObject> image = session.call(new FollowMetadata.Request(clusterId, version, maxWaitMs, false))
                .image
                .map(JsonObject.class::cast);
        image.ifPresent(changed -> version = changed.int64("version", 0, Long.MAX_VALUE, 0));
        return image.map(changed -> new MetadataTree(changed, clusterId, ClusterView.require(session).controller));
    }

    static CliException nothingAt(String path) {
        return CliException.notFound("there is nothing at " + path, "mini-kafka meta ls / shows what there is");
    }
}
