package io.minikafka.broker.topic;

import io.minikafka.broker.health.OncePerMinute;
import io.minikafka.broker.log.LogManager;
import io.minikafka.broker.log.LogSpec;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.loss.Loss;
import io.minikafka.broker.metadata.BrokerConfigs;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.stats.TopicTraffic;
import io.minikafka.broker.topic.config.InternalConfigs;
import io.minikafka.broker.topic.config.SharedRetention;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.broker.topic.config.TopicDefaults;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, changes and deletes this broker's replicas of a topic with their logs, as the topic's image says.
 *
 * <p>Threads: the metadata thread, and before it the thread that starts the broker.
 */
final class TopicReplicas {
    private static final Logger LOG = LoggerFactory.getLogger(TopicReplicas.class);

    private final LogManager logs;
    private final TopicDefaults defaults;
    private final InternalConfigs internal;
    private final Partition.Shared shared;
    private final ReplicaRoles roles;
    private final Set<String> incomplete = new HashSet<>();
    private final OncePerMinute missingLogs = new OncePerMinute();
    private volatile Optional<SharedRetention> retention = Optional.empty(); // any thread may read it
    private Map<String, TopicImage> firstTopics = Map.of(); // empty unless this start has founded or joined the cluster
    private boolean isFounder;
    private BrokerConfigs dynamic = BrokerConfigs.EMPTY;
    private Map<String, String> currentDefaults;
    private List<Map<String, String>> otherDefaults = List.of();
    private Map<String, String> lastConfigs = Map.of();
    private TopicConfig lastConfig; // parsed from them, for the next topic; null after new defaults

    TopicReplicas(
            LogManager logs,
            TopicDefaults defaults,
            InternalConfigs internal,
            Partition.Shared shared,
            ReplicaRoles roles) {
        this.logs = logs;
        this.defaults = defaults;
        this.internal = internal;
        this.shared = shared;
        this.roles = roles;
        this.currentDefaults = defaults.atStart();
    }

    /** Takes the defaults of an image. They apply to the topics that are opened or reconfigured from now on. */
    void takeDefaults(MetadataImage image) {
        dynamic = image.brokerConfigs();
        updateDefaults();
    }

    private void updateDefaults() {
        currentDefaults = defaults.with(dynamic);
        if (retention.isPresent()) {
            otherDefaults = retention.get().otherDefaults(currentDefaults, dynamic);
        }
        lastConfig = null;
    }

    /** See {@link TopicRegistry#retain}. */
    void retain(SharedRetention next, Collection<ServedTopic> served) {
        if (!retention.equals(Optional.of(next))) {
            retention = Optional.of(next);
            updateDefaults();
            served.forEach(topic -> configure(topic, topic.image));
        }
    }

    Optional<SharedRetention> retention() {
        return retention;
    }

    /** Applies the current defaults. The role of a leader depends on {@code min.insync.replicas}. */
    @SuppressWarnings("ReferenceEquality") // the same instance is meant
    ServedTopic reconfigure(ServedTopic served, TopicImage topic) {
        configure(served, topic);
        return roles == ReplicaRoles.ALONE ? served : assignAgain(served);
    }

    private void configure(ServedTopic served, TopicImage topic) {
        TopicConfig config = config(topic);
        served.maxBatchBytes = maxBatchBytes(config);
        for (Partition partition : served.partitions()) {
            partition.reconfigure(config);
        }
    }

    /** See {@link TopicRegistry#open}. */
    Map<String, ServedTopic> open(MetadataImage image) {
        takeDefaults(image);
        Map<TopicPartition, LogSpec> specs = new LinkedHashMap<>();
        for (TopicImage topic : image.topics().values()) {
            LogSpec spec = spec(topic);
            for (TopicPartition partition : topic.partitions()) {
                if (isReplica(topic, partition)) {
                    specs.put(partition, spec);
                }
            }
        }
        logs.deleteMovedLogs(specs.keySet());
        Map<TopicPartition, PartitionLog> opened = logs.openLogs(specs);
        return image.topics().values().stream()
                .collect(Collectors.toMap(TopicImage::name, topic -> served(topic, opened)));
    }

    /**
     * Prepares {@link #create} and {@link #change} for all new replicas together: one by one, each would need fsyncs of its own.
     */
    void prepare(Stream<TopicImage> changed, Map<String, ServedTopic> served) {
        Map<TopicPartition, String> added = new HashMap<>();
        changed.forEach(topic -> {
            ServedTopic now = served.get(topic.name());
            topic.partitions().stream()
                    .filter(id -> (now == null || !now.has(id.partition())) && isReplica(topic, id))
                    .forEach(id -> added.put(id, topic.topicId()));
        });
        logs.prepare(added);
    }

    /** Returns empty if a log cannot be created. In a cluster, only that partition is offline then. */
    @SuppressWarnings("ReferenceEquality") // the same instance is meant
    Optional<ServedTopic> create(TopicImage topic) {
        if (roles != ReplicaRoles.ALONE) {
            TopicTraffic traffic = new TopicTraffic();
            ServedTopic created = withRoles(topic, traffic, moved(topic, new Partition[0], traffic));
            TopicLog.created(topic);
            return Optional.of(created);
        }
        try {
            LogSpec spec = spec(topic);
            Map<TopicPartition, PartitionLog> opened = new HashMap<>();
            for (TopicPartition partition : topic.partitions()) {
                opened.put(partition, logs.createLog(partition, spec));
            }
            ServedTopic created = served(topic, opened);
            TopicLog.created(topic);
            return Optional.of(created);
        } catch (BrokerException e) {
            LOG.error("Topic {} cannot be created: {}", topic.name(), e.getMessage(), e);
            return Optional.empty();
        }
    }

    @SuppressWarnings("ReferenceEquality") // the same instance is meant
    ServedTopic change(TopicImage before, TopicImage topic, ServedTopic served) {
        if (!topic.configs().equals(before.configs())) {
            configure(served, topic);
            TopicLog.reconfigured(before, topic);
        } else if (topic.mirror().isPresent() != before.mirror().isPresent()
                || topic.isBeingRestored() != before.isBeingRestored()) {
            configure(served, topic);
        }
        takeMirror(topic, served.replicas);
        if (roles != ReplicaRoles.ALONE) {
            if (topic.equals(served.image)) {
                return served;
            }
            ServedTopic next = withRoles(topic, served.traffic, moved(topic, served.replicas, served.traffic));
            next.partitions().stream()
                    .filter(replica -> served.has(replica.id().partition()))
                    .forEach(replica -> reportLossyElection(replica, served.image, topic));
            return next;
        }
        takeEpochs(topic, served.replicas);
        return topic.partitionCount() > served.replicas.length ? grown(topic, served) : served;
    }

    /** Each replica reports it, because any of them may lead when somebody asks. */
    private void reportLossyElection(Partition replica, TopicImage before, TopicImage topic) {
        int number = replica.id().partition();
        PartitionImage now = topic.replicas().get(number);
        if (now.lossyEpoch() <= before.replicas().get(number).lossyEpoch()) {
            return;
        }
        boolean knowsEnd = roles.leads(replica) || now.replicas().size() == 1;
        if (isFirstElection(before, number) && (isFounder || !knowsEnd)) {
            return;
        }
        logs.losses()
                .report(
                        replica.id(),
                        Loss.Kind.ELECTION,
                        knowsEnd ? replica.log().logEndOffset() : Loss.UNKNOWN);
    }

    void beganWith(MetadataImage first, boolean isFounder) {
        firstTopics = first.topics();
        this.isFounder = isFounder;
    }

    /**
     * The directory of a founder counts as incomplete after a restore or a power cut, so its first election counts as lossy, and the
     * coordinators check their state. But no other replica ever had more records. A broker that has just joined cannot tell this election
     * from one that has lost records, so it leaves the report to the older replicas, unless it is elected itself.
     */
    private boolean isFirstElection(TopicImage before, int number) {
        TopicImage first = firstTopics.get(before.name());
        if (first == null || !first.topicId().equals(before.topicId()) || number >= first.partitionCount()) {
            return false;
        }
        PartitionImage waiting = first.replicas().get(number);
        return waiting.leader() == PartitionImage.NO_LEADER
                && waiting.leaderEpoch() == before.replicas().get(number).leaderEpoch();
    }

    /** Gives the replicas the roles that they could not get before. */
    ServedTopic assignAgain(ServedTopic served) {
        return withRoles(served.image, served.traffic, served.replicas);
    }

    /** The topics of which a log could not be created since the last call. */
    Set<String> takeIncomplete() {
        Set<String> topics = Set.copyOf(incomplete);
        incomplete.clear();
        return topics;
    }

    /** Tries again to create the logs that are missing. */
    ServedTopic complete(ServedTopic served) {
        return withRoles(served.image, served.traffic, moved(served.image, served.replicas, served.traffic));
    }

    /** @param deleted null if the topic was not served */
    void delete(TopicImage topic, ServedTopic deleted) {
        if (deleted != null) {
            deleted.partitions().forEach(roles::remove);
        }
        logs.deleteAll(topic.partitions());
        if (deleted != null) {
            deleted.partitions().forEach(Partition::wakeWaiters);
            TopicLog.deleted(topic);
        }
    }

    private boolean isReplica(TopicImage topic, TopicPartition partition) {
        return roles.isReplica(topic.replicas().get(partition.partition()));
    }

    private LogSpec spec(TopicImage topic) {
        boolean replicated = topic.replicas().stream()
                .anyMatch(partition -> partition.replicas().size() > 1);
        return new LogSpec(topic.topicId(), config(topic).log(), replicated);
    }

    private TopicConfig config(TopicImage topic) {
        Map<String, String> configs = internal.of(topic);
        if (topic.mirror().isPresent() || topic.isBeingRestored()) { // it follows the source's start instead
            configs = new HashMap<>(configs);
            configs.putAll(Map.of("retention.ms", "-1", "retention.bytes", "-1"));
        }
        if (topic.isInternal()) {
            return parse(configs, true);
        }
        if (lastConfig == null || !configs.equals(lastConfigs)) {
            lastConfig = parse(configs, false);
            lastConfigs = configs;
        }
        return lastConfig;
    }

    private TopicConfig parse(Map<String, String> configs, boolean isInternal) {
        TopicConfig own = TopicConfig.ofStored(configs, currentDefaults, isInternal);
        if (retention.isEmpty()) {
            return own;
        }
        List<TopicConfig> elsewhere = otherDefaults.stream()
                .map(other -> TopicConfig.ofStored(configs, other, isInternal))
                .toList();
        return retention.get().extend(own, elsewhere);
    }

    /** @param opened at least the logs of the partitions that this broker has */
    private ServedTopic served(TopicImage topic, Map<TopicPartition, PartitionLog> opened) {
        TopicConfig config = config(topic);
        TopicTraffic traffic = new TopicTraffic();
        Partition[] replicas = new Partition[topic.partitionCount()];
        for (TopicPartition id : topic.partitions()) {
            if (isReplica(topic, id)) {
                replicas[id.partition()] = new Partition(id, topic.topicId(), opened.get(id), config, traffic, shared);
            }
        }
        return withRoles(topic, traffic, replicas);
    }

    @SuppressWarnings("ReferenceEquality") // the same instance is meant
    private ServedTopic withRoles(TopicImage topic, TopicTraffic traffic, Partition[] replicas) {
        takeMirror(topic, replicas);
        if (roles == ReplicaRoles.ALONE) {
            takeEpochs(topic, replicas);
            return new ServedTopic(topic, traffic, replicas, replicas, maxBatchBytes(config(topic)));
        }
        Partition[] led = Arrays.stream(replicas)
                .map(replica -> replica != null && roles.assign(replica, topic) ? replica : null)
                .toArray(Partition[]::new);
        return new ServedTopic(topic, traffic, replicas, led, maxBatchBytes(config(topic)));
    }

    private static int maxBatchBytes(TopicConfig config) {
        return Math.min(config.maxMessageBytes(), config.log().segmentBytes());
    }

    private static void takeMirror(TopicImage topic, Partition[] replicas) {
        for (Partition replica : replicas) {
            if (replica != null) {
                replica.importAs(topic);
            }
        }
    }

    /** The metadata of a single broker has leader epochs after a power cut, and after it has left a cluster. */
    private static void takeEpochs(TopicImage topic, Partition[] replicas) {
        for (int i = 0; i < Math.min(replicas.length, topic.partitionCount()); i++) {
            int epoch = topic.replicas().get(i).leaderEpoch();
            if (epoch > replicas[i].leaderEpoch()) {
                replicas[i].lead(epoch);
            }
        }
    }

    /** Opens the logs of the replicas that this broker gets, and deletes those that it gives up. */
    private Partition[] moved(TopicImage topic, Partition[] before, TopicTraffic traffic) {
        Partition[] replicas = Arrays.copyOf(before, topic.partitionCount());
        LogSpec spec = spec(topic);
        for (TopicPartition id : topic.partitions()) {
            Partition replica = replicas[id.partition()];
            if (replica == null && isReplica(topic, id)) {
                replicas[id.partition()] = newReplica(topic, id, spec, traffic);
            } else if (replica != null && !isReplica(topic, id)) {
                roles.remove(replica);
                logs.deleteQuietly(id);
                replicas[id.partition()] = null;
                LOG.info("{} has moved to other brokers", id);
            }
        }
        return replicas;
    }

    /** Returns null if the log cannot be opened. {@link #complete} tries it again. */
    private Partition newReplica(TopicImage topic, TopicPartition id, LogSpec spec, TopicTraffic traffic) {
        try {
            return newPartition(topic, id, spec, traffic);
        } catch (BrokerException e) {
            incomplete.add(topic.name());
            logs.troubled().add(id);
            missingLogs.say(unsaid -> LOG.error(
                    "{} is offline on this broker until its log can be created: {}{}",
                    id,
                    e.getMessage(),
                    OncePerMinute.more(unsaid, "failed attempts")));
            return null;
        }
    }

    private Partition newPartition(TopicImage topic, TopicPartition id, LogSpec spec, TopicTraffic traffic) {
        return new Partition(id, topic.topicId(), logs.createLog(id, spec), config(topic), traffic, shared);
    }

    /** Returns the old and the new partitions, or only the old ones if a new one cannot be created. */
    private ServedTopic grown(TopicImage topic, ServedTopic served) {
        int before = served.replicas.length;
        List<TopicPartition> added = topic.partitions().subList(before, topic.partitionCount());
        Partition[] all = Arrays.copyOf(served.replicas, topic.partitionCount());
        try {
            LogSpec spec = spec(topic);
            added.forEach(id -> all[id.partition()] = newPartition(topic, id, spec, served.traffic));
            TopicLog.grew(topic, before);
            return withRoles(topic, served.traffic, all);
        } catch (BrokerException e) {
            LOG.error("Topic {} keeps {} partitions: {}", topic.name(), before, e.getMessage(), e);
            added.forEach(logs::deleteQuietly);
            return served;
        }
    }
}
