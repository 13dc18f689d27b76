package io.minikafka.broker.overload;

/**
 * Budget: the one table of the heap's shares. No other class asks how large the heap is.
 *
 * <p>The shares of the whole broker add up to 23/16 of the heap. This overbooking is deliberate. A share is a ceiling and reserves
 * nothing, and each is filled by a different kind of load. Any three full shares leave a quarter of the heap for all else. Shares that
 * fitted together would refuse loads that a broker serves well, such as many groups and no streams. The price: a load that fills four
 * or more shares at once can exhaust the heap. A new share must come out of the others; {@code HeapBudgetsTest} checks that.
 */
public enum HeapBudgets {
    /** All that groups keep, unless {@code group.memory.max.bytes} is set. */
    GROUPS(4, Scope.BROKER),

    /** Requests that wait for records, for other members of a group or for the disk. */
    WAITING_REQUESTS(4, Scope.BROKER),

    /** The logs of all partitions, without their closed segments. */
    PARTITIONS(4, Scope.BROKER),

    /** Batches that record streams hold while their clients read. */
    STREAMS(8, Scope.BROKER),
    /** The unfinished records of all queues, unless {@code queue.memory.max.bytes} is set. */
    QUEUES(8, Scope.BROKER),

    /** Large requests, from their parsing until their responses are written. */
    LARGE_REQUESTS(8, Scope.BROKER),

    /** The idempotent producers that all logs remember. */
    PRODUCERS(8, Scope.BROKER),

    /** The objects of all segments. Above this, small segments have to grow. */
    SEGMENTS(8, Scope.BROKER),

    /** The partitions of all fetch sessions. */
    FETCH_SESSIONS(16, Scope.BROKER),

    /** Topics, configs, users, tokens, ACLs and quotas. */
    METADATA(8, Scope.WATCHED),

    /** Transactional ids, and the partitions of their open transactions. */
    TRANSACTIONS(4, Scope.WATCHED),

    /** The texts and indexes of the schema registry. */
    STORED_SCHEMAS(4, Scope.WATCHED),

    /** The list of the objects in the bucket. */
    REMOTE_SEGMENTS(8, Scope.WATCHED),

    /** A response with records in JSON. Making it takes several times as much, so only the thread for long work makes large ones. */
    JSON_RESPONSE(16, Scope.RESPONSE),

    /** What the batches of a response in JSON may inflate to. */
    JSON_INFLATED(8, Scope.RESPONSE),

    /** The largest batch that the broker can be trusted to receive and return. It is no limit, but a larger one gets a warning. */
    ONE_BATCH(4, Scope.RESPONSE),

    /** What the threads of one kind need for the batches that they work on. See {@link ThreadCounts}. */
    THREADS(4, Scope.RESPONSE),
    /** What the cached parsed schemas retain. The newest one stays, even if it is larger. */
    PARSED_SCHEMAS(8, Scope.REGISTRY),

    /** What one parsed schema retains together with its references. A comparison has two, and parsing takes more for a moment. */
    ONE_SCHEMA(5, Scope.REGISTRY),
    /** One object for the bucket. A round with a backlog holds up to eight. */
    BUCKET_OBJECT(32, Scope.BUCKET);

    /** What a share bounds. */
    enum Scope {
        /** What all clients together make the broker keep. These shares count for the sum. */
        BROKER,

        /** What has a limit of another kind, or none. The broker only warns when such a share is nearly full. */
        WATCHED,

        /** What one response takes while it is made. */
        RESPONSE,

        /** What the schema registry keeps. Its limits are outside the sum. */
        REGISTRY,
        /** What a round of the backup holds while it uploads. It is outside the sum, too. */
        BUCKET
    }

    final int divisor;
    final Scope scope;

    HeapBudgets(int divisor, Scope scope) {
        this.divisor = divisor;
        this.scope = scope;
    }

    public long bytes() {
        return heapBytes() / divisor;
    }

    /** The whole heap. It is for messages and for the end of a process without memory; a limit must be one of the shares. */
    public static long heapBytes() {
        return Runtime.getRuntime().maxMemory();
    }
}
