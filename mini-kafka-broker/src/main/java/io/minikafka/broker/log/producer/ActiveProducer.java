package io.minikafka.broker.log.producer;

/**
 * What a log remembers of a producer.
 *
 * @param lastSequence -1 if it has written nothing in its epoch
 * @param lastWriteMs when its last batch or marker was written
 * @param lastBatchTimestamp the largest timestamp in that batch or marker, which is the same in all replicas; {@code
 *     lastWriteMs} if the producer is only known from a snapshot
 * @param coordinatorEpoch of its last marker; -1 if there is none
 * @param openFrom the first offset of its open transaction; -1 if there is none
 */
public record ActiveProducer(
        long producerId,
        short producerEpoch,
        int lastSequence,
        long lastWriteMs,
        long lastBatchTimestamp,
        int coordinatorEpoch,
        long openFrom) {}
