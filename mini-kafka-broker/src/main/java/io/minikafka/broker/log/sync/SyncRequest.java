package io.minikafka.broker.log.sync;

import io.minikafka.broker.storage.FileSystem;

/** A log's request for a sync. Whoever takes it calls exactly one of these methods, with a way to make the records durable. */
interface SyncRequest {
    /** Runs {@code how} on this thread, and ends the request. */
    void sync(FileSystem.Change how);

    /** Runs {@link #sync} on a flush thread. */
    void syncLater(FileSystem.Change how);
}
