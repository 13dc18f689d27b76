/**
 * Requests and their answers, whatever protocol carries them. {@link io.minikafka.broker.request.Dispatcher#serve} is the one way
 * in, {@link io.minikafka.broker.request.Exchange} the one way out; between them is a handler of {@code handler}, {@code records}
 * or a feature.
 *
 * <p>A protocol brings a {@link io.minikafka.broker.request.Client} and a {@link io.minikafka.broker.request.Responder}.
 * If it cuts a stream into frames, {@link io.minikafka.broker.request.RequestFlow} serves them within bounds. A handler runs
 * on the client's event loop and never waits there.
 */
package io.minikafka.broker.request;
