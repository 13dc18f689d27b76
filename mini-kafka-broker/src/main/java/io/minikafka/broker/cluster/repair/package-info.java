/** Copies the damaged records of this broker's replicas from other replicas. The cleaner's thread owns all state. */
package io.minikafka.broker.cluster.repair;
