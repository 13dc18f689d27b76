package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.broker.metadata.MirrorImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.metadata.TopicMirror;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.mirror.MirrorState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * One sync with a source, which brings topics, their configs and the groups up to date. On the mirror thread: its steps run side by side
 * and share state with the copier, so sequential code on virtual threads needs hand-offs, and is longer than these futures.
 */
final class Round {
    final SyncProblems problems = new SyncProblems();
    /** The partitions that are being copied. */
    final List<TopicPartition> partitions = new ArrayList<>();
    /** The status of each partition as its leader has reported it, before the groups were read. */
    Map<TopicPartition, CopyStatus> logs = Map.of();

    List<String> sourceTopics = List.of();

    private final MirrorParts parts;
    private final TargetCluster cluster;
    private final MirrorImage mirror;
    private final Source source;
    private final GroupProgress progress;
    private final Map<String, TopicImage> topics = new TreeMap<>();

    Round(MirrorParts parts, MirrorImage mirror, Source source, GroupProgress progress) {
        this.parts = parts;
        this.cluster = parts.cluster();
        this.mirror = mirror;
        this.source = source;
        this.progress = progress;
    }

    /** @param onContact runs when the source has answered */
    CompletableFuture<Void> run(Supplier<CompletableFuture<Reports>> reports, Runnable onContact) {
        return source.configured()
                .thenCompose(configured -> source.metadata().thenCompose(theirs -> {
                    SourceCheck.requireSameCluster(mirror, theirs);
                    onContact.run();
                    sourceTopics = List.copyOf(theirs.topics().keySet());
                    return parts.topics()
                            .copy(mirror, source, configured, theirs, problems)
                            .thenCompose(copied -> examineTopics(theirs, reports))
                            .thenCompose(examined -> SourceCheck.noteUncopiedSchemas(
                                    cluster, source, theirs, mirror.schemasFrom(), problems))
                            .thenCompose(noted -> copyGroups(configured));
                }));
    }

    private CompletableFuture<Void> examineTopics(Source.Cluster theirs, Supplier<CompletableFuture<Reports>> reports) {
        // Read the topics first, so that no report is about an earlier topic of the same name.
        cluster.image().topicsOf(mirror.name()).forEach(topic -> topics.put(topic.name(), topic));
        return reports.get().thenCompose(all -> {
            logs = all.logs();
            return cluster.forEach(
                    List.copyOf(topics.values()),
                    topic -> examine(topic, theirs.topics().get(topic.name())));
        });
    }

    /** @param original null if the source does not list it */
    private CompletableFuture<?> examine(TopicImage topic, Source.Topic original) {
        TopicMirror copy = topic.mirror().orElseThrow();
        if (!copy.confirmed()) {
            problems.delays.add("the leaders of topic " + topic.name() + " have not checked yet that it is empty");
            return problems.attempt("topic " + topic.name(), parts.topics().settle(mirror.name(), topic, logs));
        }
        copy.stopped()
                .forEach((number, reason) ->
                        problems.obstacle(Leftovers.stopped(new TopicPartition(topic.name(), number)), reason));
        if (original != null && TopicCopy.isSameTopic(copy, original)) {
            topic.partitions().stream()
                    .filter(one -> !copy.stopped().containsKey(one.partition()))
                    .forEach(partitions::add);
        } else if (original != null && copy.stopped().isEmpty()) {
            problems.delays.add("topic " + topic.name() + " was created again at the source");
        }
        if (mirror.sinceMs() >= 0
                && problems.compacted.contains(topic.name())
                && topic.partitions().stream()
                        .anyMatch(one -> logs.containsKey(one) && logs.get(one).startsLater())) {
            problems.obstacle(
                    "topic " + topic.name()
                            + " is compacted, and lacks the keys that were last written before the time of mini-kafka mirror create --since",
                    "delete it here to have it copied whole");
        }
        return CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<Void> copyGroups(Source.Configured configured) {
        LocalGroups here = new LocalGroups(cluster);
        return here.list(mirror, problems).thenCompose(expected -> {
            long timeMs = parts.clock().millis();
            List<String> names = PromoteRules.topics(partitions, any -> true);
            return source.groups(names, expected, mirror.state() == MirrorState.PROMOTING)
                    .thenCompose(groups -> {
                        problems.delays.addAll(groups.missing());
                        SourceCheck.noteHidden(groups, configured, problems);
                        return HiddenTopics.check(source, mirror.topics(), sourceTopics, configured, groups, problems)
                                .thenCompose(checked -> ends())
                                .thenCompose(ends -> problems.attempt(
                                                "the configs of groups are not copied",
                                                parts.groupConfigs().copy(mirror, source, configured, groups, problems))
                                        .thenCompose(copied -> copyOffsets(here, expected, groups, ends, timeMs)));
                    });
        });
    }

    /** Copies the offsets of groups. Skips partitions that the source has just deleted, and those whose log there may have diverged. */
    private CompletableFuture<Void> copyOffsets(
            LocalGroups here, Set<String> expected, Source.Groups groups, Map<TopicPartition, Long> ends, long timeMs) {
        Map<TopicPartition, CopyStatus> known = new HashMap<>(logs);
        known.values()
                .removeIf(log -> !ends.containsKey(log.partition()) || log.sourceEndOffset() == CopyStatus.UNKNOWN);
        GroupSnapshot now = GroupSnapshot.of(groups, known, ends, timeMs);
        boolean hasAllEnds = ends.size() == partitions.size();
        Optional<GroupSnapshot> covered = hasAllEnds ? progress.covered(now, known, problems) : Optional.empty();
        if (known.size() < partitions.size()) {
            problems.groupWaits.add("the offsets of groups wait for partitions that have not heard from the source");
        }
        int delays = problems.delays.size();
        return new OffsetCopy(mirror, topics, known, now, covered, problems)
                .copy(here, expected)
                .thenRun(() -> {
                    if (known.size() == partitions.size()
                            && problems.delays.size() == delays
                            && now.groups().missing().isEmpty()) {
                        covered.ifPresent(progress::copied);
                    }
                });
    }

    /** The ends of the source's partitions now. Notes a delay for each end offset that the source does not return. */
    CompletableFuture<Map<TopicPartition, Long>> ends() {
        return source.offsets(partitions, Source.LATEST).thenApply(found -> {
            Map<TopicPartition, Long> ends = new HashMap<>();
            found.forEach((partition, end) -> end.error()
                    .ifPresentOrElse(
                            error -> problems.delays.add(
                                    "the end of " + partition + " is not known: " + error.getMessage()),
                            () -> ends.put(partition, end.offset())));
            return ends;
        });
    }
}
