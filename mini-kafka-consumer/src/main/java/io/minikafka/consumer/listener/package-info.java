/**
 * A {@link io.minikafka.consumer.listener.Listener} runs handlers for the records of a consumer group or a queue. It uses only the
 * public API of the consumers.
 *
 * <p>Threads: one polling thread owns the consumer and fills a bounded buffer. Other threads take records from the buffer and run
 * the handlers.
 */
@NullMarked
package io.minikafka.consumer.listener;

import org.jspecify.annotations.NullMarked;
