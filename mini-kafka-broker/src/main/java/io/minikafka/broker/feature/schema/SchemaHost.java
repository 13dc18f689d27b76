package io.minikafka.broker.feature.schema;

import java.util.OptionalLong;

/** What the registry has to know of its broker and its cluster. Any thread may ask. */
interface SchemaHost {
    /** The time of the machine, also in a broker whose clock a test moves. */
    long nowMs();

    /** Runs the task on any thread, a quarter of a second later. */
    void later(Runnable task);

    /** The time up to which ids may have been given out that this broker's log lacks, for example because it was restored then. */
    OptionalLong unknownUntilMs();

    /** Whether records may come from another cluster, and so have the ids of another registry. */
    boolean hasMirror();
}
