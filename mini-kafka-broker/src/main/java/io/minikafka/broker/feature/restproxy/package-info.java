/**
 * Translates the produce and metadata requests of Confluent's REST Proxy v2 API to JSON-RPC methods and back, so permissions,
 * quotas and forwarding are those of the methods. It keeps no state between requests, and each request belongs to its
 * connection's event loop. Except for the entry classes, it is loaded at the first request for one of the API's paths.
 */
package io.minikafka.broker.feature.restproxy;
