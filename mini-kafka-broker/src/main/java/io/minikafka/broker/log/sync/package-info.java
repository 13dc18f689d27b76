/**
 * Decides when the batches of a log are on the disk. Each log has one {@link io.minikafka.broker.log.sync.LogDurability},
 * and the logs of a data directory have one {@link io.minikafka.broker.log.sync.SharedSyncs}, which owns their journal.
 *
 * <h2>Offsets</h2>
 *
 * <pre>
 * recovery point ≤ synced ≤ durable ≤ stored ≤ log end
 *
 * recovery point  Batches, indexes and epochs are on the disk. Recovery begins here.      LogFlusher
 * synced          The segments have the batches on the disk.                              SegmentSync
 * durable         The segments or the journal have them, so they survive a power cut.     SegmentSync
 * stored          They are as safe as the flush policy demands, and may be committed.     FlushScheduler
 * log end         They are in the page cache, and followers can read them.                LogWriter
 * </pre>
 *
 * While a log is open, these offsets only grow, except that a stricter flush policy lowers the stored offset. A truncation closes
 * the log and opens it again. The start offset has no place in this order, because records can be deleted before they are synced.
 * A checkpoint stores the first two offsets as a {@link io.minikafka.broker.log.sync.FlushProgress}.
 *
 * <h2>Routes</h2>
 *
 * A small append copies its batches into the open {@code Round} of {@code GroupCommit}, which writes one round after the other to the
 * {@code Journal}. A round starts when the appending loop has done its queued work. While the disk proves fast, that loop syncs the round
 * itself; otherwise the journal's thread does. After a large append, {@code FlushScheduler} has {@code SegmentSync} sync the log's own segments on a
 * flush thread. {@code SyncRoutes} makes both choices, and either route only has to raise the durable offset: {@code FlushScheduler} then
 * completes the futures in its {@code OffsetWaits}. A failed round leaves its appends to the other route. A failed fsync
 * of a segment takes the log {@link io.minikafka.broker.log.sync.OutOfService}.
 *
 * <h2>Locks</h2>
 *
 * A thread that holds a lock takes only locks on later lines. Only those with a star are held during an fsync, so appends take none of them.
 *
 * <pre>
 * LogFlusher.flushLock *
 * LogFiles.lock *
 * Journal.releasing *    JournaledLog.leaving *
 * SegmentSync.syncLock *    Journal.lock *     (never both)
 * FileSupply.lock *
 * LogWriter.appendLock
 * JournaledLog.lock
 * FlushScheduler.waiting
 * GroupCommit.lock    SharedSyncs.creating
 * </pre>
 *
 * Futures complete, and listeners run, on the thread that synced, so they must not block. It then holds no lock below the third line.
 */
package io.minikafka.broker.log.sync;
