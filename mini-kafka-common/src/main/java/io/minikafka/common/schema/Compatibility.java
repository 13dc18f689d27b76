package io.minikafka.common.schema;

/** What a new version of a subject must have in common with the latest one, or with all if the level is transitive. */
public enum Compatibility {
    NONE,
    /** The new schema reads what the old one wrote. */
    BACKWARD,
    BACKWARD_TRANSITIVE,
    /** The old schema reads what the new one writes. */
    FORWARD,
    FORWARD_TRANSITIVE,
    /** Each reads what the other writes. */
    FULL,
    FULL_TRANSITIVE
}
