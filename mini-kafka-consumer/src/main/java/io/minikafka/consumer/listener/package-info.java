/**
 * A {@link io.minikafka.consumer.listener.Listener} runs handlers for the records of a consumer group or a queue.
 *
 * <p>A {@code Source} turns the records of a consumer into {@code Task}s. The {@code Buffer} keeps the unfinished ones in a {@code
 * Lane} for each partition, whose size {@code Shares} limits. The {@code Schedule} chooses the next ones, and the {@code Dispatcher}
 * runs one of their {@code Attempts}. For a group, a {@code Cursor} knows how far each partition is read, and {@code Commits}
 * stores that together with its {@code FinishedRanges}. For exactly-once processing, {@code TransactionCommits} takes its place: it
 * passes the {@code Results} of each partition, in their order, to the {@code Outputs}.
 *
 * <p>Threads: one polling thread owns the consumer and fills the buffer. Other threads take tasks from the buffer and run the
 * handlers. One more thread writes the transactions.
 */
@NullMarked
package io.minikafka.consumer.listener;

import org.jspecify.annotations.NullMarked;
