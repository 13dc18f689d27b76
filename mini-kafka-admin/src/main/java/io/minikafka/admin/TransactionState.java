package io.minikafka.admin;

import java.util.Locale;

/** What a transactional id is doing. */
public enum TransactionState {
    /** The producer has started, but has written nothing yet. */
    EMPTY,
    ONGOING,
    /** It is decided that the transaction is committed. */
    PREPARE_COMMIT,
    /** It is decided that the transaction is aborted. */
    PREPARE_ABORT,
    COMPLETE_COMMIT,
    COMPLETE_ABORT,
    /** A state that only a newer broker knows. */
    UNKNOWN;

    /** {@code wireName} is for example {@code prepareCommit}. */
    static TransactionState of(String wireName) {
        String name = wireName.toUpperCase(Locale.ROOT);
        return Values.constant(values(), state -> state.name().replace("_", "").equals(name), UNKNOWN);
    }
}
