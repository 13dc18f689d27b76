package io.minikafka.broker.log.recovery;

/** How the broker stopped before this start. */
public enum LastStop {
    CLEAN,
    /** After a crash, the replay of the journal has synced all batches of the log and the names of its files. */
    REPLAYED,
    UNCLEAN
}
