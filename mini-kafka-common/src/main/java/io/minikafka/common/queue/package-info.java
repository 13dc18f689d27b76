/**
 * The rules by which queues are created, and their dead letters are counted, retried and discarded. A broker runs them for
 * {@code createQueue}, {@code countDeadLetters} and {@code settleDeadLetters}. They are in this module because the command line runs
 * the same rules if its broker is too old for these methods.
 *
 * <p>The rules use the cluster only through {@link io.minikafka.common.queue.QueueCalls}, as any client could. So each request is
 * checked against the permissions of the caller, and the brokers that serve them may be of older releases. The methods block, and
 * must not run on an event loop.
 */
package io.minikafka.common.queue;
