/**
 * {@code dump-log}: shows the files of a log as JSON lines, and reports what is wrong with them. It only reads and
 * takes no lock. It has its own code for Kafka's file formats, except for record batches, so that it finds mistakes in
 * the code that writes them.
 *
 * <p>Threads: one, the program's. A running broker loads no class of this package.
 *
 * <p>The command verifies the following:
 *
 * <ul>
 *   <li>Each batch has a valid length, magic and CRC. Its records are readable, and none is newer than the batch's
 *       maximum timestamp.
 *   <li>Offsets increase, and leader epochs do not decrease. The summary counts the gaps that compaction has left
 *       within segments.
 *   <li>Each segment ends where the next one starts. Compaction keeps each segment's last batch for this purpose, so a
 *       gap indicates a missing segment. In logs from Apache Kafka, whose compaction can remove that batch, a gap can
 *       be harmless.
 *   <li>Index entries increase and point to the right batches.
 *   <li>Each transaction index entry points to an abort marker, and every abort marker before the newest producer
 *       snapshot has an entry.
 *   <li>Each producer snapshot has a valid CRC and contains nothing beyond its offset.
 *   <li>After a clean shutdown, each log ends at its recovery point.
 * </ul>
 *
 * <p>It detects a running broker from the lock on {@code .lock}. Because a batch may be partially written or a segment
 * just deleted, it then rereads a suspect part up to twice, 0.1 seconds apart, and reports only problems that persist.
 */
package io.minikafka.broker.tool.dump;
