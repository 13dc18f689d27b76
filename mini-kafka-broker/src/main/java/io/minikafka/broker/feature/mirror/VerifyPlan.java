package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MirrorImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.metadata.TopicMirror;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.rpc.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Finds which partitions of a mirror can be compared, and why the others cannot. On the {@link Verifier}'s thread. */
record VerifyPlan(MirrorImage mirror, MetadataImage image, Source.Cluster theirs) {
    /** @param problems why the topic is not copied, or not completely */
    private record Topic(String name, List<TopicPartition> partitions, List<String> problems) {}

    /** @param named empty for all topics that the mirror copies, or should copy */
    CompletableFuture<JsonObject> make(Source source, Source.Configured configured, List<String> named) {
        Set<String> wanted = TopicCopy.wanted(mirror, image, configured, theirs);
        List<Topic> topics = (named.isEmpty() ? wanted : new TreeSet<>(named))
                .stream()
                        .map(name -> wanted.contains(name)
                                ? examine(name)
                                : without(name, "the source has no such topic among those that the mirror copies"))
                        .toList();
        List<TopicPartition> all =
                topics.stream().flatMap(topic -> topic.partitions.stream()).toList();
        return source.offsets(all, Source.EARLIEST)
                .thenCombine(
                        source.offsets(all, Source.LATEST),
                        (starts, ends) -> JsonObject.EMPTY.with(
                                "topics",
                                topics.stream()
                                        .map(topic -> json(topic, starts, ends))
                                        .toList()));
    }

    private Topic examine(String name) {
        Optional<TopicImage> ours = copyOf(name);
        Optional<String> problem = whyNotComparable(name);
        if (problem.isPresent()) {
            return without(name, problem.get());
        }
        int here = ours.orElseThrow().partitionCount();
        int there = theirs.topics().get(name).leaders().size();
        List<String> problems = new ArrayList<>();
        if (here != there) {
            problems.add("it has " + there + " partitions at the source, and " + here + " here");
        }
        Set<Integer> stopped = ours.get().mirror().orElseThrow().stopped().keySet();
        if (!stopped.isEmpty()) {
            problems.add("the mirror has stopped copying partition "
                    + ShortLists.some(stopped.stream().map(String::valueOf).toList()));
        }
        return new Topic(name, ours.get().partitions().subList(0, Math.min(here, there)), problems);
    }

    /** Empty if the topic here is the copy of the one that the source has now. */
    Optional<String> whyNotComparable(String name) {
        Source.Topic original = theirs.topics().get(name);
        Optional<TopicMirror> copy = copyOf(name).flatMap(TopicImage::mirror);
        if (original == null) {
            return Optional.of("it was deleted at the source, or the mirror's user may not describe it");
        }
        if (copy.isEmpty()) {
            return Optional.of(
                    image.topic(name).isPresent()
                            ? "the topic of this name here is not the mirror's copy"
                            : "the mirror has not created it here");
        }
        return TopicCopy.isSameTopic(copy.get(), original)
                ? Optional.empty()
                : Optional.of("it was deleted at the source and created again");
    }

    private Optional<TopicImage> copyOf(String name) {
        return image.topic(name).filter(topic -> topic.isCopiedBy(mirror.name()));
    }

    private static Topic without(String name, String problem) {
        return new Topic(name, List.of(), List.of(problem));
    }

    private static JsonObject json(
            Topic topic, Map<TopicPartition, Source.Offset> starts, Map<TopicPartition, Source.Offset> ends) {
        List<String> problems = new ArrayList<>(topic.problems);
        List<JsonObject> partitions = new ArrayList<>();
        for (TopicPartition partition : topic.partitions) {
            Source.Offset start = starts.get(partition);
            Source.Offset end = ends.get(partition);
            start.error()
                    .or(end::error)
                    .ifPresentOrElse(
                            error -> problems.add(
                                    "partition " + partition.partition() + " cannot be read: " + error.getMessage()),
                            () -> partitions.add(JsonObject.EMPTY
                                    .with("partition", (long) partition.partition())
                                    .with("sourceStartOffset", start.offset())
                                    .with("sourceEndOffset", end.offset())));
        }
        return JsonObject.EMPTY
                .with("name", topic.name)
                .with("problems", ShortLists.limited(problems))
                .with("partitions", partitions);
    }
}
