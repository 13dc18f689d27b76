package io.minikafka.broker.log.sync;

import io.minikafka.broker.stats.DiskStats;
import io.minikafka.broker.storage.FileSystem;
import java.time.InstantSource;
import java.util.concurrent.Executor;

/**
 * What the syncs of all logs of a broker use.
 *
 * @param threads run the fsyncs of the flush policy
 * @param storage releases the files of the journal
 */
public record SyncContext(
        FileSystem files, InstantSource clock, FlushThreads threads, Executor storage, DiskStats stats) {}
