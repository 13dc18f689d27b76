package io.minikafka.admin;

import java.util.Locale;

/** The state of a group. */
public enum GroupState {
    /** No members; there may be committed offsets. */
    EMPTY,
    /** Members are giving up partitions that others will get. */
    RECONCILING,
    /** Each member has its assignment. */
    STABLE,
    /** It does not exist. */
    DEAD,
    /** A state that only a newer broker knows. */
    UNKNOWN,
    /** A streams group waits for further members before its first assignment. */
    ASSIGNING,
    /** Topics of a streams group are missing, or have the wrong number of partitions. See {@link StreamsDescription#status}. */
    NOT_READY;

    static GroupState of(String wireName) {
        return Values.constant(
                values(), state -> state.name().toLowerCase(Locale.ROOT).equals(wireName), UNKNOWN);
    }
}
