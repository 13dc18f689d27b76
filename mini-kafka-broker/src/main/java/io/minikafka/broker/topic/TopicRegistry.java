package io.minikafka.broker.topic;

import io.minikafka.broker.log.LogManager;
import io.minikafka.broker.log.loss.ReportedLosses;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.storage.TopicIds;
import io.minikafka.broker.topic.config.InternalConfigs;
import io.minikafka.broker.topic.config.SharedRetention;
import io.minikafka.broker.topic.config.TopicDefaults;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.util.concurrent.EventExecutor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * The partitions that this broker serves, by topic and number.
 *
 * <p>Threads: only {@code owner}, the metadata thread, calls {@link #apply}. Any thread may look up partitions.
 */
public final class TopicRegistry {
    private final EventExecutor owner;
    private final LogManager logs;
    private final ReplicaRoles roles;
    private final TopicReplicas replicas;
    private final LeadershipChanges leadership = new LeadershipChanges();
    private volatile Map<String, ServedTopic> topics = Map.of(); // written by the owner only
    private volatile Map<UUID, ServedTopic> topicsById = Map.of(); // published before topics, by the same thread
    private volatile boolean isDeletionPaused; // written by the owner, after the logs have the configs of that image
    private volatile long version; // written by the owner only

    /** @param roles decides in a cluster which partitions this broker has and leads */
    public TopicRegistry(
            LogManager logs,
            TopicDefaults defaults,
            InternalConfigs internal,
            EventExecutor owner,
            ReplicaRoles roles,
            Tier tier) {
        this.owner = owner;
        this.logs = logs;
        this.roles = roles;
        this.replicas =
                new TopicReplicas(logs, defaults, internal, new Partition.Shared(owner, tier, logs.troubled()), roles);
    }

    /** This broker has just founded or joined its cluster, and {@code first} is its first image. To be called before {@link #open}. */
    public void beganWith(MetadataImage first, boolean isFounder) {
        replicas.beganWith(first, isFounder);
    }

    /**
     * {@code listener} hears at once what this broker of a cluster leads already, and then each change. To be called on the
     * metadata thread.
     */
    @SuppressWarnings("ReferenceEquality") // the same instance is meant
    public void onLeadership(LeadershipListener listener) {
        assert owner.inEventLoop();
        leadership.add(listener);
        if (roles != ReplicaRoles.ALONE) {
            topics.values().stream()
                    .flatMap(ServedTopic::leaders)
                    .forEach(partition -> listener.elected(partition, partition.leaderEpoch()));
        }
    }

    /**
     * Creates, deletes and reconfigures partitions until they match {@code after}. A topic or partition that cannot be created
     * is logged and not served; existing partitions are still served.
     */
    @SuppressWarnings("ReferenceEquality") // the same instance is meant
    public void apply(MetadataImage before, MetadataImage after) {
        assert owner.inEventLoop();
        roles.apply(after);
        boolean hasNewDefaults =
                !after.brokerConfigs().byBroker().equals(before.brokerConfigs().byBroker());
        if (hasNewDefaults) {
            replicas.takeDefaults(after);
            TopicLog.reconfigured(before.brokerConfigs(), after.brokerConfigs());
        }
        Map<String, ServedTopic> served = topics;
        Map<String, ServedTopic> next = new HashMap<>(served);
        List<TopicImage> deleted = before.topics().values().stream()
                .filter(topic -> !isSame(topic, after))
                .toList();
        if (!deleted.isEmpty()) {
            deleted.forEach(topic -> next.remove(topic.name()));
            publish(next); // nobody finds the partitions any more when their logs are closed
            deleted.forEach(topic -> replicas.delete(topic, served.get(topic.name())));
        }
        replicas.prepare(after.topics().values().stream().filter(topic -> hasOtherReplicas(topic, before)), next);
        for (TopicImage topic : after.topics().values()) {
            if (!isSame(topic, before)) {
                replicas.create(topic).ifPresent(created -> next.put(topic.name(), created));
            } else {
                next.computeIfPresent(topic.name(), (name, now) -> replicas.change(before.existing(name), topic, now));
                if (hasNewDefaults) {
                    next.computeIfPresent(topic.name(), (name, now) -> replicas.reconfigure(now, topic));
                }
            }
        }
        publish(next);
        takePause(after);
        if (roles != ReplicaRoles.ALONE) {
            leadership.tell(served, next);
        }
    }

    /** Compares no records: the first {@code equals} of a record would make the start of the broker 40 ms longer. */
    private static boolean hasOtherReplicas(TopicImage topic, MetadataImage other) {
        return !other.topic(topic.name()).map(TopicImage::replicas).equals(Optional.of(topic.replicas()));
    }

    /** In a cluster: lets the logs keep what the other brokers would keep. On the metadata thread, or before {@link #open}. */
    public void retain(SharedRetention retention) {
        replicas.retain(retention, topics.values());
    }

    /** Empty for a single broker. */
    public Optional<SharedRetention> sharedRetention() {
        return replicas.retention();
    }

    /** In a cluster: tries again to create the logs of replicas that have none, for example because the disk was full. */
    public void createMissingLogs() {
        assert owner.inEventLoop();
        for (String topic : replicas.takeIncomplete()) {
            replace(topic, replicas::complete);
        }
    }

    private void replace(String topic, UnaryOperator<ServedTopic> change) {
        Map<String, ServedTopic> served = topics;
        Map<String, ServedTopic> next = new HashMap<>(served);
        next.computeIfPresent(topic, (name, now) -> change.apply(now));
        publish(next);
        leadership.tell(served, next);
    }

    private static boolean isSame(TopicImage topic, MetadataImage other) {
        return other.topic(topic.name(), topic.topicId()).isPresent();
    }

    /**
     * Opens the logs of all existing topics. Called before the first {@link #apply}. A partition whose log cannot be opened is
     * out of service.
     */
    public void open(MetadataImage image) {
        roles.onDelayed(topic -> owner.execute(() -> replace(topic, replicas::assignAgain)));
        roles.apply(image);
        takePause(image);
        publish(replicas.open(image));
    }

    private void takePause(MetadataImage image) {
        boolean wasPaused = isDeletionPaused;
        isDeletionPaused = image.brokerConfigs().pausesDeletion();
        if (isDeletionPaused && !wasPaused) {
            TopicLog.deletionPaused();
        }
    }

    /** Whether retention and compaction have to wait. Internal topics lose nothing by compaction, so theirs goes on. */
    public boolean isDeletionPaused(Partition replica) {
        return isDeletionPaused && !TopicNames.isInternal(replica.id().topic());
    }

    private void publish(Map<String, ServedTopic> served) {
        long before = version;
        Map<UUID, ServedTopic> byId = new HashMap<>();
        for (ServedTopic topic : served.values()) {
            byId.put(topic.id, topic);
        }
        version = before + 1;
        topicsById = byId;
        topics = new HashMap<>(served); // Map.copyOf probes linearly, which is slow for thousands of similar names
        version = before + 2;
    }

    /** A sequence lock for the served partitions and their leaders: it rises with each change, and is odd during one. */
    public long version() {
        return version;
    }

    /**
     * The replicas that this broker of a cluster should have but cannot serve: their disk has failed, or is full. On any thread.
     */
    public List<TopicPartition> offlineReplicas() {
        return logs.troubled().stream().filter(this::isOffline).toList();
    }

    private boolean isOffline(TopicPartition id) {
        ServedTopic topic = topics.get(id.topic());
        if (topic == null || id.partition() >= topic.replicas.length) {
            return false;
        }
        Partition replica = topic.replicas[id.partition()];
        return replica == null ? roles.isReplica(topic.image.replicas().get(id.partition())) : replica.isOffline();
    }

    /** Those of the {@link #partitions} that may be damaged or offline. On any thread. */
    public List<Partition> troubled() {
        return logs.troubled().stream().flatMap(id -> replica(id).stream()).toList();
    }

    /**
     * The partition, for who may do this with its topic.
     *
     * @throws BrokerException {@link ErrorCode#TOPIC_AUTHORIZATION_FAILED}, whether the topic exists or not; {@link
     *     ErrorCode#UNKNOWN_TOPIC_OR_PARTITION} if this broker does not serve it
     */
    public Partition partition(Access access, AclOperation operation, TopicPartition id) {
        return partition(access, operation, id.topic(), id.partition());
    }

    /** The same as {@link #partition(Access, AclOperation, TopicPartition)}. */
    public Partition partition(Access access, AclOperation operation, String topic, int partition) {
        access.require(operation, ResourceType.TOPIC, topic);
        ServedTopic served = topics.get(topic);
        if (served == null) {
            throw BrokerException.ofElement(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "topic " + shown(topic) + " does not exist");
        }
        return partition(served, partition);
    }

    private Partition partition(ServedTopic topic, int partition) {
        if (partition < 0 || partition >= topic.led.length) {
            throw BrokerException.ofElement(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    "topic " + topic.image.name() + " has no partition " + partition + "; allowed: 0 to "
                            + (topic.led.length - 1));
        }
        Partition led = topic.led[partition];
        if (led == null) {
            Partition replica = topic.replicas[partition];
            if (replica != null && roles.leads(replica)) {
                return replica; // clients need not wait until all others have their new roles
            }
            TopicPartition id = new TopicPartition(topic.image.name(), partition);
            throw roles.refusal(id, topic.image.replicas().get(partition));
        }
        return led;
    }

    /**
     * The partition of the topic with this id.
     *
     * @throws BrokerException {@link ErrorCode#UNKNOWN_TOPIC_ID}; {@link ErrorCode#TOPIC_AUTHORIZATION_FAILED}; {@link
     *     ErrorCode#UNKNOWN_TOPIC_OR_PARTITION} where the topic has no such partition
     */
    public Partition partition(Access access, AclOperation operation, UUID topicId, int partition) {
        ServedTopic served = topicsById.get(topicId);
        if (served == null) {
            throw BrokerException.ofElement(
                    ErrorCode.UNKNOWN_TOPIC_ID, "no topic has the id " + TopicIds.text(topicId));
        }
        if (!access.allows(operation, ResourceType.TOPIC, served.image.name())) {
            throw access.refusal(operation, ResourceType.TOPIC, TopicIds.text(topicId)); // the name is a secret, too
        }
        return partition(served, partition);
    }

    /** The topics that are served now and that the client may see, each with all partitions that this broker has. */
    public Map<String, List<Partition>> topics(Access access) {
        Map<String, List<Partition>> visible = new TreeMap<>();
        topics.forEach((name, topic) -> {
            if (access.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, name)) {
                visible.put(name, topic.partitions());
            }
        });
        return visible;
    }

    /** All partitions that this broker has now. In a cluster, it does not lead all of them. */
    public List<Partition> partitions() {
        return topics.values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    /** Whether this broker is the leader of one of its {@link #partitions}. */
    public boolean leads(Partition replica) {
        return roles.leads(replica);
    }

    ReportedLosses losses() {
        return logs.losses();
    }

    /** See {@link LogManager#unknownFolders}. */
    List<TopicPartition> unknownFolders() {
        return logs.unknownFolders();
    }

    /** See {@link LogManager#ignoresCase}. */
    boolean ignoresCase() {
        return logs.ignoresCase();
    }

    /** Whether this broker has a replica of the partition that {@link Partition#isOutOfService}. */
    public boolean isOutOfService(TopicPartition id) {
        return replica(id).filter(Partition::isOutOfService).isPresent();
    }

    /** A partition that this broker has, whether it leads it or not. */
    public Optional<Partition> replica(TopicPartition id) {
        ServedTopic topic = topics.get(id.topic());
        return topic == null || id.partition() < 0 || id.partition() >= topic.replicas.length
                ? Optional.empty()
                : Optional.ofNullable(topic.replicas[id.partition()]);
    }

    /**
     * The partition, if its topic has the given id. An empty {@code topicId} accepts any.
     *
     * @throws BrokerException as {@link #partition(Access, AclOperation, TopicPartition)}; {@link
     *     ErrorCode#INCONSISTENT_TOPIC_ID} if the topic of this name has another id
     */
    public Partition partition(Access access, AclOperation operation, TopicPartition id, Optional<String> topicId) {
        Partition partition = partition(access, operation, id);
        if (!topicId.orElse(partition.topicId()).equals(partition.topicId())) {
            throw BrokerException.ofElement(
                    ErrorCode.INCONSISTENT_TOPIC_ID,
                    "topic " + id.topic() + " has the id " + partition.topicId() + ", not " + shown(topicId.get())
                            + ": it was deleted and created again");
        }
        return partition;
    }

    /**
     * The partition for a consumer that reads from followers, too.
     *
     * @throws BrokerException as {@link #partition(Access, AclOperation, TopicPartition, Optional)}
     */
    public Partition readable(Access access, TopicPartition id, Optional<String> topicId) {
        access.require(AclOperation.READ, ResourceType.TOPIC, id.topic());
        return replica(id)
                .filter(replica -> topicId.orElse(replica.topicId()).equals(replica.topicId()) && !replica.isOffline())
                .orElseGet(() -> partition(access, AclOperation.READ, id, topicId));
    }

    /** Where a consumer in {@code rack} should read the partition, if another broker is nearer to it than this leader. */
    public OptionalInt replicaIn(String rack, Partition partition) {
        ServedTopic topic = topics.get(partition.id().topic());
        return topic == null || !topic.leads(partition)
                ? OptionalInt.empty()
                : roles.replicaIn(
                        rack, topic.image.replicas().get(partition.id().partition()));
    }

    /** The id of the topic; empty if this broker does not serve it. */
    public Optional<String> topicId(String topic) {
        return Optional.ofNullable(topics.get(topic)).map(served -> served.image.topicId());
    }

    /** The size of a batch that suits the topic's limits, also if this broker has none of its replicas. */
    public Optional<Integer> maxBatchBytes(Access access, String topic) {
        return Optional.ofNullable(topics.get(topic))
                .filter(_ -> access.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, topic))
                .map(served -> served.maxBatchBytes);
    }

    /** The same as 16 bytes. */
    public Optional<UUID> topicUuid(String topic) {
        return Optional.ofNullable(topics.get(topic)).map(served -> served.id);
    }

    /** The name of the topic that has the id, where it exists and is served. */
    public Optional<String> topicName(UUID topicId) {
        return Optional.ofNullable(topicsById.get(topicId)).map(served -> served.image.name());
    }

    /** The partition, if it exists, this broker leads it, and the client may do this with its topic. */
    public Optional<Partition> find(Access access, AclOperation operation, String topic, int partition) {
        ServedTopic served = topics.get(topic);
        return served == null
                        || partition < 0
                        || partition >= served.led.length
                        || !access.allows(operation, ResourceType.TOPIC, topic)
                ? Optional.empty()
                : Optional.ofNullable(served.led[partition]);
    }

    /**
     * The number of partitions; 0 if the topic does not exist.
     *
     * @throws BrokerException {@link ErrorCode#TOPIC_AUTHORIZATION_FAILED}, whether it exists or not
     */
    public int partitionCount(Access access, AclOperation operation, String topic) {
        access.require(operation, ResourceType.TOPIC, topic);
        return partitionCount(topic);
    }

    /** The same, for the broker itself. */
    public int partitionCount(String topic) {
        ServedTopic served = topics.get(topic);
        return served == null ? 0 : served.led.length;
    }

    private static String shown(String topic) {
        return topic.length() <= 249 ? topic : topic.substring(0, 249) + "…";
    }
}
