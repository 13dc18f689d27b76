package io.minikafka.broker.log.recovery;

/** How the broker stopped before this start. */
public enum LastStop {
    CLEAN,
    /** After a crash, the replay of the journal has synced all batches of the log and the names of its files. */
    REPLAYED,
    /** The same after a power cut, which may have kept a snapshot of batches that it has lost. */
    REPLAYED_AFTER_POWER_CUT,
    /** The machine has lost power. Its checkpoint is intact, so only batches after the synced offset may be incomplete. */
    POWER_CUT,
    UNCLEAN;

    public boolean isReplayed() {
        return this == REPLAYED || this == REPLAYED_AFTER_POWER_CUT;
    }
}
