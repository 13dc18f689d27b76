/**
 * A handler for each method of JSON-RPC that does not carry records.
 */
package io.minikafka.broker.handler;
