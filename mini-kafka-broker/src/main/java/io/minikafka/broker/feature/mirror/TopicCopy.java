package io.minikafka.broker.feature.mirror;

import com.google.re2j.Pattern;
import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.broker.group.model.ClientRegex;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MirrorCommand;
import io.minikafka.broker.metadata.MirrorHistory;
import io.minikafka.broker.metadata.MirrorImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.metadata.TopicMirror;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.topic.TopicChanges;
import io.minikafka.broker.topic.Topics;
import io.minikafka.broker.topic.config.QueueTopics;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.broker.topic.config.TopicDefaults;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Gives this cluster the topics, partitions and configs of the sources. Writes nothing if nothing differs. On the mirror thread. */
record TopicCopy(TargetCluster cluster, Topics topics, TopicChanges changes, TopicDefaults defaults) {
    /** A source marks these topics as internal, but only for a user who may describe them. */
    private static final Set<String> INTERNAL_AT_SOURCES = Set.of(
            TopicNames.CONSUMER_OFFSETS, TopicNames.TRANSACTION_STATE, TopicNames.SCHEMAS, "__share_group_state");

    /** The configs for queues and for durability, which an operator may also set here. */
    private static final Set<String> SHARED_CONFIGS = Set.of(
            TopicImage.CONSUMED_BY,
            TopicImage.TAKES_DEAD_LETTERS,
            "flush.policy",
            "flush.ms",
            "flush.messages",
            "min.insync.replicas");

    /** The names of the source's topics that {@code pattern} asks for, sorted. */
    static List<String> matching(String pattern, Source.Cluster source) {
        Pattern compiled = compile(pattern);
        return source.topics().values().stream()
                .filter(topic -> !topic.internal() && compiled.matches(topic.name()))
                .map(Source.Topic::name)
                .sorted()
                .toList();
    }

    /** Whether a mirror with this pattern should copy a topic of which only the name is known. */
    static Predicate<String> isWanted(String pattern) {
        Pattern compiled = compile(pattern);
        return name -> !INTERNAL_AT_SOURCES.contains(name) && compiled.matches(name);
    }

    private static Pattern compile(String pattern) {
        return ClientRegex.compile(pattern.isEmpty() ? ".*" : pattern);
    }

    /** The sorted names of the topics that the mirror copies, or should copy. */
    static Set<String> wanted(
            MirrorImage mirror, MetadataImage image, Source.Configured configured, Source.Cluster theirs) {
        Set<String> names = new TreeSet<>(matching(mirror.topics(), theirs));
        configured.topics().stream() // those that the user may not see, or that have just been deleted
                .filter(name -> !theirs.topics().containsKey(name))
                .filter(isWanted(mirror.topics()))
                .forEach(names::add);
        image.topicsOf(mirror.name()).forEach(topic -> names.add(topic.name()));
        return names;
    }

    /** @param configured was read before {@code theirs} */
    CompletableFuture<Void> copy(
            MirrorImage mirror,
            Source source,
            Source.Configured configured,
            Source.Cluster theirs,
            SyncProblems problems) {
        Set<String> names = wanted(mirror, cluster.image(), configured, theirs);
        return source.configsWithGrowth(names)
                .thenCompose(configs -> cluster.forEach(
                                List.copyOf(names),
                                name -> problems.attempt(
                                        "topic " + name + " is not copied",
                                        () -> copy(
                                                mirror, name, theirs.topics().get(name), configs.get(name), problems)))
                        .thenCompose(copied -> problems.attempt(
                                "the topic configs for queues and durability are not copied",
                                copySharedConfigs(mirror, configs, problems))));
    }

    private CompletableFuture<?> copySharedConfigs(
            MirrorImage mirror, Map<String, Source.Configs> theirs, SyncProblems problems) {
        List<String> names = cluster.image().topicsOf(mirror.name()).stream()
                .filter(topic -> topic.mirror().orElseThrow().confirmed())
                .map(TopicImage::name)
                .toList();
        ConfigFollower follower = new ConfigFollower(
                "topic",
                names,
                this::sharedConfigs,
                changes::alterIfUnchanged,
                new Fingerprints(cluster, mirror, MirrorHistory.Kind.QUEUE_TOPICS),
                problems);
        List<String> described = names.stream()
                .filter(name ->
                        theirs.containsKey(name) && theirs.get(name).error().isEmpty())
                .toList();
        return cluster.forEach(described, name -> {
                    Map<String, String> wanted = new TreeMap<>();
                    theirs.get(name).values().forEach((config, found) -> {
                        if (SHARED_CONFIGS.contains(config) && found.origin() == Source.Origin.OWN) {
                            wanted.put(config, found.value());
                        }
                    });
                    Map<String, String> ours = sharedConfigs(name);
                    return follower.isFollowed(name, ours)
                            ? keepQueuesUsedHere(mirror, name, ours, wanted, problems)
                                    .thenCompose(kept -> follower.follow(name, ours, wanted))
                            : follower.follow(name, ours, wanted);
                })
                .thenCompose(done -> follower.finish());
    }

    /** Adds those queues to {@code wanted} that the source has stopped keeping records for, and that are used here. */
    private CompletableFuture<Void> keepQueuesUsedHere(
            MirrorImage mirror,
            String topic,
            Map<String, String> ours,
            Map<String, String> wanted,
            SyncProblems problems) {
        List<String> theirs = QueueTopics.consumedBy(wanted);
        List<String> dropped = QueueTopics.consumedBy(ours).stream()
                .filter(queue -> !theirs.contains(queue))
                .toList();
        Set<String> kept = new TreeSet<>();
        return cluster.forEach(
                        dropped,
                        queue -> new LocalGroups(cluster)
                                .isUsedHere(mirror, queue)
                                .thenApply(isUsed -> isUsed && kept.add(queue)))
                .thenRun(() -> kept.forEach(queue -> {
                    wanted.merge(TopicImage.CONSUMED_BY, queue, (others, one) -> others + "," + one);
                    if (!theirs.isEmpty()) {
                        problems.obstacle(
                                "queue " + queue + " is used here, but the source deletes the records of topic " + topic
                                        + " without waiting for it, perhaps before they are copied",
                                "add it to " + TopicImage.CONSUMED_BY + " at the source, or delete it here");
                    }
                }));
    }

    private Map<String, String> sharedConfigs(String topic) {
        Map<String, String> configs = new TreeMap<>(
                cluster.image().topic(topic).map(TopicImage::configs).orElse(Map.of()));
        configs.keySet().retainAll(SHARED_CONFIGS);
        return configs;
    }

    /** @param theirs null if the source does not list it */
    private CompletableFuture<?> copy(
            MirrorImage image, String name, Source.Topic theirs, Source.Configs configs, SyncProblems problems) {
        String mirror = image.name();
        TopicImage ours = cluster.image().topic(name).orElse(null);
        if (theirs == null
                && configs.error()
                        .filter(error -> error.code() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION)
                        .isPresent()) {
            if (ours != null) {
                problems.deleted.add(name);
                problems.warnings.add("topic " + name + " was deleted at the source; it stays here");
            }
            return CompletableFuture.completedFuture(null);
        }
        Source.throwIf(configs.error()); // with default configs, the topic could lose records after the promotion
        if (theirs == null || theirs.leaders().isEmpty()) {
            throw new BrokerException(ErrorCode.LEADER_NOT_AVAILABLE, "the source does not serve it yet");
        }
        if (configs.isCompacted()) {
            problems.compacted.add(name);
        }
        int partitions = theirs.leaders().size();
        int initial = configs.initialPartitions();
        if (ours == null && !TopicNames.isInternal(name)) {
            return cluster.onLoop(topics.createMirrored(
                    new Topics.Spec(name, partitions, -1, followed(name, configs, Map.of(), problems)),
                    new TopicMirror(mirror, theirs.id(), true, Map.of()),
                    initial));
        }
        TopicMirror copy = Optional.ofNullable(ours)
                .flatMap(TopicImage::mirror)
                .filter(owner -> owner.mirror().equals(mirror))
                .orElse(null);
        if (copy == null) {
            return isSkipped(image.sourceClusterId(), theirs, problems)
                    .thenCompose(skipped -> skipped
                            ? CompletableFuture.completedFuture(null)
                            : cluster.submit(new MirrorCommand.Mark(
                                    mirror, name, ours.topicId(), theirs.id(), initial > 0 ? initial : partitions)));
        }
        if (ours.isTiered() && configs.isCompacted()) {
            problems.obstacle(
                    "topic " + name + " is compacted at the source, but tiered here, which rules out compaction",
                    "change cleanup.policy at the source, or delete the topic here to have it copied again");
        }
        Map<String, String> followed = followed(name, configs, ours.configs(), problems);
        // A copy that began under an earlier release lacks the growth.
        boolean lacksGrowth = initial > 0 && !ours.hasGrown();
        boolean differs = lacksGrowth
                || partitions > ours.partitionCount()
                || !followed.equals(TopicMirror.followed(ours.configs()));
        return differs && copy.confirmed() && copy.stopped().size() < ours.partitionCount() && isSameTopic(copy, theirs)
                ? cluster.onLoop(changes.follow(
                        new MirrorCommand.Follow(mirror, name, ours.topicId(), partitions, initial, followed)))
                : CompletableFuture.completedFuture(null);
    }

    /** Compares the topic ids. A missing id matches any other, because an old source gets topic ids only when it is upgraded. */
    static boolean isSameTopic(TopicMirror copy, Source.Topic theirs) {
        return copy.sourceTopicId().isEmpty()
                || theirs.id().isEmpty()
                || copy.sourceTopicId().equals(theirs.id());
    }

    /** Whether a topic here prevents the copy of the source's topic. If so, the reason is added to {@code problems}. */
    CompletableFuture<Boolean> isSkipped(String sourceClusterId, Source.Topic theirs, SyncProblems problems) {
        MetadataImage image = cluster.image();
        TopicImage ours = image.topic(theirs.name()).orElse(null);
        String skipped = "topic " + theirs.name() + " is not copied: ";
        String remedy = remedy(image, sourceClusterId, theirs.name());
        if (TopicNames.isInternal(theirs.name())) {
            problems.skip(theirs.name(), skipped + "its name is that of an internal topic here", "");
        } else if (ours == null) {
            return CompletableFuture.completedFuture(false);
        } else if (ours.mirror().isPresent()) {
            MirrorImage owner = image.existingMirror(ours.mirror().get().mirror());
            if (owner.sourceClusterId().equals(sourceClusterId)) {
                problems.warnings.add(skipped + "it belongs to mirror " + owner.name());
            } else {
                problems.skip(
                        theirs.name(),
                        skipped + "it belongs to mirror " + owner.name() + ", which has another source",
                        "");
            }
        } else if (ours.partitionCount() > theirs.leaders().size()) {
            problems.skip(
                    theirs.name(),
                    skipped + "it has " + ours.partitionCount() + " partitions here and "
                            + theirs.leaders().size() + " at the source",
                    remedy);
        } else {
            return cluster.hadRecords(ours).thenApply(had -> {
                if (had) {
                    problems.skip(theirs.name(), skipped + "it has had records here", remedy);
                }
                return had;
            });
        }
        return CompletableFuture.completedFuture(true);
    }

    /**
     * The advice for a skipped topic. A topic from an ended mirror of the same source must not be deleted, because it may have
     * records that the source lacks.
     */
    private static String remedy(MetadataImage image, String sourceClusterId, String topic) {
        return image.mirrors().values().stream()
                .filter(other -> other.state().hasEnded()
                        && other.sourceClusterId().equals(sourceClusterId)
                        && compile(other.topics()).matches(topic))
                .findFirst()
                .map(
                        other -> "mirror " + other.name()
                                + " has been promoted, so keep the topic, and run mini-kafka mirror create with --topics that leave it out")
                .orElse("if nobody needs the topic here, delete it to have it copied");
    }

    /**
     * Finishes the takeover of an existing topic: confirms it if all its leaders report it as empty, and releases it if a record
     * arrived before the mirror marked it.
     */
    CompletableFuture<?> settle(String mirror, TopicImage topic, Map<TopicPartition, CopyStatus> logs) {
        List<CopyStatus> known = topic.partitions().stream()
                .map(logs::get)
                .filter(Objects::nonNull)
                .toList();
        if (known.stream().anyMatch(log -> log.endOffset() > 0)) {
            return cluster.submit(new MirrorCommand.Release(mirror, topic.name(), topic.topicId()));
        }
        return known.size() == topic.partitionCount()
                ? cluster.submit(new MirrorCommand.Confirm(mirror, topic.name(), topic.topicId()))
                : CompletableFuture.completedFuture(null);
    }

    /** The configs to copy: those that are set at the source, and the source's defaults where ours differ. */
    private Map<String, String> followed(
            String topic, Source.Configs configs, Map<String, String> stored, SyncProblems problems) {
        Map<String, String> ours = defaults.with(cluster.image().brokerConfigs());
        Map<String, String> followed = new TreeMap<>();
        new TreeMap<>(configs.values()).forEach((name, config) -> {
            if (!TopicMirror.FOLLOWED_CONFIGS.contains(name)) {
                if (config.origin() == Source.Origin.OWN
                        && !SHARED_CONFIGS.contains(name)
                        && !stored.containsKey(name)) {
                    problems.configNotCopied(name, topic);
                }
            } else if (config.origin() != Source.Origin.DEFAULT
                    || !config.value().equals(ours.get(name))) {
                followed.put(name, config.value());
                try {
                    // Validating unchanged configs in each sync would be costly.
                    if (!config.value().equals(stored.get(name))) {
                        TopicConfig.of(topic, followed, ours);
                    }
                } catch (BrokerException e) {
                    followed.remove(name);
                    if (name.startsWith("segment.") || name.startsWith("compression.")) {
                        problems.warnings.add("a config is not copied: " + e.getMessage());
                    } else { // with our default, the topic would keep or take other records
                        problems.obstacle("a config is not copied: " + e.getMessage(), "change it at the source");
                    }
                }
            }
        });
        return followed;
    }
}
