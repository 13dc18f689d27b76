package io.minikafka.broker.cluster;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.LocalMetadata;
import io.minikafka.broker.metadata.MetadataFormat;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.common.api.DescribeCluster;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the cluster of a broker, or founds it. What the data folder says comes first.
 *
 * <p>Threads: the one that starts the broker. {@link #self} and {@link #clusterId} are for any thread.
 */
final class ClusterSearch {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterSearch.class);
    private static final long PAUSE_MS = 200;

    private final ClusterContext context;
    private final DataFolder folder;
    private final MetadataVoter voter;
    private final Peers peers;
    private final WaitReason waiting;
    private final Path topicsFile;
    private final MetadataImage single;
    private boolean isNew; // the thread's that starts the broker

    ClusterSearch(ClusterContext context, DataFolder folder, MetadataVoter voter, Peers peers, WaitReason waiting)
            throws IOException {
        this.context = context;
        this.folder = folder;
        this.voter = voter;
        this.peers = peers;
        this.waiting = waiting;
        this.topicsFile = folder.path().resolve("topics.json");
        this.single = LocalMetadata.read(folder.files(), topicsFile);
    }

    DescribeCluster.Self self() {
        return new DescribeCluster.Self(
                context.brokerId(),
                folder.folderId(),
                context.config().name(),
                single.topics().values().stream()
                        .anyMatch(topic -> !topic.isInternal() || topic.name().equals(TopicNames.SCHEMAS)),
                true,
                context.config().tag());
    }

    /** Empty while the broker belongs to no cluster. */
    String clusterId() {
        return folder.isInCluster() ? folder.clusterId() : "";
    }

    /**
     * Returns the id of the cluster. The metadata log is open afterwards if this broker has one.
     *
     * @param address at which the other brokers reach this one
     * @throws BrokerException if only an administrator can help
     */
    String find(InetSocketAddress address, Runnable beforeFounding) throws IOException, InterruptedException {
        if (folder.isInCluster()) {
            requireSameName();
            voter.recover();
            return folder.clusterId();
        }
        requireRoleForTopics();
        isNew = true;
        ClusterBootstrap.Step step = next();
        for (; !step.reason().isEmpty(); step = next()) {
            if (step.kind() == ClusterBootstrap.Kind.FOLLOW
                    && context.config().role().mayVote()) {
                voter.prepare();
            }
            waiting.set(step.reason());
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }
        if (step.kind() == ClusterBootstrap.Kind.JOIN) {
            return step.clusterId();
        }
        if (!context.config().role().mayVote()) {
            throw new BrokerException(
                    ErrorCode.KAFKA_INVALID_REQUEST,
                    "process.roles is broker, and this node would found the cluster; allowed in the list of the cluster:"
                            + " nodes with the role controller");
        }
        beforeFounding.run();
        found(address);
        return folder.clusterId();
    }

    /** Whether this broker belonged to no cluster when it started. Then its cluster may be new, too. */
    boolean isNew() {
        return isNew;
    }

    /** The folder belongs to the cluster from now on. */
    void joined(String clusterId) throws IOException {
        if (!folder.isInCluster()) {
            folder.join(clusterId, context.config().name());
        }
        folder.files().delete(LocalMetadata.sourceConfigsFile(topicsFile)); // a copy would outlive the mirror
        for (Path file : List.of(topicsFile, LocalMetadata.securityFile(topicsFile))) {
            if (folder.files().exists(file)) {
                folder.files().rename(file, file.resolveSibling(file.getFileName() + ".single"));
                folder.files().syncFolder(folder.path());
            }
        }
    }

    private void found(InetSocketAddress address) throws IOException {
        BrokerImage founder = new BrokerImage(
                context.brokerId(),
                folder.folderId(),
                0,
                address.getHostString(),
                address.getPort(),
                "",
                MetadataFormat.NEWEST,
                BrokerImage.State.FENCED,
                false,
                List.of(),
                context.config().role());
        LOG.info("Broker {} founds cluster {}", context.brokerId(), folder.clusterId());
        voter.found(address, FirstImage.of(single, founder, folder.format()));
        joined(folder.clusterId());
    }

    /** The founder has all partitions at first. */
    private void requireRoleForTopics() {
        if (!context.config().role().hasPartitions() && !single.topics().isEmpty()) {
            throw new BrokerException(
                    ErrorCode.KAFKA_INVALID_REQUEST,
                    "process.roles is controller, and data folder " + folder.path()
                            + " has the topics of a single broker;"
                            + " allowed: the role broker too, or a new data folder");
        }
    }

    private void requireSameName() {
        if (!folder.clusterName().equals(context.config().name())) {
            throw new BrokerException(
                    ErrorCode.INCONSISTENT_CLUSTER_ID,
                    "data folder " + folder.path() + " belongs to the cluster \"" + folder.clusterName() + "\", not \""
                            + context.config().name() + "\" (cluster.brokers)");
        }
    }

    private ClusterBootstrap.Step next() {
        return ClusterBootstrap.next(
                self(), Survey.of(peers, context.config().brokers()).join());
    }
}
