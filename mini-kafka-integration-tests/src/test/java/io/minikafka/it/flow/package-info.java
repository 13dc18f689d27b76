/** The map of the flow, and the throughput of the last day. */
package io.minikafka.it.flow;
