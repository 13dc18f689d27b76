package io.minikafka.cli.doctor;

import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.text.Phrases;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Describes the topology of a streams group and its tasks with the most lag, in one line. */
final class StreamsOutline {
    private static final int MOST_NAMED = 3;

    private record TaskLag(String taskId, long lag, boolean isUnknown) {}

    private StreamsOutline() {}

    static String of(DescribeGroups.Streams streams) {
        List<String> behind = streams.subtopologies.stream()
                .flatMap(part -> part.tasks.stream()
                        .map(task -> new TaskLag(part.subtopologyId + "_" + task.partition, task.lag, task.lagUnknown)))
                .filter(task -> task.lag() > 0 || task.isUnknown())
                .sorted(Comparator.comparing(TaskLag::isUnknown)
                        .thenComparingLong(TaskLag::lag)
                        .reversed())
                .map(task -> task.taskId() + " (" + Amount.countOrUnknown(task.lag(), task.isUnknown()) + ")")
                .toList();
        List<String> parts =
                streams.subtopologies.stream().map(StreamsOutline::subtopology).toList();
        return Phrases.firstOf(parts, MOST_NAMED)
                + (behind.isEmpty() ? "; no lag" : "; tasks with lag: " + Phrases.firstOf(behind, MOST_NAMED));
    }

    private static String subtopology(DescribeGroups.Subtopology part) {
        List<String> inputs = Stream.concat(part.sourceTopics.stream(), part.repartitionSourceTopics.stream())
                .toList();
        return "subtopology " + part.subtopologyId + " reads " + Phrases.firstOf(inputs, MOST_NAMED) + " ("
                + Amount.count(part.tasks.size(), part.changelogTopics.isEmpty() ? "task" : "stateful task") + ")";
    }
}
