package io.minikafka.cli.copy;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.records.Retention;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.consumer.ConsumerRecord;
import java.util.EnumSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/** Finds, once for each cause, what needs consent: the target would not keep the records, their timestamps or their order. */
final class CopyWarnings {
    private enum Cause {
        AGE,
        SIZE,
        KEYS,
        TIMESTAMPS,
        LATE
    }

    private final CopyJob job;
    private final TargetTopic target;
    private final Placement placement;
    private final Retention retention;
    private final Consumer<String> output;
    private final Set<Cause> given = EnumSet.noneOf(Cause.class);
    private final long nowMs = System.currentTimeMillis();
    private long oldestMs = Long.MAX_VALUE;
    private boolean stops;

    CopyWarnings(CopyJob job, TargetTopic target, Placement placement, Consumer<String> output) {
        this.job = job;
        this.target = target;
        this.placement = placement;
        this.retention = new Retention(job.target(), target.configs());
        this.output = output;
    }

    boolean hasWarned() {
        return !given.isEmpty();
    }

    /** From now on a new cause ends the run, because nobody has agreed to it. */
    void stopAtNext() {
        stops = true;
    }

    void late(ConsumerRecord<byte[], byte[]> record) {
        warn(
                Cause.LATE,
                nameOf(record) + " is older than --until but follows a newer record, so only a later run would copy it;"
                        + " --where 'timestamp < timestamp(\"TIME\")' instead selects by timestamp alone");
    }

    void check(ConsumerRecord<byte[], byte[]> record) {
        if (target.replacesTimestamps()) {
            warn(
                    Cause.TIMESTAMPS,
                    "the records get new timestamps, because " + job.target()
                            + " has message.timestamp.type=LogAppendTime");
        }
        if (!given.contains(Cause.AGE) && record.timestamp() >= 0 && record.timestamp() < oldestMs) {
            oldestMs = record.timestamp();
            retention
                    .ofTimestamp(oldestMs, nowMs)
                    .filter(problem -> !lifts("retention.ms"))
                    .ifPresent(problem -> warn(Cause.AGE, nameOf(record) + " " + problem));
        }
        if (!given.contains(Cause.KEYS)
                && placement.partitionOf(record, job.sourcePartitions()) != record.partition()) {
            warn(
                    Cause.KEYS,
                    nameOf(record) + " is not in the partition that the hash of its key gives, so its producer chose"
                            + " another way or the topic has grown since; if a key is in several partitions, its records"
                            + " can change their order, and compaction can then keep an older one");
        }
    }

    /** @param bytes what this run is estimated to write to a target partition */
    void checkExpected(int partition, long bytes) {
        checkSize(partition, bytes, "writes about ");
    }

    /** @param bytes what this run has written to a target partition so far */
    void checkWritten(int partition, long bytes) {
        checkSize(partition, bytes, "writes at least ");
    }

    private void checkSize(int partition, long bytes, String writes) {
        OptionalLong limit = target.retentionBytes();
        if (limit.isPresent() && bytes > limit.getAsLong() && !lifts("retention.bytes")) {
            warn(
                    Cause.SIZE,
                    "the copy " + writes + Amount.bytes(bytes) + " to " + job.to(partition) + ", which keeps "
                            + Amount.bytes(limit.getAsLong())
                            + ", so retention may delete its first records within minutes;"
                            + " mini-kafka configs set " + job.target() + " retention.bytes=-1 keeps them");
        }
    }

    private boolean lifts(String config) {
        boolean isLifted = target.lift(config);
        if (isLifted) {
            output.accept("the new topic gets " + config + "=-1, because retention would delete records of the copy");
        }
        return isLifted;
    }

    private void warn(Cause cause, String text) {
        if (given.add(cause)) {
            if (stops) {
                throw CliException.failed("the copy has stopped: " + text, "--yes accepts that; " + TopicsCopy.AGAIN);
            }
            output.accept(text);
        }
    }

    private static String nameOf(ConsumerRecord<byte[], byte[]> record) {
        return "the record at " + record.topicPartition() + ":" + record.offset();
    }
}
