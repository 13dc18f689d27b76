package io.minikafka.broker.log.sync;

import io.minikafka.broker.storage.FileSystem;

/** A log's request for a sync. Whoever takes it ends it with {@link #sync} or {@link #syncLater}. */
interface SyncRequest {
    /** Runs {@code how} on this thread, and ends the request. */
    void sync(FileSystem.Change how);

    /** Runs {@link #sync} on a flush thread. */
    void syncLater(FileSystem.Change how);

    /** Makes a new request, for records that the journal took and could not write. */
    void requestAgain();
}
