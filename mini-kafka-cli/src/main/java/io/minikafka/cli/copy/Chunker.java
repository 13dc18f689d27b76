package io.minikafka.cli.copy;

import io.minikafka.consumer.ConsumerRecord;
import java.util.Optional;
import java.util.function.Consumer;

/** Collects records into chunks. */
final class Chunker {
    private static final int MAX_BATCH_BYTES = 1 << 20;

    private final Placement placement;
    private final int partitions;
    private final int maxBatchBytes;
    private Chunk open; // null while no record waits

    Chunker(Placement placement, TargetTopic target) {
        this.placement = placement;
        this.partitions = target.partitions();
        this.maxBatchBytes = Math.min(MAX_BATCH_BYTES, target.maxMessageBytes());
    }

    /** Adds a record, and first passes the open chunk to {@code full} if that has no room for it. */
    void add(ConsumerRecord<byte[], byte[]> record, Consumer<Chunk> full) {
        int partition = placement.partitionOf(record, partitions);
        if (open != null && !open.hasRoomFor(record, partition)) {
            take().ifPresent(full);
        }
        append(record, partition);
    }

    /** Adds a record to the open chunk whatever its size, to rebuild the chunk of an earlier run. */
    void addAnyway(ConsumerRecord<byte[], byte[]> record) {
        append(record, placement.partitionOf(record, partitions));
    }

    /** Ends the open chunk. */
    Optional<Chunk> take() {
        Optional<Chunk> taken = Optional.ofNullable(open);
        open = null;
        return taken;
    }

    private void append(ConsumerRecord<byte[], byte[]> record, int partition) {
        if (open == null) {
            open = new Chunk(record, maxBatchBytes);
        }
        open.add(record, partition);
    }
}
