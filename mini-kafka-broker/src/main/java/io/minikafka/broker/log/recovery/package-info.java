/**
 * Finds out what a crash or a bad disk has done to a log, and keeps readers from meeting it unnoticed. Three things can be wrong:
 *
 * <ul>
 *   <li><em>An interrupted append</em> after the synced offset is normal after a crash. Recovery cuts it off.
 *   <li><em>Derived files</em>, such as indexes, are rebuilt from the batches.
 *   <li><em>Batches that had been on the disk</em> are corrupt or missing. That is {@link io.minikafka.broker.log.recovery.Damage}.
 *       It is pending while another replica may have the records, and lost otherwise. The only replica also reports a missing
 *       segment as a {@link io.minikafka.broker.log.recovery.Gap}. Records that recovery has removed are a {@code Loss}, in the package {@code log.loss}.
 * </ul>
 *
 * <h2>When a log is opened</h2>
 *
 * {@code LogManager} and {@code LogLoader} run these steps. {@code LastStop} and {@code LogCheckpoints} say how much they can trust.
 *
 * <pre>
 * JournalRecovery, JournalReplay  copy the journal into the segments, once for all logs
 * LeftoverSegments                sets aside what a copy has kept of another state of the log
 * EmptyLogGuard                   refuses a log that has lost all files, while a backup can restore it
 * MissingOffsets, StartMark       tell lost first segments from those that retention has deleted
 * LogRecovery, SegmentRecovery    check the batches after the recovery point, and find the end
 * SetAsideSegments                keeps what follows damage under other names, or throws NotKeptException
 * UnconfirmedStart                presumes a loss if a replica has no StartMark
 * </pre>
 *
 * <h2>While it is open</h2>
 *
 * <pre>
 * LogDamage                       knows the damage, and refuses reads that another replica may serve better
 * DamageFile, DismissedGaps       keep that knowledge for the next start
 * MissingOffsets                  searches once for gaps between segments
 * LogCheck, SegmentCheck          verify batches: for the background check, for "topics check", after a failed read,
 *                                 and before a replica serves old batches, within the ReadCheckBudget
 * IndexRebuild                    rebuilds an index that a read has found broken
 * </pre>
 *
 * <h2>Repair</h2>
 *
 * The package {@code cluster.repair} fetches pending damage from other replicas, and {@code LogManager.install} puts the
 * {@code RepairedSegment} in place. Without another replica, an operator restores a backup or gives the records up. A coordinator
 * refuses a damaged log with a {@code DamagedStateException}, until {@link io.minikafka.broker.log.recovery.LogRepair} has rewritten it.
 *
 * <p>This package is below {@code log}. It sees a log only as a {@link io.minikafka.broker.log.recovery.DerivedState}
 * while that is opened, and as a {@link io.minikafka.broker.log.recovery.CheckedLog} afterwards.
 *
 * <p>Threads: one thread opens a log. Checks run on the cleaner's thread, except those for a read, which run on the reader's.
 */
package io.minikafka.broker.log.recovery;
