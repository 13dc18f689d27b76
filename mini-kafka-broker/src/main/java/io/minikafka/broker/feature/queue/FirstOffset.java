package io.minikafka.broker.feature.queue;

import io.minikafka.broker.feature.queue.core.Position;
import io.minikafka.broker.topic.config.QueueTopics;
import io.minikafka.broker.topic.config.ShareSettings;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Finds where a group begins in a partition for which it has no position yet. On the thread of the queues. */
final class FirstOffset {
    private final LeaderGroup group;
    private final LeaderLog log;
    private long latest = -1; // the end of the partition when the first worker asked

    FirstOffset(LeaderGroup group, LeaderLog log) {
        this.group = group;
        this.log = log;
    }

    /** Notes the end of the partition, at the first call that succeeds. It fails while a new leader does not know the end. */
    long noteEnd() {
        latest = latest < 0 ? log.partition().latestOffset(log.isolation()) : latest;
        return latest;
    }

    /**
     * Calls {@link #noteEnd}, and returns a function that any thread may call. The function finds the group's first offset, or -1
     * if the stored position has begun already.
     */
    Function<Position, CompletableFuture<Long>> finder() {
        long end = noteEnd();
        long timestamp = startTimestamp();
        return stored -> stored.hasBegun() || timestamp < 0
                ? CompletableFuture.supplyAsync(
                        () -> stored.hasBegun() ? -1 : log.offsetAt(timestamp, end), Runnable::run)
                : log.partition()
                        .records()
                        .loadOffsetForTimestamp(timestamp)
                        .thenApplyAsync(loaded -> log.offsetAt(timestamp, end), group.context.worker());
    }

    /** A group that the topic names in {@code retention.consumed.by} begins at the earliest record. */
    private long startTimestamp() {
        boolean isNamed = group.context
                .metadata()
                .image()
                .topic(log.partition().id().topic())
                .filter(topic -> QueueTopics.consumedBy(topic).contains(group.id))
                .isPresent();
        return isNamed
                ? ShareSettings.EARLIEST
                : group.settings().startTimestamp(group.context.clock().millis());
    }
}
