package io.minikafka.broker.queue;

import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.queue.core.Acquired;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.error.BrokerException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The outcome of a fetch: the records that are now locked for its worker. Its owner closes it, and then all records that were not
 * sent go back without a failure.
 *
 * <p>Threads: one owner at a time, any thread.
 */
public final class Delivery implements AutoCloseable {
    /**
     * The records of one partition.
     *
     * @param region a borrow: whole batches, which may have other records too
     * @param ranges ascending, not empty. They have no markers and no aborted batches, but may have holes of a compacted batch
     */
    public record Part(Partition partition, LogRegion region, List<Acquired.Range> ranges) {}

    Delivery() {}

    public List<Part> parts() {
        return List.of();
    }

    /** The partitions that cannot be read, for example because another broker leads them. Never for a missing coordinator. */
    public Map<Partition, BrokerException> failures() {
        return Map.of();
    }

    /** The outcome of each element of the fetch's acknowledgements, in their order. */
    public List<Optional<BrokerException>> acknowledged() {
        return List.of();
    }

    /** The random number for the receipts of these records. */
    public long lock() {
        return 0;
    }

    public int lockMs() {
        return 0;
    }

    /** Gives back the records of a part from {@code offset} on, without a failure: they do not fit into the response. */
    public void giveBack(Part part, long offset) {}

    /** Counts the records as delivered, and gives the regions away, one for each part. To be called just before the reply. */
    public List<LogRegion> send() {
        return List.of();
    }

    @Override
    public void close() {}
}
