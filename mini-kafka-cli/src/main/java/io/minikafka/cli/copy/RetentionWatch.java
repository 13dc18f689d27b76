package io.minikafka.cli.copy;

import io.minikafka.cli.records.Retention;
import io.minikafka.consumer.ConsumerRecord;
import java.util.function.Consumer;

/** Warns once if the target's retention would delete the records that are copied. */
final class RetentionWatch implements Consumer<ConsumerRecord<byte[], byte[]>> {
    private final TargetTopic target;
    private final Retention retention;
    private final Consumer<String> warnings;
    private final long nowMs = System.currentTimeMillis();
    private long oldestMs = Long.MAX_VALUE;
    private boolean hasWarned;

    RetentionWatch(CopyJob job, TargetTopic target, Consumer<String> warnings) {
        this.target = target;
        this.retention = new Retention(job.target(), target.configs());
        this.warnings = warnings;
    }

    @Override
    public void accept(ConsumerRecord<byte[], byte[]> record) {
        if (!hasWarned && record.timestamp() >= 0 && record.timestamp() < oldestMs) {
            oldestMs = record.timestamp();
            retention.ofTimestamp(oldestMs, nowMs).ifPresent(problem -> {
                hasWarned = true;
                warnings.accept("the record at " + record.topicPartition() + ":" + record.offset() + " " + problem
                        + (target.exists() ? "" : ", and so does --config retention.ms=-1"));
            });
        }
    }

    boolean hasWarned() {
        return hasWarned;
    }
}
