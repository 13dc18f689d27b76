package io.minikafka.cli.groups;

import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.api.DescribeGroups;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Says what to do about the status of a streams group, for {@code groups describe} and {@code doctor}. */
public final class StreamsAdvice {
    public static final String FOR_STANDBYS = "start more instances, or lower the group's streams.num.standby.replicas";

    private static final int MAX_NAMED_TOPICS = 10;

    private StreamsAdvice() {}

    public static String of(DescribeGroups.Group group, DescribeGroups.StreamsStatus status) {
        String advice = switch (status.code) {
            case "MISSING_SOURCE_TOPICS" ->
                "run mini-kafka topics create " + missingSources(group)
                        + " --partitions N, or correct the names in the application";
            case "INCORRECTLY_PARTITIONED_TOPICS" ->
                "do not add partitions to topics that have records, because keys would lose their state. If joined topics differ, repartition one in the"
                        + " application. If a topic has grown, read \"Continue after a topic has grown\" in docs/guides/kafka-streams.md before any reset";
            case "MISSING_INTERNAL_TOPICS" ->
                "the broker keeps trying to create them as the user of the application;"
                        + " mini-kafka acls explain USER create TOPIC shows whether that is allowed";
            case "SHUTDOWN_APPLICATION" ->
                "the log of that member has the cause. Stop all instances before you start one again";
            case "ASSIGNMENT_DELAYED" -> "the tasks are assigned when the delay ends";
            default -> "the log of the application says more";
        };
        return group.members.isEmpty() ? advice + ". Then start the application again" : advice;
    }

    /** Says why a running group has fewer standbys than its config asks for, if so. {@link #FOR_STANDBYS} is the remedy. */
    public static Optional<String> standbyShortage(DescribeGroups.Streams streams) {
        int possible = streams.processes.size() - 1;
        boolean hasStores = streams.subtopologies.stream().anyMatch(part -> !part.changelogTopics.isEmpty());
        return hasStores && streams.status.isEmpty() && possible >= 0 && possible < streams.standbyReplicas
                ? Optional.of("stateful tasks get " + possible + " of "
                        + Amount.count(streams.standbyReplicas, "standby replica")
                        + ", because each needs a further process")
                : Optional.empty();
    }

    /** A description has the partitions of all source topics that exist. */
    private static String missingSources(DescribeGroups.Group group) {
        Set<String> existing =
                group.partitions.stream().map(one -> one.partition.topic()).collect(Collectors.toSet());
        List<String> missing = group.streams.orElseThrow().subtopologies.stream()
                .flatMap(part -> part.sourceTopics.stream())
                .filter(topic -> !existing.contains(topic))
                .toList();
        return missing.isEmpty() || missing.size() > MAX_NAMED_TOPICS ? "TOPIC..." : String.join(" ", missing);
    }
}
