package io.minikafka.consumer.listener;

import io.minikafka.common.TopicPartition;

/** How many more records the buffer takes at one moment. */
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

    /** The size of records is not known in advance, so those of one poll may exceed the limit of bytes. */
    int of(TopicPartition partition) {
        return bytes.room(partition) > 0 ? (int) records.room(partition) : 0;
    }

    int ofAll() {
        return (int) records.roomOfAll();
    }
}
