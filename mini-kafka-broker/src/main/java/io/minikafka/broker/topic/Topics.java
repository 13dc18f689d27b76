package io.minikafka.broker.topic;

import static io.minikafka.broker.metadata.BrokerConfigs.MIN_INSYNC_REPLICAS;

import io.minikafka.broker.metadata.BrokerConfigs;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataCommand.CreateTopic.Unset;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.metadata.TopicMirror;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.metadata.TopicRestore;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.storage.TopicIds;
import io.minikafka.broker.topic.config.NewTopicSettings;
import io.minikafka.broker.topic.config.TieringConfigs;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.common.TopicName;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Futures;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates and deletes topics. Threads: any. */
public final class Topics {
    private static final Logger LOG = LoggerFactory.getLogger(Topics.class);

    /** More partitions in one request could use up the inodes of the disk. */
    static final int MAX_PARTITIONS = 10_000;

    private final MetadataStore metadata;
    private final TopicRegistry registry;
    private final NewTopicSettings settings;
    private final boolean deletesTopics;
    private final Supplier<UUID> ids;
    private final InstantSource clock;

    /** Topics whose logs could not be created, and which could not be removed from the metadata either. */
    private final Set<String> withoutLogs = ConcurrentHashMap.newKeySet();

    public Topics(
            MetadataStore metadata,
            TopicRegistry registry,
            NewTopicSettings settings,
            boolean deletesTopics,
            Supplier<UUID> ids,
            InstantSource clock) {
        this.metadata = metadata;
        this.registry = registry;
        this.settings = settings;
        this.deletesTopics = deletesTopics;
        this.ids = ids;
        this.clock = clock;
    }

    /**
     * A topic to create. -1 partitions or replicas mean the default.
     *
     * @param replicas the brokers of each partition in a cluster; empty if the controller chooses them. They override both counts
     * @param topicId if the client has chosen it, creating the same topic again succeeds
     */
    public record Spec(
            String name,
            int partitions,
            int replicationFactor,
            Map<String, String> configs,
            List<List<Integer>> replicas,
            Optional<String> topicId) {
        public Spec(String name, int partitions, int replicationFactor, Map<String, String> configs) {
            this(name, partitions, replicationFactor, configs, List.of(), Optional.empty());
        }

        public static Spec withDefaults(String name) {
            return new Spec(name, -1, -1, Map.of());
        }
    }

    /** Returns the topic that {@link #create} would make, or fails as it would. */
    public CompletableFuture<TopicImage> check(Access access, Spec spec) {
        return Futures.attempt(() -> {
            requireCreate(access, spec.name());
            return metadata.check(image -> creation(spec, UnaryOperator.identity()))
                    .thenApply(image -> image.existing(spec.name()));
        });
    }

    private static void requireCreate(Access access, String topic) {
        if (access.allowsCluster(AclOperation.CREATE)) {
            access.requireCluster(AclOperation.CREATE); // for the audit log
        } else {
            access.require(AclOperation.CREATE, ResourceType.TOPIC, topic);
        }
    }

    /** Takes a while: only for the metadata thread, because one request may create thousands of topics. */
    private MetadataCommand creation(Spec spec, UnaryOperator<TopicImage> completion) {
        TopicName.check(spec.name());
        String existingId =
                metadata.image().topic(spec.name()).map(TopicImage::topicId).orElse(TopicNames.SCHEMAS_ID);
        TopicNames.checkNotInternal(spec.name(), existingId, "create");
        TopicNames.checkCase(spec.name(), metadata.image(), registry::ignoresCase);
        TopicNames.checkNoDevice(spec.name());
        settings.nameRule().check(spec.name());
        if (spec.partitions() != -1 && (spec.partitions() < 1 || spec.partitions() > MAX_PARTITIONS)) {
            throw BrokerException.ofElement(
                    ErrorCode.INVALID_PARTITIONS,
                    "topic " + spec.name() + " with " + spec.partitions() + " partitions; allowed: 1 to "
                            + MAX_PARTITIONS + ", or -1 for the default of " + settings.partitions());
        }
        if (spec.replicationFactor() != -1
                && (spec.replicationFactor() < 1 || spec.replicationFactor() > Short.MAX_VALUE)) {
            throw BrokerException.ofElement(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "topic " + spec.name() + " with " + spec.replicationFactor() + " replicas; allowed: 1 to "
                            + Short.MAX_VALUE + ", or -1 for the default of " + settings.replicationFactor());
        }
        Map<String, String> defaults = settings.configs().with(metadata.image().brokerConfigs());
        TopicConfig.of(spec.name(), spec.configs(), defaults);
        TieringConfigs.requireNoNewProblem(
                spec.name(), List.of(), settings.configs().tiering().problems(spec.configs(), defaults));
        return new MetadataCommand.CreateTopic(
                completion.apply(image(spec, spec.partitions() == -1 ? settings.partitions() : spec.partitions())),
                unset(spec));
    }

    private Unset unset(Spec spec) {
        return spec.replicas().isEmpty()
                ? new Unset(
                        spec.partitions() == -1 && settings.unset().partitions(),
                        spec.replicationFactor() == -1 && settings.unset().replicationFactor())
                : Unset.NONE;
    }

    private TopicImage image(Spec spec, int partitions) {
        int replicas = spec.replicationFactor() == -1 ? settings.replicationFactor() : spec.replicationFactor();
        String topicId = spec.topicId().orElseGet(() -> TopicIds.text(ids.get()));
        TopicImage topic = new TopicImage(spec.name(), topicId, partitions, replicas, configs(spec), clock.millis());
        return spec.replicas().isEmpty() || !metadata.isCluster()
                ? topic
                : topic.withReplicas(spec.replicas().stream()
                                .map(PartitionImage::chosen)
                                .toList())
                        .withReplicationFactor(spec.replicas().get(0).size());
    }

    /** Adds the broker's minimum of replicas in sync, because all brokers of a cluster have to agree on it. They do on a dynamic one. */
    private Map<String, String> configs(Spec spec) {
        String minimum = settings.configs().atStart().get(MIN_INSYNC_REPLICAS);
        boolean isDynamic =
                metadata.image().brokerConfigs().of(BrokerConfigs.ALL).containsKey(MIN_INSYNC_REPLICAS);
        if (!metadata.isCluster() || isDynamic || minimum.equals("-1") || TopicNames.isInternal(spec.name())) {
            return spec.configs();
        }
        Map<String, String> configs = new HashMap<>(spec.configs());
        configs.putIfAbsent(MIN_INSYNC_REPLICAS, minimum);
        return configs;
    }

    /** Creates a topic. Clients can use it when the future completes. Fails with a {@link BrokerException}. */
    public CompletableFuture<TopicImage> create(Access access, Spec spec) {
        return Futures.attempt(() -> {
            requireCreate(access, spec.name());
            return create(spec, UnaryOperator.identity());
        });
    }

    /** Creates the topic into which a mirror copies, as {@link #create} does. */
    public CompletableFuture<TopicImage> createMirrored(Spec spec, TopicMirror mirror, int initialPartitions) {
        return create(spec, topic -> topic.withMirror(Optional.of(mirror)).withInitialPartitions(initialPartitions));
    }

    /** Creates the topic that a restore fills, as {@link #create} does. */
    public CompletableFuture<TopicImage> createRestored(Spec spec, TopicRestore from, TopicImage saved) {
        return create(
                spec,
                topic -> topic.withRestore(from)
                        .withInitialPartitions(saved.initialPartitions())
                        .withDeadLetterSources(saved.deadLetterSources()));
    }

    private CompletableFuture<TopicImage> create(Spec spec, UnaryOperator<TopicImage> completion) {
        if (withoutLogs.contains(spec.name())) {
            return removeUnserved(spec.name()).thenCompose(image -> create(spec, completion));
        }
        return metadata.decide(image -> creation(spec, completion))
                .thenCompose(image -> checkServed(image.existing(spec.name())))
                .thenApply(this::warnOfMissingReplicas);
    }

    private TopicImage warnOfMissingReplicas(TopicImage topic) {
        if (topic.replicationFactor() > 1 && !metadata.isCluster()) {
            LOG.warn(
                    "Topic {} should have {} replicas. This broker is the only one, so it has 1",
                    topic.name(),
                    topic.replicationFactor());
        }
        return topic;
    }

    /**
     * Creates an internal topic, unless it exists. Clients can read it when the future completes, also if another request is
     * creating it. In a cluster, -1 replicas follow the number of brokers up to three, or the default of other topics if that is more.
     */
    public CompletableFuture<Void> createInternal(Spec spec) {
        if (registry.partitionCount(spec.name()) > 0) {
            return CompletableFuture.completedFuture(null);
        }
        if (metadata.image().topic(spec.name()).isPresent()) {
            return metadata.whenApplied(spec.name());
        }
        int replicas = spec.replicationFactor() == -1 ? settings.internalReplicationFactor() : spec.replicationFactor();
        TopicImage topic = image(spec, spec.partitions()).withReplicationFactor(metadata.isCluster() ? replicas : 1);
        return unlessItExists(metadata.submit(new MetadataCommand.CreateTopic(topic))
                        .thenCompose(image -> checkServed(topic)))
                .thenCompose(exists -> metadata.whenApplied(spec.name()));
    }

    /** Creates a topic with defaults on its first use. */
    public CompletableFuture<Void> autoCreate(Access access, String name) {
        try {
            requireCreate(access, name);
            metadata.requireRoom(); // one request may name thousands of topics
        } catch (BrokerException e) {
            return CompletableFuture.failedFuture(e);
        }
        return unlessItExists(create(Spec.withDefaults(name), UnaryOperator.identity()));
    }

    /** Succeeds too if another request has created the topic meanwhile. */
    private static CompletableFuture<Void> unlessItExists(CompletableFuture<TopicImage> creation) {
        return creation.handle((created, failure) -> {
            if (failure != null && BrokerException.of(failure).code() != ErrorCode.TOPIC_ALREADY_EXISTS) {
                throw BrokerException.of(failure);
            }
            return null;
        });
    }

    /** Deletes a topic with its records, unless it has another id. Fails with a {@link BrokerException}. */
    public CompletableFuture<Void> delete(Access access, String name, Optional<String> topicId) {
        return Futures.attempt(() -> {
            String known = idForDeletion(access, name);
            if (!known.isEmpty() && !topicId.orElse(known).equals(known)) {
                throw BrokerException.ofElement(
                        ErrorCode.INCONSISTENT_TOPIC_ID, "topic " + name + " was deleted and created again");
            }
            return metadata.submit(new MetadataCommand.DeleteTopic(name, topicId.orElse(known)))
                    .thenApply(image -> null);
        });
    }

    /** Fails as {@link #delete} would at this broker, and changes nothing. */
    public CompletableFuture<Void> validateDeletion(Access access, String name) {
        return Futures.attempt(() -> {
            idForDeletion(access, name);
            if (metadata.image().topic(name).isEmpty()) {
                throw BrokerException.ofElement(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "there is no topic " + name);
            }
            return CompletableFuture.completedFuture(null);
        });
    }

    /** Throws if the client may not delete the topic. The id is empty if this broker does not know the topic. */
    private String idForDeletion(Access access, String name) {
        if (!deletesTopics) {
            throw BrokerException.ofElement(
                    ErrorCode.TOPIC_DELETION_DISABLED,
                    "topic " + name + " cannot be deleted, because the broker has delete.topic.enable=false");
        }
        access.require(AclOperation.DELETE, ResourceType.TOPIC, name);
        String topicId = metadata.image().topic(name).map(TopicImage::topicId).orElse("");
        TopicNames.checkNotInternal(name, topicId, "delete");
        return topicId;
    }

    /**
     * Removes the topic from the metadata if its logs could not be created, for example on a full disk. In a cluster, the other
     * replicas serve it, and may have records already.
     */
    private CompletableFuture<TopicImage> checkServed(TopicImage topic) {
        if (metadata.isCluster() || registry.partitionCount(topic.name()) > 0) {
            return CompletableFuture.completedFuture(topic);
        }
        withoutLogs.add(topic.name());
        return removeUnserved(topic.name()).handle((image, failure) -> {
            throw BrokerException.ofElement(
                    ErrorCode.KAFKA_STORAGE_ERROR,
                    "the logs of topic " + topic.name() + " could not be created; the broker's log says why");
        });
    }

    private CompletableFuture<MetadataImage> removeUnserved(String topic) {
        return metadata.submit(new MetadataCommand.DeleteTopic(topic)).whenComplete((image, failure) -> {
            if (failure == null || BrokerException.of(failure).code() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
                withoutLogs.remove(topic);
            }
        });
    }
}
