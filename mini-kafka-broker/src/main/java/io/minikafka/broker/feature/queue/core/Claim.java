package io.minikafka.broker.feature.queue.core;

/**
 * A worker's request for records of one partition.
 *
 * @param holder a random number for whoever may acknowledge them: a share session, or the receipts of one response
 * @param wholeBatches whether the claim continues from {@code maxRecords} to the end of that batch ({@code batch_optimized})
 * @param isMember whether the worker uses Kafka's protocol
 */
public record Claim(long holder, int maxRecords, boolean wholeBatches, Others others, boolean isMember) {
    /** A claim of a worker that does not use Kafka's protocol. */
    public Claim(long holder, int maxRecords, boolean wholeBatches, Others others) {
        this(holder, maxRecords, wholeBatches, others, false);
    }

    /** What the leader knows of other records that the worker holds. Any of them could be the one that crashes it. */
    public enum Others {
        /** The response has records of other partitions already. The claim gets no last delivery. */
        IN_RESPONSE,
        /** The worker may hold others. If it leaves or hangs during a last delivery, that record becomes a suspect, and is not dead. */
        POSSIBLE,
        /** The worker holds no others. */
        NONE,
        /** The worker holds no others, and gets none as long as it holds this one. The claim gets one suspect, or nothing. */
        EXCLUDED
    }

    /** Whether the response has no records yet. */
    public boolean emptyHanded() {
        return others != Others.IN_RESPONSE;
    }

    /** Whether a crash of the worker can only be due to the record of this claim. */
    public boolean isAlone() {
        return others == Others.NONE || others == Others.EXCLUDED;
    }
}
