package io.minikafka.broker.request;

import io.minikafka.broker.overload.FairSemaphore;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Limits the heap for the answers to requests that list or describe what the broker has. A request of 50 bytes can have an answer of
 * megabytes, and thousands of connections can send one at the same time. Nobody knows the size of an answer before it is made. So only a
 * few such requests are served at a time, from the start of their handler until their answer is written. The others wait in line.
 *
 * <p>Threads: any event loop, for its clients.
 */
final class ListingLimiter {
    private static final int PLACES = 4;

    /** A request that takes longer waits for the disk, or for a broker that does not answer. It must not hold up the others. */
    private static final long MAX_PLACE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final FairSemaphore places = new FairSemaphore(PLACES);

    /**
     * Runs {@code serving} on the event loop when it is the turn of this request.
     *
     * @param exchange {@link Exchange#holdRequests holds} the next request of its client
     */
    void serve(Exchange<?> exchange, Runnable serving) {
        Client client = exchange.client();
        // Repeated requests have the same size, so others from that address need not wait behind them.
        String kind = exchange.method() + " " + client.requestBytes();
        exchange.beginWaiting();
        places.acquire(client.loopShare().address(), kind, place -> {
            long startNanos = System.nanoTime();
            Future<?> limit = client.schedule(() -> place.release(MAX_PLACE_NANOS), MAX_PLACE_NANOS);
            client.later(() -> {
                client.inFlight().end().thenRun(() -> {
                    limit.cancel(false);
                    place.release(System.nanoTime() - startNanos);
                });
                if (exchange.endWaiting()) {
                    serving.run();
                }
            });
        });
    }
}
