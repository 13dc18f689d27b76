/**
 * Decides whether a group keeps up with its topics, from successive samples of its offsets. It has no thread, clock or file:
 * {@link io.minikafka.broker.group.verdict.GroupVerdicts} owns all state under one lock.
 */
package io.minikafka.broker.group.verdict;
