package io.minikafka.broker.log.cleaner;

import io.minikafka.common.TopicPartition;
import java.util.Optional;

/**
 * The progress of the compaction of one log.
 *
 * @param cleanedUpTo the offset up to which the log has been compacted
 * @param dirtyBytes bytes appended since then that may be compacted
 * @param dirtyRatio the share of {@code dirtyBytes} in all bytes that may be compacted, 0 to 1
 * @param uncleanable why the log is not compacted again before a restart; empty if it is
 */
public record CompactionStatus(
        TopicPartition partition, long cleanedUpTo, long dirtyBytes, double dirtyRatio, Optional<String> uncleanable) {}
