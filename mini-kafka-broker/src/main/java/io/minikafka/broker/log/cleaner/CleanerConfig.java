package io.minikafka.broker.log.cleaner;

/**
 * Limits for the compaction of all logs of a broker.
 *
 * @param dedupeBufferBytes memory for the keys of one pass; further keys go into a file
 * @param ioBytesPerSecond the limit for reading and writing together
 * @param backoffMs the pause if no log has to be compacted
 */
public record CleanerConfig(int dedupeBufferBytes, long ioBytesPerSecond, long backoffMs) {}
