package io.minikafka.cli.copy;

import io.minikafka.cli.records.Retention;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.consumer.ConsumerRecord;
import java.util.EnumSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/** Warns, once for each cause, if the target would not keep the records that are copied, or not in their order. */
final class CopyWarnings {
    private enum Cause {
        AGE,
        SIZE,
        KEYS
    }

    private final CopyJob job;
    private final TargetTopic target;
    private final Placement placement;
    private final Retention retention;
    private final Consumer<String> output;
    private final Set<Cause> given = EnumSet.noneOf(Cause.class);
    private final long nowMs = System.currentTimeMillis();
    private long oldestMs = Long.MAX_VALUE;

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

    void check(ConsumerRecord<byte[], byte[]> record) {
        if (!given.contains(Cause.AGE) && record.timestamp() >= 0 && record.timestamp() < oldestMs) {
            oldestMs = record.timestamp();
            retention
                    .ofTimestamp(oldestMs, nowMs)
                    .ifPresent(problem -> warn(Cause.AGE, nameOf(record) + " " + problem + orOption("retention.ms")));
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
        if (limit.isPresent() && bytes > limit.getAsLong()) {
            warn(
                    Cause.SIZE,
                    "the copy " + writes + Amount.bytes(bytes) + " to " + job.to(partition) + ", which keeps "
                            + Amount.bytes(limit.getAsLong())
                            + ", so retention may delete its first records within minutes;"
                            + " mini-kafka configs set " + job.target() + " retention.bytes=-1 keeps them"
                            + orOption("retention.bytes"));
        }
    }

    private String orOption(String config) {
        return target.exists() ? "" : ", and so does --config " + config + "=-1";
    }

    private void warn(Cause cause, String text) {
        if (given.add(cause)) {
            output.accept(text);
        }
    }

    private static String nameOf(ConsumerRecord<byte[], byte[]> record) {
        return "the record at " + record.topicPartition() + ":" + record.offset();
    }
}
