package io.minikafka.broker.metadata;

import io.minikafka.broker.security.Access;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Holds the metadata: that of a single broker, or that of a cluster. All changes are commands, which are applied one after the
 * other.
 *
 * <p>Threads: one thread, the metadata thread, calls the listeners. The methods may be called from any thread.
 */
public interface MetadataStore {
    /** Everything, for the broker itself. */
    MetadataImage image();

    /**
     * The topic of this name.
     *
     * @throws BrokerException {@link ErrorCode#TOPIC_AUTHORIZATION_FAILED}, whether it exists or not; {@link
     *     ErrorCode#UNKNOWN_TOPIC_OR_PARTITION}
     */
    default TopicImage topic(Access access, AclOperation operation, String name) {
        access.require(operation, ResourceType.TOPIC, name);
        return image().existing(name);
    }

    /** Whether there is no such topic; false also if the client may not know it. */
    default boolean isMissing(Access access, String name) {
        return image().topic(name).isEmpty() && access.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, name);
    }

    /** The topics that a client may see, in the order of their names. */
    default List<TopicImage> topics(Access access) {
        return image().topics().values().stream()
                .filter(topic -> access.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, topic.name()))
                .toList();
    }

    /** Whether {@link #topics} omits a topic for this client. */
    default boolean hidesTopicsFrom(Access access) {
        return image().topics().keySet().stream()
                .anyMatch(name -> !access.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, name));
    }

    /** The number of all partitions, for the decision where to describe them. It is not for clients. */
    default int totalPartitions() {
        return image().partitionCount();
    }

    /** The brokers of the cluster by id, which every client may know. Nodes that are only controllers are left out. */
    default Map<Integer, BrokerImage> brokers() {
        Map<Integer, BrokerImage> nodes = image().brokers();
        return nodes.values().stream().allMatch(broker -> broker.role().hasPartitions())
                ? nodes
                : nodes.values().stream()
                        .filter(broker -> broker.role().hasPartitions())
                        .collect(Collectors.toMap(BrokerImage::id, broker -> broker, (a, b) -> a, TreeMap::new));
    }

    /** The nodes of the cluster that may become its controller. The client needs DESCRIBE on the cluster. */
    default List<BrokerImage> controllers(Access access) {
        access.requireCluster(AclOperation.DESCRIBE);
        return image().brokers().values().stream()
                .filter(node -> node.role().mayVote())
                .toList();
    }

    /** The ids of the brokers that run, as far as this one knows. */
    default Set<Integer> running() {
        return brokers().values().stream()
                .filter(broker -> broker.state() != BrokerImage.State.FENCED)
                .map(BrokerImage::id)
                .collect(Collectors.toSet());
    }

    /** Whether a running broker of a cluster has said that it cannot serve its replica. This can be two heartbeats old. */
    default boolean hasReportedOffline(int broker, TopicPartition partition) {
        return false;
    }

    /** Whether the schema registry has its topic. Every client may know that: it tells nothing about any subject. */
    default boolean hasSchemas() {
        TopicImage topic = image().topics().get(TopicNames.SCHEMAS);
        return topic != null && topic.topicId().equals(TopicNames.SCHEMAS_ID);
    }

    /** Whether there has ever been a streams group. Every client may know that. */
    default boolean mayHaveStreamsGroups() {
        return image().mayHaveStreamsGroups();
    }

    /** Whether this is the metadata of a cluster. */
    default boolean isCluster() {
        return !image().brokers().isEmpty();
    }

    /** The broker id of the cluster's controller, as far as this broker knows. Empty while there is none. */
    default OptionalInt controller() {
        return OptionalInt.empty();
    }

    /**
     * {@code listener} gets the old and the new image, which may differ in many topics. It gets them after the listeners that
     * were added before it, and before the futures of the commands complete.
     */
    void onChange(BiConsumer<MetadataImage, MetadataImage> listener);

    /**
     * Completes when the listeners know a topic that has been created, maybe by another broker. {@link #image} shows it earlier.
     * If this broker has lost its cluster, the future completes after some seconds without that.
     */
    default CompletableFuture<Void> whenApplied(String topic) {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Says quickly whether there may be one more partition.
     *
     * @throws BrokerException INVALID_PARTITIONS if not
     */
    void requireRoom();

    /**
     * Completes when the cluster has stored that it uses a {@link MetadataFormat}, and so admits no older broker. Call it before
     * storing anything of this format outside the metadata. The future is complete at once if that has happened before, and on a
     * single broker, which is protected by the format of its data folder.
     *
     * @throws BrokerException {@link ErrorCode#UNSUPPORTED_VERSION} while the cluster has an older broker
     */
    default CompletableFuture<Void> useFormat(int format) {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Applies a command after all that were submitted before.
     *
     * @return the image with this change; or a {@link BrokerException}: that of the command, or
     *     {@link ErrorCode#KAFKA_STORAGE_ERROR} if the change could not be written. Nothing has changed then.
     */
    default CompletableFuture<MetadataImage> submit(MetadataCommand command) {
        return decide(image -> command);
    }

    /** Submits at most {@link #mostTogether} changes of groups, of which each succeeds or fails by itself. */
    default List<CompletableFuture<MetadataImage>> submitTogether(List<MetadataCommand.AlterGroupConfigs> commands) {
        return commands.stream().map(this::submit).toList();
    }

    /** More would fill the queue of the thread that decides them. */
    default int mostTogether() {
        return 100;
    }

    /**
     * Applies a command that depends on the current image. The image does not change between the decision and the command. If
     * {@code decision} throws, the future fails and nothing has changed.
     */
    CompletableFuture<MetadataImage> decide(Function<MetadataImage, MetadataCommand> decision);

    /** Returns the image that {@link #decide} would return. Changes nothing. */
    CompletableFuture<MetadataImage> check(Function<MetadataImage, MetadataCommand> decision);
}
