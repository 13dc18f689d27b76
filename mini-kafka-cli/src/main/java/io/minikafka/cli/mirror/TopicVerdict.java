package io.minikafka.cli.mirror;

import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.mirror.LeftOut;
import io.minikafka.common.rpc.JsonObject;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** What {@code mirror verify} has found out about one topic. */
final class TopicVerdict {
    enum Result {
        /** Nothing was left out, up to the end that the source had when the command began. */
        EQUAL("equal"),
        EQUAL_WHERE_COMPARED("equal where compared"),
        /** The two sides have no record in common, for a legitimate reason. */
        NOTHING_TO_COMPARE("nothing to compare"),
        /** It is not copied, or not completely, or records may be lost, or the comparison has failed. */
        NOT_VERIFIED("not verified"),
        DIFFERENT("different");

        final String text;

        Result(String text) {
            this.text = text;
        }

        boolean fails() {
            return this == NOT_VERIFIED || this == DIFFERENT;
        }
    }

    final String name;
    /** As the plan has them. */
    final List<JsonObject> partitions;

    private final boolean assumesCompaction;
    private final List<String> problems;
    private final List<JsonObject> differences = new ArrayList<>();
    private final Map<LeftOut, Long> leftOut = new EnumMap<>(LeftOut.class);
    private long equalRecords;
    private int finishedPartitions;

    /**
     * @param planned an element of the topics of a plan
     * @param assumesCompaction whether the user accepts records of a compacted topic that only one side has
     */
    TopicVerdict(JsonObject planned, boolean assumesCompaction) {
        this.assumesCompaction = assumesCompaction;
        this.name = planned.string("name");
        this.partitions = planned.list("partitions", partition -> partition);
        this.problems = planned.strings("problems");
    }

    /** Adds the result of one step. */
    void add(int partition, JsonObject step) {
        equalRecords += step.int64("equalRecords");
        step.list("leftOut", one -> one)
                .forEach(one -> leftOut.merge(one.oneOf("reason", LeftOut.class), one.int64("count"), Long::sum));
        if (step.has("difference")) {
            differences.add(step.object("difference").with("partition", (long) partition));
        }
        finishedPartitions += step.bool("done", false) ? 1 : 0;
    }

    Result result() {
        if (!differences.isEmpty()) {
            return Result.DIFFERENT;
        }
        if (!allProblems().isEmpty()) {
            return Result.NOT_VERIFIED;
        }
        if (leftOut.isEmpty()) {
            return Result.EQUAL;
        }
        return equalRecords > 0 ? Result.EQUAL_WHERE_COMPARED : Result.NOTHING_TO_COMPARE;
    }

    private List<String> allProblems() {
        List<String> all = new ArrayList<>(problems);
        if (finishedPartitions < partitions.size()) {
            all.add("the comparison was not finished");
        } else if (equalRecords == 0 && leftOut.containsKey(LeftOut.LAG)) {
            all.add("none of the source's records is copied yet");
        }
        long oneSided = leftOut.getOrDefault(LeftOut.COMPACTED_HERE, 0L)
                + leftOut.getOrDefault(LeftOut.COMPACTED_AT_SOURCE, 0L);
        if (oneSided > 0 && !assumesCompaction) {
            all.add("only one side has " + Amount.count(oneSided, "record")
                    + ", and the comparison cannot tell compaction from a loss; --assume-compacted accepts that");
        }
        return all;
    }

    long equalRecords() {
        return equalRecords;
    }

    long leftOutCount() {
        return leftOut.values().stream().mapToLong(Long::longValue).sum();
    }

    /** A sentence for each difference, each problem, and each reason for which something was left out. */
    List<String> sentences() {
        List<String> all = new ArrayList<>();
        differences.forEach(one -> all.add("topic " + name + ", partition " + one.int64("partition")
                + ", differs at offset " + one.int64("offset") + ": " + one.string("reason")));
        allProblems().forEach(problem -> all.add("topic " + name + " is not verified: " + problem));
        leftOut.forEach((reason, count) -> all.add("left out of topic " + name + ": " + explain(reason, count)));
        return all;
    }

    private static String explain(LeftOut reason, long count) {
        String offsets = Amount.count(count, "offset");
        String records = Amount.count(count, "record");
        return switch (reason) {
            case LAG -> offsets + " that the mirror has not copied yet";
            case BEFORE_COPY -> offsets + " before the start of the copy, which was created with --since";
            case DELETED_AT_SOURCE -> offsets + " that the source has deleted already";
            case COMPACTED_HERE -> records + " that only the source has, possibly because of compaction here";
            case COMPACTED_AT_SOURCE ->
                records + " that only the copy has, possibly because of compaction at the source";
        };
    }

    JsonObject json() {
        return JsonObject.EMPTY
                .with("topic", name)
                .with("result", result().name())
                .with("equalRecords", equalRecords)
                .with(
                        "leftOut",
                        leftOut.entrySet().stream()
                                .map(one -> JsonObject.EMPTY
                                        .with("reason", one.getKey().name())
                                        .with("count", one.getValue()))
                                .toList())
                .with("differences", differences)
                .with("problems", allProblems());
    }
}
