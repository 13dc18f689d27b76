package io.minikafka.broker.filter;

import io.minikafka.broker.topic.Partition;
import io.minikafka.common.record.RecordRules;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Checks the schemas of the records of one write. It never waits: a record whose schema is not known yet passes, and {@link #endPass}
 * then demands another pass over the batches.
 *
 * <p>Threads: one at a time, as for the write.
 */
public interface RecordCheck extends RecordRules.Check {

    boolean isOf(Partition partition);

    /** Whether records are decoded, which may take long. */
    boolean readsContent();

    /** Empty if the pass has decided each record. Otherwise the future completes when the next pass may begin. */
    Optional<CompletableFuture<?>> endPass();
}
