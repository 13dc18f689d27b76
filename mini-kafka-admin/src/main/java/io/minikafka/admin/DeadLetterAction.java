package io.minikafka.admin;

/** What becomes of pending dead letters. Their records stay in the dead-letter topic. */
public enum DeadLetterAction {
    /** Copies them back to their partitions. It is refused if other groups read these topics, and would get the copies too. */
    RETRY,
    /** Copies them back without looking for other groups. */
    FORCE_RETRY,
    /** Excludes them from later retries. */
    DISCARD
}
