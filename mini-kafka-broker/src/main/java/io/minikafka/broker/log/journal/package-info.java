/**
 * The files of the journal, in which one fsync makes the appends of many logs durable. Each entry is a copy of bytes of a segment,
 * so entries can be replayed repeatedly.
 *
 * <p>Threads: each object is for one thread at a time, except {@code FileSupply}.
 */
package io.minikafka.broker.log.journal;
