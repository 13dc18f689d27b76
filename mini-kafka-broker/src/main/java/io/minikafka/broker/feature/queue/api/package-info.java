/** How clients reach queues: Kafka's APIs, the JSON-RPC handlers, the HTTP routes, the routing in a cluster, and the metrics. */
package io.minikafka.broker.feature.queue.api;
