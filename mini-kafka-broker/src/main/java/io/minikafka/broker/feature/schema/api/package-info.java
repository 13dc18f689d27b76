/** How clients reach the schema registry: its JSON-RPC handlers, its REST API, its routing in a cluster, and its metrics. */
package io.minikafka.broker.feature.schema.api;
