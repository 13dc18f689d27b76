/** Reads from the cluster that a mirror copies, as a client of Kafka's protocol, on the event loop that it is given. */
package io.minikafka.broker.feature.mirror.source;
