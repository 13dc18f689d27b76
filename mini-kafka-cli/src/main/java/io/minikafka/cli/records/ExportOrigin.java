package io.minikafka.cli.records;

/** What the records of an export have shown of the topic that they come from. */
final class ExportOrigin {
    private int highestPartition = -1;

    void seePartition(int partition) {
        highestPartition = Math.max(highestPartition, partition);
    }

    /** Whether a record so far may get another partition in a topic that has so many. */
    boolean mayMoveIn(int partitions) {
        return highestPartition > 0 || (highestPartition == 0 && partitions > 1);
    }
}
