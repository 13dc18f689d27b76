package io.minikafka.cli.groups;

import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.api.DescribeGroups;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Prints the status, topology, processes and tasks of a streams group for {@code groups describe}. */
final class StreamsReport {
    private static final Pattern UUID = Pattern.compile("^([0-9a-f]{8})(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$");

    private final DescribeGroups.Group group;
    private final DescribeGroups.Streams streams;
    private final Output out;

    StreamsReport(DescribeGroups.Group group, Output out) {
        this.group = group;
        this.streams = group.streams.orElseThrow();
        this.out = out;
    }

    /** @param memberNames by member id */
    void print(Map<String, String> memberNames) {
        for (DescribeGroups.StreamsStatus status : streams.status) {
            out.line(SafeText.of(status.code + ": " + status.detail));
            out.line("  -> " + SafeText.of(StreamsAdvice.of(group, status)));
        }
        StreamsAdvice.standbyShortage(streams).ifPresent(shortage -> {
            out.line(shortage);
            out.line("  -> " + StreamsAdvice.FOR_STANDBYS);
        });
        streams.subtopologies.forEach(this::printSubtopology);
        if (!streams.processes.isEmpty()) {
            printProcesses();
        }
        if (streams.subtopologies.stream().anyMatch(part -> !part.tasks.isEmpty())) {
            printTasks(memberNames);
        }
    }

    private void printSubtopology(DescribeGroups.Subtopology part) {
        long lag = part.tasks.stream().mapToLong(task -> task.lag).sum();
        boolean isUnknown = part.tasks.stream().anyMatch(task -> task.lagUnknown);
        out.line("subtopology " + SafeText.of(part.subtopologyId) + ": "
                + (part.tasks.isEmpty()
                        ? "no tasks yet"
                        : Amount.count(part.tasks.size(), "task") + ", lag " + Amount.countOrUnknown(lag, isUnknown)));
        printTopics("sources", part.sourceTopics);
        printTopics("repartition sources", part.repartitionSourceTopics);
        printTopics("repartition sinks", part.repartitionSinkTopics);
        printTopics("changelogs", part.changelogTopics);
    }

    private void printTopics(String role, List<String> topics) {
        if (!topics.isEmpty()) {
            out.line("  " + role + ": " + SafeText.of(String.join(", ", topics)));
        }
    }

    private void printProcesses() {
        TextTable table = new TextTable("PROCESS", "ENDPOINT", ">THREADS");
        streams.processes.forEach(
                process -> table.row(process.processId, process.endpoint.orElse("-"), process.memberIds.size()));
        table.printTo(out);
    }

    private void printTasks(Map<String, String> memberNames) {
        TextTable table = new TextTable("TASK", ">LAG", "PROCESS", "STANDBYS", "MEMBER");
        for (DescribeGroups.Subtopology part : streams.subtopologies) {
            for (DescribeGroups.Task task : part.tasks) {
                String standbys = task.standbyProcessIds.stream()
                        .map(StreamsReport::shortId)
                        .collect(Collectors.joining(","));
                table.row(
                        part.subtopologyId + "_" + task.partition,
                        Amount.countOrUnknown(task.lag, task.lagUnknown),
                        task.processId.map(StreamsReport::shortId).orElse("-"),
                        standbys.isEmpty() ? "-" : standbys,
                        task.memberId
                                .map(id -> memberNames.getOrDefault(id, id))
                                .orElse("-"));
            }
        }
        table.printTo(out);
    }

    private static String shortId(String processId) {
        return UUID.matcher(processId).replaceFirst("$1");
    }
}
