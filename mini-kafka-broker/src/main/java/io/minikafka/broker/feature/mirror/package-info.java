/**
 * Mirrors: copies of another cluster's topics, with the same offsets. The leader of each partition copies it
 * ({@link io.minikafka.broker.feature.mirror.Copier}), and one broker controls all mirrors
 * ({@link io.minikafka.broker.feature.mirror.Mirrors}). The thread {@code mini-kafka-mirror} owns the state of both.
 *
 * <p>{@code MirrorFeature} starts the code for mirrors when the first mirror is created or found in the metadata.
 * {@code Source} is the client for the source cluster.
 *
 * <p>{@code Copier} fetches batches, {@code CopyRules} decides what to do with them, and {@code MirroredPartition}
 * appends them. The end of the local log is the position from which copying continues.
 *
 * <p>The running broker with the lowest id coordinates each mirror with a {@code MirrorController}. Every 3 seconds, a
 * {@code Round} synchronizes topics ({@code TopicCopy}), group configs ({@code GroupConfigCopy}) and committed offsets
 * ({@code OffsetCopy}), and writes only the differences. {@code Reports} supplies the progress of the leaders, and the
 * round's {@code SyncProblems} list what a promotion would leave behind. {@code OffsetRules} and {@code PromoteRules}
 * are pure.
 *
 * <p>The group coordinator records whether a mirror or a client committed each offset, and does not let a mirror
 * overwrite a client's commit ({@code MirroredGroups}). All other mirror state is in the cluster metadata. Each
 * {@code MirrorCommand} is conditional or idempotent, so the next round can resume after a crash.
 *
 * <p>A promotion waits for three conditions:
 *
 * <ol>
 *   <li>A round has found nothing that would be left behind.
 *   <li>The source's end offsets have been unchanged for longer than the pauses between its recent writes
 *       ({@code WriteTimes}).
 *   <li>All copied records are committed locally.
 * </ol>
 *
 * <p>The leaders then seal their logs, and a single metadata change makes all topics writable.
 */
package io.minikafka.broker.feature.mirror;
