/** The handlers of the core's JSON-RPC methods that do not carry records. Features have their own handlers. */
package io.minikafka.broker.handler;
