package io.minikafka.broker.feature.bucket.core;

/**
 * The snapshot offsets of one partition in one round.
 *
 * @param startOffset the log start offset before the committed offsets were noted. A later one could be the result of a commit that the
 *     restore point lacks, and its group would then miss the deleted records
 * @param endOffset the high watermark
 */
record Snapshot(LocalBroker.LedPartition partition, long startOffset, long stableOffset, long endOffset) {}
