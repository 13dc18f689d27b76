package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.broker.feature.mirror.source.SourceConfig;
import io.minikafka.broker.metadata.MirrorImage;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.CreateMirror;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Tries all that a mirror needs from its source, so that a mistake is reported at once. On the mirror thread.
 *
 * @param clusterId of the source
 * @param topics those that the mirror is going to copy
 * @param skipped those that match, and that it is not going to copy
 */
record SourceCheck(String clusterId, List<String> topics, List<String> skipped, List<String> warnings) {
    /** @throws BrokerException INVALID_CONFIG */
    static Source open(String servers, Map<String, String> config, EventLoop loop) {
        assert loop.inEventLoop();
        try {
            return Source.open(SourceConfig.of(servers, config), loop);
        } catch (ConfigException e) {
            throw new BrokerException(
                    ErrorCode.INVALID_CONFIG, e.getMessage().replace(System.lineSeparator(), "; "), e);
        }
    }

    static void requireSameCluster(MirrorImage mirror, Source.Cluster theirs) {
        if (!theirs.id().equals(mirror.sourceClusterId())) {
            throw new BrokerException(
                    ErrorCode.INVALID_CONFIG,
                    mirror.source() + " is now cluster " + theirs.id() + ", but mirror " + mirror.name()
                            + " copies cluster " + mirror.sourceClusterId()
                            + "; bring that back, or delete the mirror");
        }
    }

    /** Notes the groups that the mirror's user may not see, and whether there may be more of them. */
    static void noteHidden(Source.Groups groups, Source.Configured configured, SyncProblems problems) {
        if (!groups.denied().isEmpty()) {
            problems.obstacle(
                    "the offsets of the groups "
                            + ShortLists.some(groups.denied().stream()
                                    .map(ShortLists::shown)
                                    .toList()) + " are not copied",
                    "allow DESCRIBE on them at the source");
        }
        if (!groups.listsAll()) {
            problems.obstacle(
                    "groups may be missing, because the source hides those that the mirror's user may not describe",
                    "allow it DESCRIBE on the cluster there");
        }
        if (configured.listing() == Source.Listing.DENIED) {
            problems.obstacle(
                    "configs of groups may be missing, because the source does not tell the mirror's user which groups have some",
                    "allow it DESCRIBE_CONFIGS on the cluster there");
        }
    }

    /**
     * Reports an obstacle if the source has schemas that no mirror copies. The registry here would assign the ids in the copied
     * records to other schemas.
     */
    static CompletableFuture<Void> noteUncopiedSchemas(
            TargetCluster cluster, Source source, Source.Cluster theirs, String schemasFrom, SyncProblems problems) {
        Source.Topic registry = theirs.topics().get(TopicNames.SCHEMAS);
        boolean isCopied = cluster.image().mirrors().values().stream()
                .anyMatch(other -> other.sourceClusterId().equals(theirs.id())
                        && !other.schemasFrom().isEmpty());
        if (registry == null || !registry.internal() || !schemasFrom.isEmpty() || isCopied) {
            return CompletableFuture.completedFuture(null);
        }
        TopicPartition partition = new TopicPartition(TopicNames.SCHEMAS, 0);
        return source.offsets(List.of(partition), Source.LATEST).thenAccept(ends -> {
            if (ends.get(partition).offset() != 0) {
                problems.obstacle(
                        "the schemas in the source's registry are not copied",
                        "copy them with a further mirror of this source (mini-kafka mirror create --schemas-from URL --topics none)");
            }
        });
    }

    /** Checks that an existing mirror can reach its source with a new config. */
    static CompletableFuture<?> of(MirrorParts parts, MirrorImage mirror, Map<String, String> config) {
        return using(parts, mirror.source(), config, mirror.schemasFrom(), (source, theirs) -> {
            requireSameCluster(mirror, theirs);
            return CompletableFuture.completedFuture(null);
        });
    }

    static CompletableFuture<SourceCheck> of(MirrorParts parts, CreateMirror.Request mirror, String targetClusterId) {
        return using(parts, mirror.source, mirror.sourceConfig, mirror.schemasFrom, (source, theirs) -> {
            if (theirs.id().equals(targetClusterId)) {
                throw new BrokerException(
                        ErrorCode.INVALID_CONFIG,
                        mirror.source + " is this cluster itself (" + targetClusterId + "); allowed: another cluster");
            }
            return tryAll(parts, mirror, source, theirs);
        });
    }

    private static CompletableFuture<SourceCheck> tryAll(
            MirrorParts parts, CreateMirror.Request mirror, Source source, Source.Cluster theirs) {
        SyncProblems problems = new SyncProblems();
        List<String> matching = TopicCopy.matching(mirror.topicPattern, theirs);
        if (matching.isEmpty()) {
            problems.warnings.add("the source has no topic "
                    + (mirror.topicPattern.isEmpty() ? "" : "whose whole name matches " + mirror.topicPattern + " and ")
                    + "that its user may describe; such topics are copied when they appear");
        }
        Set<String> copied = new TreeSet<>();
        Function<String, CompletableFuture<?>> addUnlessSkipped = name -> parts.topics()
                .isSkipped(theirs.id(), theirs.topics().get(name), problems)
                .thenApply(skipped -> skipped || copied.add(name));
        return parts.cluster()
                .forEach(matching, name -> problems.attempt("topic " + name, addUnlessSkipped.apply(name)))
                .thenCompose(sorted -> CompletableFuture.allOf(
                        source.configs(copied).thenAccept(all -> checkConfigs(mirror, all, problems)),
                        tryReading(
                                source,
                                copied.stream().map(theirs.topics()::get).toList()),
                        checkHidden(source, mirror, matching, copied, problems),
                        noteUncopiedSchemas(parts.cluster(), source, theirs, mirror.schemasFrom, problems),
                        mirror.acls ? source.acls() : CompletableFuture.completedFuture(null)))
                .thenApply(tried -> new SourceCheck(
                        theirs.id(),
                        List.copyOf(copied),
                        List.copyOf(problems.skipped),
                        ShortLists.limited(problems.all())));
    }

    private static CompletableFuture<Void> checkHidden(
            Source source,
            CreateMirror.Request mirror,
            List<String> matching,
            Set<String> copied,
            SyncProblems problems) {
        return source.groups(copied, List.of(), false)
                .thenCompose(groups -> source.configured().thenCompose(configured -> {
                    noteHidden(groups, configured, problems);
                    return HiddenTopics.check(source, mirror.topicPattern, matching, configured, groups, problems);
                }));
    }

    private static void checkConfigs(
            CreateMirror.Request mirror, Map<String, Source.Configs> byTopic, SyncProblems problems) {
        byTopic.values().forEach(configs -> requireAllowed(configs.error()));
        List<String> compacted = byTopic.keySet().stream()
                .filter(name -> byTopic.get(name).isCompacted())
                .sorted()
                .toList();
        if (mirror.sinceMs >= 0 && !compacted.isEmpty()) {
            problems.warnings.add(
                    "mini-kafka mirror create --since does not apply to compacted topics, whose old records are still their state: "
                            + ShortLists.some(compacted));
        }
    }

    private static <T> CompletableFuture<T> using(
            MirrorParts parts,
            String servers,
            Map<String, String> config,
            String schemasFrom,
            BiFunction<Source, Source.Cluster, CompletableFuture<T>> check) {
        Source source = open(servers, config, parts.cluster().loop());
        CompletableFuture<T> checked = CompletableFuture.completedFuture(source)
                .thenCompose(Source::metadata)
                .thenCompose(theirs -> check.apply(source, theirs));
        return parts.cluster()
                .onLoop(checked)
                .whenComplete((result, failure) -> source.close())
                .thenCompose(result -> schemasFrom.isEmpty()
                        ? checked
                        : parts.schemas().check(schemasFrom, config).thenApply(reached -> result));
    }

    /** Fetches beyond the end of each topic's first partition: the source checks the permission, and sends no records. */
    private static CompletableFuture<?> tryReading(Source source, List<Source.Topic> topics) {
        Map<Integer, List<Source.Wanted>> byLeader = new HashMap<>();
        for (Source.Topic topic : topics) {
            topic.leaders().stream()
                    .findFirst()
                    .filter(leader -> leader.id() >= 0)
                    .ifPresent(leader -> byLeader.computeIfAbsent(leader.id(), id -> new ArrayList<>())
                            .add(new Source.Wanted(
                                    new TopicPartition(topic.name(), 0),
                                    topic.id(),
                                    leader.epoch(),
                                    Long.MAX_VALUE,
                                    1)));
        }
        return CompletableFuture.allOf(byLeader.entrySet().stream()
                .map(wanted -> source.fetch(wanted.getKey(), wanted.getValue(), 1, 0)
                        .thenAccept(fetched -> {
                            try (fetched) {
                                fetched.parts().forEach(part -> requireAllowed(part.error()));
                            }
                        }))
                .toArray(CompletableFuture<?>[]::new));
    }

    private static void requireAllowed(Optional<BrokerException> error) {
        Source.throwIf(error.filter(refusal -> refusal.code() == ErrorCode.TOPIC_AUTHORIZATION_FAILED));
    }
}
