package io.minikafka.it.ledger;

/** Why a record may disappear: the rows of "What deletes a record" in the manual. */
enum Reason {
    TIME("Retention by time"),
    SIZE("Retention by size"),
    FINISHED("Finished jobs"),
    COMPACTION("Compaction"),
    TRIM("Trimming"),
    TOPIC_DELETION("Topic deletion");

    final String title;

    Reason(String title) {
        this.title = title;
    }
}
