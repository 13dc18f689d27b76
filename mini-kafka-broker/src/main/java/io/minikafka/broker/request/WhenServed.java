package io.minikafka.broker.request;

/** In which states of its sender a request is served. Each protocol has a table for its requests. */
public enum WhenServed {
    /** Also before the login, because the client needs it to log in. */
    BEFORE_LOGIN,

    /** While the client is connected, and has logged in if it has to. */
    LOGGED_IN,

    /** Also after the client has disconnected, because clients may send it last and not wait for the response. */
    AFTER_DISCONNECT
}
