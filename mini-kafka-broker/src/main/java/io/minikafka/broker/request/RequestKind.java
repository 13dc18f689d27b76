package io.minikafka.broker.request;

import io.minikafka.common.api.ApiMethod;

/** Decides when a request is served, and when the next one of its client is. Each protocol has a table for its requests. */
public enum RequestKind {
    /** It may wait for records, for the disk or for other clients. So the next request is served before it is answered. */
    WAITING,

    /** It lists or describes what the broker has, so its answer can be far longer than the request, see {@link ListingLimiter}. */
    LISTING,

    /** It is served at once, and the next request after it. */
    OTHER;

    /**
     * The kind of a request that other brokers serve. Writes go one at a time, or each connection could have a thousand wait for them. A
     * fetch counts as a listing, because its records stay in the heap until the last leader has answered.
     */
    static RequestKind ofForwarded(ApiMethod method) {
        return switch (method) {
            case FETCH -> LISTING;
            case PRODUCE -> OTHER;
            default -> of(method);
        };
    }

    static RequestKind of(ApiMethod method) {
        return switch (method) {
            case FETCH, PRODUCE, FOLLOW_METADATA -> WAITING;
            case OFFSET_FETCH,
                    LIST_GROUPS,
                    DESCRIBE_GROUPS,
                    DESCRIBE_CONFIGS,
                    DESCRIBE_LOG_DIRS,
                    DESCRIBE_BROKER,
                    DESCRIBE_CLUSTER,
                    DESCRIBE_HISTORY,
                    LIST_TRANSACTIONS,
                    DESCRIBE_TRANSACTIONS,
                    DESCRIBE_PRODUCERS,
                    DESCRIBE_USERS,
                    DESCRIBE_ACLS,
                    DESCRIBE_QUOTAS -> LISTING;
            default -> OTHER;
        };
    }
}
