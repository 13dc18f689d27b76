package io.minikafka.broker.records;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.InFlight;
import io.minikafka.broker.request.Offload;
import io.minikafka.broker.topic.NotCachedException;
import io.minikafka.broker.topic.NotLocalException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Lets a response in JSON wait for the disk or the bucket instead of having no record at all, which scripts take for the end. When the wait
 * is over, such a partition gets a retriable error.
 *
 * <p>Threads: one at a time.
 */
final class JsonWait {
    private static final long DOWNLOAD_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Exchange<?> exchange;
    private final Offload offload;
    private final LongSupplier nanos;
    private final long startNanos;
    private boolean isHurried; // the broker stops, or needs the memory

    JsonWait(Exchange<?> exchange, Offload offload, LongSupplier nanos) {
        this.exchange = exchange;
        this.offload = offload;
        this.nanos = nanos;
        this.startNanos = nanos.getAsLong();
    }

    boolean isOverFor(NotLocalException missing) {
        return isHurried
                || (!(missing instanceof NotCachedException) && nanos.getAsLong() - startNanos > DOWNLOAD_NANOS);
    }

    /** Returns whether the response has to wait. Then {@code retry} is offloaded later. */
    boolean waits(FetchedRecords found, Runnable retry) {
        Optional<CompletableFuture<Void>> awaited = found.awaited();
        awaited.ifPresent(ready -> exchange.client().onLoopNow(() -> await(ready, retry)));
        return awaited.isPresent();
    }

    private void await(CompletableFuture<Void> ready, Runnable retry) {
        CompletableFuture<Void> end = ready.copy();
        InFlight inFlight = exchange.client().inFlight();
        inFlight.waitFor(end);
        if (inFlight.isDraining()) {
            end.complete(null);
        }
        exchange.releaseResponsesUntil(end, () -> {
            isHurried = !ready.isDone();
            offload.run(exchange, Cost.FEW_RECORDS, retry);
        });
    }
}
