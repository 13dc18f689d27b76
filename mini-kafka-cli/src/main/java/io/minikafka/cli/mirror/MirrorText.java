package io.minikafka.cli.mirror;

import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.mirror.MirrorDescription;
import io.minikafka.common.mirror.MirrorState;
import io.minikafka.common.mirror.MirroredTopic;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Mirrors in words and tables for people. */
public final class MirrorText {
    private static final long LATELY_MS = 60_000;

    private MirrorText() {}

    static TextTable table(List<MirrorDescription> mirrors, boolean isForTerminal) {
        TextTable table = new TextTable("MIRROR", "SOURCE", "STATE", ">TOPICS", ">LAG", "LAST ERROR");
        for (MirrorDescription mirror : mirrors) {
            String lag = count(lagRecords(mirror));
            table.row(mirror.name, mirror.source, state(mirror, isForTerminal), mirror.topicCount, lag, error(mirror));
        }
        return table;
    }

    static void print(MirrorDescription mirror, Output out) {
        print(mirror, mirror.warnings, out);
    }

    /** For a mirror that is about to end: the advice of its obstacles would then only destroy records. */
    static void printWithoutObstacles(MirrorDescription mirror, Output out) {
        print(mirror, warningsWithoutObstacles(mirror), out);
    }

    static List<String> warningsWithoutObstacles(MirrorDescription mirror) {
        return mirror.warnings.stream()
                .filter(one -> !mirror.obstacles.contains(one))
                .toList();
    }

    private static void print(MirrorDescription mirror, List<String> warnings, Output out) {
        field(out, "mirror", mirror.name);
        field(out, "source", mirror.source);
        field(out, "topics", mirror.topicPattern.isEmpty() ? "all but internal ones" : mirror.topicPattern);
        field(
                out,
                "rate",
                mirror.bytesPerSecond == 0 ? "" : Amount.bytes(mirror.bytesPerSecond) + "/s for each broker");
        field(
                out,
                "state",
                state(mirror, out.isTerminal()) + (mirror.forced ? ", without waiting for the source" : ""));
        field(out, "waiting", mirror.waitingFor);
        field(out, "last contact", age(mirror.lastContactMs));
        field(out, "offsets copied", age(mirror.offsetsCopiedMs));
        field(out, "last error", mirror.lastError);
        warnings.forEach(warning -> field(out, mirror.obstacles.contains(warning) ? "obstacle" : "warning", warning));
        if (mirror.state.hasEnded() && !mirror.missing.isEmpty()) {
            mirror.missing.forEach(sentence -> field(out, "left behind", sentence));
            field(out, "note", "this mirror has ended, so only a new one can copy what is missing");
        }
        TextTable table =
                new TextTable("TOPIC", "STATE", ">PARTITIONS", ">LAG", ">BEHIND", ">LAST RECORD", "LAST ERROR");
        for (MirroredTopic topic : mirror.topics) {
            String lag = count(topic.lagRecords);
            String behind = topic.lagMs < 0 ? "-" : Amount.time(topic.lagMs);
            String last = age(topic.lastRecordMs);
            table.row(topic.name, state(topic, out.isTerminal()), topic.partitions, lag, behind, last, topic.lastError);
        }
        if (!mirror.topics.isEmpty()) {
            out.line("");
            table.printTo(out);
        }
    }

    /** A terminal gets the console's word for a mirror with an error. Scripts rely on the plain state. */
    private static String state(MirrorDescription mirror, boolean isForTerminal) {
        boolean fails = mirror.state == MirrorState.RUNNING && !mirror.lastError.isEmpty();
        return fails && isForTerminal ? "failing" : word(mirror.state);
    }

    private static String state(MirroredTopic topic, boolean isForTerminal) {
        boolean fails = topic.state == MirroredTopic.State.COPYING && !topic.lastError.isEmpty();
        return fails && isForTerminal ? "failing" : word(topic.state);
    }

    /** Such as {@code running, 1,200 records behind}. */
    public static String status(MirrorDescription mirror) {
        long lag = mirror.state == MirrorState.SEALING ? -1 : lagRecords(mirror);
        return word(mirror.state) + (lag < 0 ? "" : ", " + Amount.count(lag, "record") + " behind");
    }

    /** Why the mirror does not get on. Empty if it does. */
    static String obstacle(MirrorDescription mirror) {
        return mirror.waitingFor.isEmpty() ? error(mirror) : "waiting: " + mirror.waitingFor;
    }

    /** A promotion cannot tell a producer that has written only once, or pauses for minutes, from one that has stopped. */
    static Optional<String> latelyWritten(MirrorDescription mirror) {
        return mirror.topics.stream()
                .filter(topic -> topic.lastRecordMs > System.currentTimeMillis() - LATELY_MS)
                .max(Comparator.comparingLong(topic -> topic.lastRecordMs))
                .map(topic -> "topic " + topic.name + " was written within the last minute; make sure that no producer"
                        + " still runs at the source, because its records are no longer copied");
    }

    /** The mirror's own, else that of its first topic that has one. Empty if there is none. */
    public static String error(MirrorDescription mirror) {
        Stream<String> ofTopics = mirror.topics.stream()
                .filter(topic -> !topic.lastError.isEmpty())
                .map(topic -> topic.name + ": " + topic.lastError);
        return mirror.lastError.isEmpty() ? ofTopics.findFirst().orElse("") : mirror.lastError;
    }

    /** Of all topics together; -1 if one is not known, or there is none. */
    static long lagRecords(MirrorDescription mirror) {
        return mirror.topics.stream()
                .filter(topic -> topic.state != MirroredTopic.State.DELETED_AT_SOURCE)
                .mapToLong(topic -> topic.lagRecords)
                .reduce((sum, lag) -> sum < 0 || lag < 0 ? -1 : sum + lag)
                .orElse(-1);
    }

    private static void field(Output out, String name, String value) {
        if (!value.isEmpty()) {
            out.line(String.format("%-16s%s", name, SafeText.of(value)));
        }
    }

    static String word(Enum<?> state) {
        return state.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    static String count(long records) {
        return records < 0 ? "-" : Amount.count(records);
    }

    private static String age(long timeMs) {
        return timeMs < 0 ? "-" : Amount.time(Math.max(0, System.currentTimeMillis() - timeMs)) + " ago";
    }
}
