package io.minikafka.broker.request;

/** Which quotas a request waits for. Its time on the event loop always counts. Each protocol has a table for its requests. */
public enum Throttling {
    /** The quota of time ({@code request_percentage}). */
    BY_TIME,

    /** The quota of time, and {@code producer_byte_rate}, for which the request counts. */
    BYTES_IN,

    /** The quota of time, and {@code consumer_byte_rate}, for which the records of the response count. */
    BYTES_OUT,

    /** None. Without heartbeats, a client would lose its partitions. Its first request says who it is. */
    NEVER
}
