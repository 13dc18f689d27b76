/**
 * Turns the specifications of the JSON-RPC messages into the classes of {@code io.minikafka.common.api}. The format is described in
 * docs/internals/messages.md.
 */
package io.minikafka.wire.generator.rpc;
