package io.minikafka.common.api;

/** Sends requests with the permissions of one user, and waits for their results. Failures are {@code BrokerException}s. */
public interface Calls {
    /** Sends a request once, to the brokers that have to serve it. */
    <R extends ApiMessage> R call(ApiRequest<R> request);
}
