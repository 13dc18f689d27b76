package io.minikafka.broker.log.recovery;

import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.log.sync.LogDurability;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.NavigableMap;

/**
 * All that this package may do with a log that is open. It can neither append records nor remove any.
 *
 * <p>Threads: any.
 */
public interface CheckedLog {
    TopicPartition partition();

    Path folder();

    FileSystem files();

    LogConfig config();

    InstantSource clock();

    LogView view();

    /** A copy of the leader epochs, by their first offsets. */
    NavigableMap<Long, Integer> epochs();

    /** The segments have the batches before this offset on the disk. */
    long syncedOffset();

    /** Says whether the log is in service, and takes it out. */
    LogDurability durability();

    boolean isClosed();

    /** Changes a file, and returns false instead if the log is closed. */
    boolean whileOpen(FileSystem.Change change) throws IOException;

    /** Runs a slow task. Returns false if the storage thread takes no more tasks now. */
    boolean onStorageThread(Runnable task);

    /** Retains a segment, and ends it if it is the active one. Returns false if it was deleted, or the log is closed. */
    boolean retainClosed(Segment segment) throws IOException;

    /** From now on, the log keeps its {@link StartMark} up to date. */
    void keepStartMark();

    /** The next appends may have to wait for the disk. */
    void expectWaits();
}
