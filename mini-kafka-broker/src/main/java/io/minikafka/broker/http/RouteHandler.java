package io.minikafka.broker.http;

/** Processes the requests of one route. */
public interface RouteHandler {
    /**
     * Checks the headers before the body is read.
     *
     * @throws HttpRefusal to refuse the request
     */
    default void check(HttpCall call) {}

    /**
     * Processes a complete request. Runs on the event loop and must not wait. The response may be sent later. An exception
     * becomes the response.
     */
    void handle(HttpCall call);
}
