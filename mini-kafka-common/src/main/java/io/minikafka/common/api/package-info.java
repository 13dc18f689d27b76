/**
 * The methods of the protocol. Each method has one class with its request and its result, and {@link
 * io.minikafka.common.api.ApiMethod} lists them all. The messages are immutable. They check types and ranges when they
 * are read. The request handlers check the meaning, because an invalid element usually fails alone and not with the
 * whole request.
 *
 * <p>Most classes are generated from the specifications in {@code src/main/messages}: see docs/internals/messages.md.
 */
package io.minikafka.common.api;
