package io.minikafka.broker.topic;

import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataCommand.AlterConfigs;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.MirrorCommand;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.config.InternalConfigs;
import io.minikafka.broker.topic.config.TieringConfigs;
import io.minikafka.broker.topic.config.TieringSupport;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.broker.topic.config.TopicDefaults;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.config.Settings;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Futures;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Adds partitions to existing topics and alters their configs. Threads: any. */
public final class TopicChanges {
    private final MetadataStore metadata;
    private final TopicRegistry registry;
    private final TopicDefaults defaults;
    private final InternalConfigs internal;
    private final Tier tier;

    /** Topics whose new partitions could neither be created nor removed from the metadata, and how many partitions have a log. */
    private final Map<String, Integer> withoutLogs = new ConcurrentHashMap<>();

    public TopicChanges(
            MetadataStore metadata,
            TopicRegistry registry,
            TopicDefaults defaults,
            InternalConfigs internal,
            Tier tier) {
        this.metadata = metadata;
        this.registry = registry;
        this.defaults = defaults;
        this.internal = internal;
        this.tier = tier;
    }

    /** How many topics of a request to change at once. A single broker writes all of its metadata for each such window. */
    public int window() {
        return Math.min(metadata.mostTogether(), 500);
    }

    /** Whether a change is applied or only validated. */
    public enum Mode {
        APPLY,
        VALIDATE;

        public static Mode of(boolean validateOnly) {
            return validateOnly ? VALIDATE : APPLY;
        }
    }

    /**
     * Adds partitions until the topic has {@code partitions}. Clients can use them when the future completes. Fails with a
     * {@link BrokerException}: INVALID_PARTITIONS if the topic has as many already, or if there are too many;
     * KAFKA_STORAGE_ERROR if the disk refuses the new logs, and then the topic keeps the partitions that it had.
     *
     * @param replicas the brokers of each new partition in a cluster; empty if the controller chooses them
     */
    public CompletableFuture<Void> createPartitions(
            Access access, String name, int partitions, List<List<Integer>> replicas, Mode mode) {
        return Futures.attempt(() -> {
            access.require(AclOperation.ALTER, ResourceType.TOPIC, name);
            String topicId =
                    metadata.image().topic(name).map(TopicImage::topicId).orElse(TopicNames.SCHEMAS_ID);
            TopicNames.checkNotInternal(name, topicId, "add partitions to");
            requireAllowed(name, partitions);
            if (withoutLogs.containsKey(name)) {
                return removeUnserved(name)
                        .thenCompose(image -> createPartitions(access, name, partitions, replicas, mode));
            }
            MetadataCommand command =
                    new MetadataCommand.CreatePartitions(name, partitions, metadata.isCluster() ? replicas : List.of());
            return mode == Mode.VALIDATE
                    ? metadata.check(image -> command).thenApply(image -> null)
                    : metadata.submit(command).thenCompose(image -> checkServed(name, partitions));
        });
    }

    private static void requireAllowed(String name, int partitions) {
        if (partitions > Topics.MAX_PARTITIONS) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARTITIONS,
                    "topic " + name + " with " + partitions + " partitions; allowed: up to " + Topics.MAX_PARTITIONS);
        }
    }

    /**
     * Gives a mirrored topic the partitions and configs of its source. Fails as a client's change of them would, except for the rules
     * of tiered topics: the source does not know that the topic is tiered here.
     */
    public CompletableFuture<Void> follow(MirrorCommand.Follow command) {
        String name = command.name();
        if (withoutLogs.containsKey(name)) {
            return removeUnserved(name).thenCompose(image -> follow(command));
        }
        return metadata.decide(image -> {
                    requireAllowed(name, command.partitions());
                    TopicConfig.of(
                            name,
                            command.applyTo(image).existing(name).configs(),
                            defaults.with(image.brokerConfigs()));
                    return command;
                })
                .thenCompose(image -> checkServed(name, command.partitions()));
    }

    /**
     * Removes the new partitions from the metadata if their logs could not be created, for example on a full disk. In a cluster,
     * the other replicas serve them.
     */
    private CompletableFuture<Void> checkServed(String name, int partitions) {
        int served = registry.partitionCount(name);
        // All created, or the topic was deleted meanwhile.
        if (metadata.isCluster() || served >= partitions || served == 0) {
            return CompletableFuture.completedFuture(null);
        }
        withoutLogs.put(name, served);
        return removeUnserved(name).handle((image, failure) -> {
            throw new BrokerException(
                    ErrorCode.KAFKA_STORAGE_ERROR,
                    "topic " + name + " keeps " + served + " partitions: the logs of " + (partitions - served)
                            + " more could not be created; the broker's log says why");
        });
    }

    private CompletableFuture<MetadataImage> removeUnserved(String name) {
        return metadata.decide(image -> new MetadataCommand.RemovePartitions(
                        name,
                        image.existing(name).topicId(),
                        Math.max(registry.partitionCount(name), withoutLogs.getOrDefault(name, 0))))
                .whenComplete((image, failure) -> {
                    if (failure == null || BrokerException.of(failure).code() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
                        withoutLogs.remove(name);
                    }
                });
    }

    /**
     * Sets and unsets configs of a topic. They apply to its logs when the future completes. Fails with a
     * {@link BrokerException}: INVALID_CONFIG, which names every wrong setting, its value and what is allowed.
     */
    public CompletableFuture<Void> alterConfigs(
            Access access, String name, Map<String, String> set, Set<String> unset, Mode mode) {
        AlterConfigs command = new AlterConfigs(name, set, unset);
        try {
            access.require(AclOperation.ALTER_CONFIGS, ResourceType.TOPIC, name);
            if (mode == Mode.VALIDATE) {
                checked(metadata.image(), command);
                return CompletableFuture.completedFuture(null);
            }
        } catch (BrokerException e) {
            return CompletableFuture.failedFuture(e);
        }
        return metadata.decide(image -> checked(image, command)).thenApply(image -> null);
    }

    /** As {@link #alterConfigs}, for the broker itself. It overwrites no config that differs from the {@code expected} ones. */
    public CompletableFuture<?> alterIfUnchanged(
            String name, Map<String, String> expected, Map<String, String> set, Set<String> unset) {
        return metadata.decide(image -> checked(image, new AlterConfigs(name, set, unset, Optional.of(expected))));
    }

    private MetadataCommand checked(MetadataImage image, AlterConfigs command) {
        String name = command.name();
        Map<String, String> set = command.set();
        Set<String> unset = command.unset();
        TopicImage topic = image.existing(name);
        internal.check(topic, set.keySet());
        internal.check(topic, unset);
        for (String problem : Settings.unknown(
                        TopicConfig.KEYS, unset.stream().collect(Collectors.toMap(key -> key, key -> "")))
                .values()) {
            throw invalid(name, problem);
        }
        for (String both : unset) {
            if (set.containsKey(both)) {
                throw invalid(name, both + " is both set and unset; allowed: one of them");
            }
        }
        Map<String, String> all = new HashMap<>(internal.base(topic));
        all.putAll(command.applyTo(image).existing(name).configs());
        Map<String, String> current = defaults.with(image.brokerConfigs());
        TopicConfig.of(name, all, current);
        TieringSupport tiering = defaults.tiering();
        TieringConfigs.requireNoNewProblem(
                name, tiering.problems(topic.configs(), current), tiering.problems(all, current));
        if (!topic.isTiered() && TopicImage.isTrue(all, TopicImage.REMOTE_STORAGE) && tier.mayHaveOldRecords(topic)) {
            throw invalid(
                    name,
                    TopicImage.REMOTE_STORAGE
                            + " is true, but the bucket may still have records that were given up when it was turned off;"
                            + " allowed: after the next restore point, which \"mini-kafka bucket save\" writes");
        }
        return command;
    }

    private static BrokerException invalid(String topic, String problem) {
        return new BrokerException(ErrorCode.INVALID_CONFIG, "topic " + topic + ": " + problem);
    }
}
