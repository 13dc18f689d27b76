package io.minikafka.cli.records;

import io.minikafka.common.TopicPartition;
import io.minikafka.consumer.ConsumerRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Gives the records of another source, and runs an action whenever that has had none for some time. */
final class WatchedSource implements Source {
    private final Source source;
    private final Duration quiet;
    private final Runnable whenQuiet;
    private long quietSinceNanos = System.nanoTime();

    WatchedSource(Source source, Duration quiet, Runnable whenQuiet) {
        this.source = source;
        this.quiet = quiet;
        this.whenQuiet = whenQuiet;
    }

    @Override
    public List<ConsumerRecord<byte[], byte[]>> next() {
        List<ConsumerRecord<byte[], byte[]>> records = source.next();
        long nowNanos = System.nanoTime();
        if (!records.isEmpty()) {
            quietSinceNanos = nowNanos;
        } else if (nowNanos - quietSinceNanos > quiet.toNanos()) {
            quietSinceNanos = nowNanos;
            whenQuiet.run();
        }
        return records;
    }

    @Override
    public boolean isDone() {
        return source.isDone();
    }

    @Override
    public long remaining() {
        return source.remaining();
    }

    @Override
    public void processed(Map<TopicPartition, Long> nextOffsets) {
        source.processed(nextOffsets);
    }

    @Override
    public void commit() {
        source.commit();
    }
}
