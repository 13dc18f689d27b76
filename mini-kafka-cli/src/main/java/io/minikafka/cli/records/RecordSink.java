package io.minikafka.cli.records;

import java.util.List;

/** What {@code consume} makes of the records that it selects. */
interface RecordSink {
    void add(DecodedRecord record);

    /** Prints the records that {@link #add} has held back, because the user or a commit cannot wait for more. */
    default void printHeld() {}

    /** Called after the last record, unless the command has failed or was interrupted. */
    default void finish() {}

    /** Those that the user has named. */
    default List<RecordPart> parts() {
        return List.of();
    }

    default boolean printsEachRecord() {
        return true;
    }
}
