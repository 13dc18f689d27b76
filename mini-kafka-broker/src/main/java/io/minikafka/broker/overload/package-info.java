/**
 * The parts from which limits against overload are built: fair queues, permits, budgets and rates. They know no protocol.
 */
package io.minikafka.broker.overload;
