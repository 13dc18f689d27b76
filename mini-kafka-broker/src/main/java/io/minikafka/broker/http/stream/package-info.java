/**
 * Streams of records over HTTP, as server-sent events.
 */
package io.minikafka.broker.http.stream;
