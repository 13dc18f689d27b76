package io.minikafka.cli.mirror;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.mirror.TopicVerdict.Result;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Progress;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.VerifyMirror;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.JsonObject;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** {@code mirror verify}. The leaders compare, because only brokers can log in at the source. This command asks for each step. */
final class MirrorVerify {
    /** A step that fails for a passing reason, such as an election, is repeated for so long. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(15);

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Streams streams;
    private final CommonOptions common;
    private final String name;
    private final boolean assumesCompaction;
    private long bytesPerSecond;
    private long allOffsets;
    private long doneOffsets;

    MirrorVerify(Streams streams, CommonOptions common, String name, boolean assumesCompaction) {
        this.assumesCompaction = assumesCompaction;
        this.streams = streams;
        this.common = common;
        this.name = name;
    }

    /** @param named empty for all topics */
    void run(List<String> named) {
        try (Mirrors mirrors = new Mirrors(streams, common, "verify")) {
            bytesPerSecond = mirrors.get(name).bytesPerSecond;
            List<TopicVerdict> topics = ask(mirrors, VerifyMirror.Request.plan(name, named))
                    .list("topics", planned -> new TopicVerdict(planned, assumesCompaction));
            if (topics.isEmpty()) {
                throw CliException.failed("mirror " + name + " has no topic to compare", "");
            }
            allOffsets = topics.stream()
                    .flatMap(topic -> topic.partitions.stream())
                    .mapToLong(one -> one.int64("sourceEndOffset") - one.int64("sourceStartOffset"))
                    .sum();
            streams.interrupts().defer(); // each step sees it
            Progress progress = new Progress(streams);
            try {
                topics.forEach(topic -> topic.partitions.forEach(one -> compare(mirrors, topic, one, progress)));
            } finally {
                progress.clear();
                print(topics);
            }
            conclude(topics);
        }
    }

    private void compare(Mirrors mirrors, TopicVerdict topic, JsonObject planned, Progress progress) {
        TopicPartition partition = new TopicPartition(topic.name, planned.int32("partition"));
        long start = planned.int64("sourceStartOffset");
        long end = planned.int64("sourceEndOffset");
        long doneBefore = doneOffsets;
        long offset = 0; // the copy may begin before the source
        JsonObject step;
        do {
            progress.show(() -> Progress.bar(doneOffsets, allOffsets) + "  " + SafeText.of(partition.toString()));
            long beginNanos = System.nanoTime();
            step = ask(mirrors, VerifyMirror.Request.step(name, new VerifyMirror.Range(partition, offset, end)));
            topic.add(partition.partition(), step);
            offset = step.int64("nextOffset");
            doneOffsets = doneBefore + Math.max(0, offset - start);
            if (bytesPerSecond > 0) {
                waitUntil(beginNanos + TimeUnit.SECONDS.toNanos(step.int64("fetchedBytes")) / bytesPerSecond);
            }
        } while (!step.bool("done", false));
        doneOffsets = doneBefore + end - start;
    }

    private JsonObject ask(Mirrors mirrors, VerifyMirror.Request request) {
        long deadlineNanos = System.nanoTime() + PATIENCE_NANOS;
        while (true) {
            requireNoInterrupt();
            try {
                return mirrors.verify(request);
            } catch (CliException e) {
                if (!(e.getCause() instanceof BrokerException cause) || !cause.retriable()) {
                    throw e;
                }
                if (System.nanoTime() - deadlineNanos > 0) {
                    throw new CliException(ExitCode.FAILED, "the comparison has failed: " + cause.getMessage(), "", e);
                }
            }
            waitUntil(System.nanoTime() + PAUSE_NANOS);
        }
    }

    private void waitUntil(long dueNanos) {
        while (dueNanos - System.nanoTime() > 0) {
            requireNoInterrupt();
            LockSupport.parkNanos(Math.min(PAUSE_NANOS, dueNanos - System.nanoTime()));
        }
    }

    private void requireNoInterrupt() {
        if (streams.interrupts().happened()) {
            throw Interrupts.stopped(
                    "stopped before everything was compared, after " + Amount.count(doneOffsets) + " of "
                            + Amount.count(allOffsets, "offset"),
                    "run the command again, which starts from the beginning");
        }
    }

    private void print(List<TopicVerdict> topics) {
        if (common.json()) {
            topics.forEach(topic -> streams.out().json(topic.json()));
        } else {
            TextTable table = new TextTable("TOPIC", "RESULT", ">EQUAL RECORDS", ">LEFT OUT");
            topics.forEach(topic -> table.row(
                    topic.name,
                    topic.result().text,
                    Amount.count(topic.equalRecords()),
                    Amount.count(topic.leftOutCount())));
            table.printTo(streams.out());
            streams.out().line("");
            topics.stream().flatMap(topic -> topic.sentences().stream()).forEach(streams::say);
        }
        streams.out().flush();
    }

    private void conclude(List<TopicVerdict> topics) {
        long failed = topics.stream().filter(topic -> topic.result().fails()).count();
        if (failed > 0) {
            boolean differs = topics.stream().anyMatch(topic -> topic.result() == Result.DIFFERENT);
            throw CliException.failed(
                    "mirror " + name + (differs ? " differs from its source: " : " is not verified: ") + failed + " of "
                            + Amount.count(topics.size(), "topic") + " failed",
                    differs
                            ? "docs/operate/migrate.md says what to do, under \"Verifying a copy\""
                            : "the reasons are listed above, and mini-kafka mirror describe " + name
                                    + " shows the state of each topic");
        }
        if (!common.json()) {
            long equal = topics.stream().mapToLong(TopicVerdict::equalRecords).sum();
            long leftOut = topics.stream().mapToLong(TopicVerdict::leftOutCount).sum();
            streams.say("mirror " + name + " has no difference in " + Amount.count(equal, "record") + "; "
                    + (leftOut == 0 ? "nothing was left out" : Amount.count(leftOut) + " could not be compared"));
        }
    }
}
