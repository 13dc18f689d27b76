package io.minikafka.broker.request;

/** Decides when a request is served, and when the next one of its client is. Each protocol has a table for its requests. */
public enum RequestKind {
    /** It may wait for records, for the disk or for other clients. So the next request is served before it is answered. */
    WAITING,

    /** It lists or describes what the broker has, so its answer can be far longer than the request, see {@link ListingLimiter}. */
    LISTING,

    /** It is served at once, and the next request after it. */
    OTHER
}
