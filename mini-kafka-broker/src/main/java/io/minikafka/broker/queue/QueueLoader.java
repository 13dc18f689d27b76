package io.minikafka.broker.queue;

import io.minikafka.broker.group.QueueStore;
import io.minikafka.broker.topic.QueueTopics;
import io.minikafka.broker.topic.ShareSettings;
import io.minikafka.common.error.BrokerException;
import java.util.concurrent.CompletableFuture;

/** Gets the stored state of one queue, and finds its start if it is new. It tries again while the coordinator is missing. */
final class QueueLoader {
    private final LedGroup group;
    private final LedQueue queue;
    private final String host;
    private long latest = -1; // the end of the partition when the first worker asked

    private record Found(QueueStore.Loaded stored, long startIfNew) {}

    QueueLoader(LedGroup group, LedQueue queue, String host) {
        this.group = group;
        this.queue = queue;
        this.host = host;
    }

    void load() {
        if (queue.isDropped()) {
            return;
        }
        long stamp = group.writer.nextStamp();
        group.thread.after(this::find, found -> loaded(found, stamp), this::failed);
    }

    private void loaded(Found found, long stamp) {
        try {
            queue.loaded(found.stored, found.startIfNew, stamp);
        } catch (RuntimeException | Error e) { // or it would be loading for as long as workers ask
            queue.fail(BrokerException.of(e));
            throw e;
        }
    }

    private CompletableFuture<Found> find() {
        latest = latest < 0 ? queue.partition.latestOffset(queue.log.isolation()) : latest;
        long timestamp = startTimestamp();
        return group.context
                .store()
                .load(group.id, queue.id, queue.log.leaderEpoch(), host)
                .thenCompose(stored -> withStart(stored, timestamp));
    }

    /** A group for which the topic keeps its records begins at the first one. */
    private long startTimestamp() {
        boolean isNamed = group.context
                .metadata()
                .image()
                .topic(queue.id.partition.topic())
                .filter(topic -> QueueTopics.consumedBy(topic).contains(group.id))
                .isPresent();
        return isNamed
                ? ShareSettings.EARLIEST
                : group.settings().startTimestamp(group.context.clock().millis());
    }

    private CompletableFuture<Found> withStart(QueueStore.Loaded stored, long timestamp) {
        boolean hasBegun = stored.head().position().hasBegun();
        return CompletableFuture.supplyAsync(
                () -> new Found(stored, hasBegun ? -1 : queue.log.offsetAt(timestamp, latest)),
                hasBegun || timestamp < 0 ? Runnable::run : group.context.worker());
    }

    private void failed(BrokerException failure) {
        switch (failure.code()) {
            case GROUP_ID_NOT_FOUND, INVALID_GROUP_ID, GROUP_MAX_SIZE_REACHED, UNSUPPORTED_VERSION ->
                queue.fail(failure);
            case FENCED_LEADER_EPOCH -> queue.fail(queue.log.deposed());
            default -> {
                group.all.warn("Group " + group.id + " cannot load " + queue.id.partition + " yet", failure);
                group.thread.later(this::load, QueueWriter.RETRY_MS);
            }
        }
    }
}
