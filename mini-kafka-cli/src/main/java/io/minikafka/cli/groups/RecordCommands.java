package io.minikafka.cli.groups;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.failure.ShellWord;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.PartitionLag;
import java.util.ArrayList;
import java.util.List;

/** The commands that show and skip the records at which a group may be stuck. They connect as the running command does. */
public final class RecordCommands {
    private static final int MOST_RECORDS = 10;

    private final String groupId;
    private final String connection;
    private final List<DescribeGroups.Problem> stuck;

    public RecordCommands(String groupId, DescribeGroups.Verdict verdict, CommonOptions common) {
        this.groupId = groupId;
        this.connection = common.connectionArguments();
        this.stuck = verdict.problems.stream()
                .filter(problem -> problem.offset >= 0 && (isStall(problem) || problem.code.equals("not_committing")))
                .limit(MOST_RECORDS)
                .toList();
    }

    /** Each command has a line of its own, below a heading. */
    List<String> lines(List<PartitionLag> partitions) {
        List<String> lines = new ArrayList<>();
        if (!stuck.isEmpty()) {
            lines.add(stuck.size() == 1 ? "To see the record, run:" : "To see the first unread records, run:");
            stuck.forEach(problem -> lines.add("  " + show(problem)));
        }
        // A partition without a commit is not offered: its consumer may have begun at the end, and would go back.
        List<DescribeGroups.Problem> stalls =
                stuck.stream().filter(RecordCommands::isStall).toList();
        if (!stalls.isEmpty()) {
            lines.add(
                    stalls.size() == 1
                            ? "To skip that record, stop the consumers and run:"
                            : "To skip one of them, stop the consumers and run only its command:");
            for (DescribeGroups.Problem problem : stalls) {
                lines.add("  " + skip(problem));
                partitions.stream()
                        .filter(lag -> lag.partition.equals(problem.partition) && lag.committedOffset < problem.offset)
                        .forEach(lag -> lines.add("    The group is at offset " + lag.committedOffset
                                + ". If a read_uncommitted consumer is stuck at an aborted record, use --to "
                                + problem.offset + ", which keeps the record at that offset."));
            }
        }
        return lines;
    }

    /** Continues the advice in a single line. */
    public String brief() {
        if (stuck.isEmpty()) {
            return "";
        }
        return stuck.stream().anyMatch(RecordCommands::isStall)
                ? ". For the commands that show and skip it, run: " + command("groups describe", groupId, "")
                : ". To see the record, run: " + show(stuck.get(0));
    }

    private static boolean isStall(DescribeGroups.Problem problem) {
        return problem.code.equals("stalled") || problem.code.equals("not_moving");
    }

    private String show(DescribeGroups.Problem problem) {
        return command(
                "consume",
                problem.partition.topic(),
                " -p " + problem.partition.partition() + " --from " + problem.offset + " -n 1");
    }

    private String skip(DescribeGroups.Problem problem) {
        String topic = problem.partition.topic();
        return command(
                "groups reset-offsets",
                groupId,
                (topic.startsWith("-") ? " --topic=" : " --topic ") + topic + ":" + problem.partition.partition()
                        + " --to " + (problem.offset + 1) + " --forward-only");
    }

    /** A name that looks like an option comes last. */
    private String command(String words, String name, String options) {
        return "mini-kafka " + words
                + (name.startsWith("-")
                        ? options + connection + " -- " + ShellWord.of(name)
                        : " " + ShellWord.of(name) + options + connection);
    }
}
