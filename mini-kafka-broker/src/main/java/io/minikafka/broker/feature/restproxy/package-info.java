/**
 * Translates the produce and metadata requests of Confluent's REST Proxy v2 API to JSON-RPC methods and back, so permissions,
 * quotas and forwarding are those of the methods. It has no state and runs on any thread. The first request for one of the API's
 * paths loads it.
 */
package io.minikafka.broker.feature.restproxy;
