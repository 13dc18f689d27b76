package io.minikafka.broker.group.model;

import io.minikafka.common.text.Phrases;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Describes changes of the topics that a group subscribes to. */
public final class TopicChange {
    private TopicChange() {}

    /** The maps have topics by name. The first change in that order gives the kind. The detail names all changes. */
    public static Cause cause(SortedMap<String, GroupTopic> before, SortedMap<String, GroupTopic> after) {
        SortedSet<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        List<Cause> changes = names.stream()
                .flatMap(name -> one(name, before.get(name), after.get(name)).stream())
                .toList();
        String detail = changes.stream().map(Cause::detail).collect(Collectors.joining("; "));
        return changes.isEmpty() ? Cause.loaded() : new Cause(changes.getFirst().kind(), Optional.empty(), detail);
    }

    private static Optional<Cause> one(String name, GroupTopic before, GroupTopic after) {
        if (before == null) {
            return cause(
                    Cause.Kind.TOPIC_CREATED,
                    name + " was created with " + Phrases.count(after.partitionCount(), "partition"));
        }
        if (after == null) {
            return cause(Cause.Kind.TOPIC_DELETED, name + " was deleted");
        }
        if (!before.id().equals(after.id())) {
            return cause(Cause.Kind.TOPIC_RECREATED, name + " was deleted and created again");
        }
        return before.partitionCount() == after.partitionCount()
                ? Optional.empty()
                : cause(
                        Cause.Kind.TOPIC_GREW,
                        name
                                + (before.partitionCount() < after.partitionCount()
                                        ? " grew from "
                                        : " was taken back from ")
                                + before.partitionCount() + " to "
                                + Phrases.count(after.partitionCount(), "partition"));
    }

    private static Optional<Cause> cause(Cause.Kind kind, String detail) {
        return Optional.of(new Cause(kind, Optional.empty(), detail));
    }
}
