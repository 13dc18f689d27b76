package io.minikafka.broker.log.producer;

/**
 * The offsets that an append got.
 *
 * @param logAppendTimeMs the timestamp of its records if the topic has LogAppendTime, else -1
 * @param duplicate whether an earlier attempt of the same producer had written these batches; then nothing was written
 *     now
 */
public record AppendResult(long baseOffset, long lastOffset, long logAppendTimeMs, boolean duplicate) {}
