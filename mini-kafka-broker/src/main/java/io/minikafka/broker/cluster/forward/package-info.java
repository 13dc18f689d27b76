/** Requests of simple clients that other brokers of the cluster have to serve. */
package io.minikafka.broker.cluster.forward;
