package io.minikafka.consumer.listener;

import io.minikafka.common.TopicPartition;
import io.minikafka.consumer.ownership.Amount;

/** How much more the buffer takes at one moment. */
final class Room {
    final boolean hasIdleHandler;
    private final Shares records;
    private final Shares bytes;

    Room(Shares records, Shares bytes, boolean hasIdleHandler) {
        this.records = records;
        this.bytes = bytes;
        this.hasIdleHandler = hasIdleHandler;
    }

    int unfinished(TopicPartition partition) {
        return (int) records.used(partition);
    }

    int of(TopicPartition partition) {
        return bytesOf(partition) > 0 ? (int) records.room(partition) : 0;
    }

    long bytesOf(TopicPartition partition) {
        return bytes.room(partition);
    }

    Amount ofAll() {
        return new Amount((int) records.roomOfAll(), bytes.roomOfAll());
    }
}
