package io.minikafka.broker.records;

import io.minikafka.broker.request.YieldException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Lets one fetch wait for its records that are not in the page cache, so that its response is the same as if they were.
 *
 * <p>Threads: the client's event loop.
 */
public final class DiskWait {
    private CompletableFuture<Void> awaited; // null before the first wait
    private boolean isOver;

    /**
     * To be called before the fetch responds with what {@code reader} has. After a wait, any records suffice, because the first ones could
     * leave the cache while it waits for more.
     *
     * @throws YieldException if the fetch has to read again later
     */
    public void yieldIfLoading(PartitionReader reader) {
        Optional<CompletableFuture<Void>> loading = isOver ? Optional.empty() : reader.loading();
        if (loading.isPresent() && (awaited == null || !awaited.isDone() || reader.bytes() == 0)) {
            awaited = loading.get();
            throw YieldException.until(awaited);
        }
    }

    /** From now on the fetch responds without the records that are not cached. */
    public void end() {
        isOver = true;
    }
}
