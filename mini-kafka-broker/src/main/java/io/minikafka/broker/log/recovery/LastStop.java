package io.minikafka.broker.log.recovery;

/** How the broker stopped before this start. */
public enum LastStop {
    CLEAN,
    /** After a crash, the replay of the journal has synced all batches of the log and the names of its files. */
    REPLAYED,
    /** The machine has lost power. Its checkpoint is intact, so only batches after the synced offset may be incomplete. */
    POWER_CUT,
    UNCLEAN
}
