package io.minikafka.broker.log.producer;

/**
 * Shows that no marker came between a question to the coordinator and the append that begins the transaction in a log. The
 * log hands it out before the question. An append with an outdated guard is refused.
 *
 * @param number changes with each marker for the producer
 * @param transactionVersion see {@link TransactionMarker}
 */
public record TransactionGuard(long producerId, short producerEpoch, long number, int transactionVersion) {}
