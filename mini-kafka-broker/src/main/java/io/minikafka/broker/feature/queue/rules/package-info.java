/**
 * The rules of {@code createQueue}, {@code countDeadLetters} and {@code settleDeadLetters}.
 *
 * <p>They use the cluster only through {@link io.minikafka.broker.feature.queue.rules.QueueCalls}, as any client could. So each request
 * is checked against the permissions of the caller. The methods block, and must not run on an event loop.
 */
package io.minikafka.broker.feature.queue.rules;
