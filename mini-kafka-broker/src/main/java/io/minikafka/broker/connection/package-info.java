/**
 * One connection, whatever its protocol: who the peer is, its memory and backpressure, and its share of the event loop's time.
 */
package io.minikafka.broker.connection;
