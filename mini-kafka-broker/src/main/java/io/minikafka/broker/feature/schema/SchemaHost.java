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

    /** Whether all brokers know the rule of {@code declaredIndexes}. */
    boolean isUpgraded();

    /** Returns when no older release can open the data any more. Throws UNSUPPORTED_VERSION unless {@link #isUpgraded}. */
    void useDeclaredIndexes();

    /** The same for the setting {@code normalize}. */
    void useNormalize();

    /** The same for a schema that release 8d47a080 cannot parse. */
    void useNewParser();
}
