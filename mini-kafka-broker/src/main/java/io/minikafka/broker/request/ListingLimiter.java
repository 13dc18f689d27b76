package io.minikafka.broker.request;

import io.minikafka.broker.overload.FairSemaphore;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Admission: a fair semaphore for requests that list or describe what the broker has. A request of 50 bytes can have a response of
 * megabytes, and thousands of connections can send one at the same time. Nobody knows the size of a response before it is made. So such a
 * request holds one of a few permits from the start of its handler until its response is written. The others queue.
 *
 * <p>Threads: any event loop, for its clients.
 */
final class ListingLimiter {
    private static final int PERMITS = 4;

    /** A request that takes longer waits for the disk, or for a broker that does not answer. It must not hold up the others. */
    private static final long MAX_PERMIT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final FairSemaphore permits = new FairSemaphore(PERMITS);

    /**
     * Runs {@code serving} on the event loop when this request has a permit.
     *
     * @param exchange {@link Exchange#holdRequests holds} the next request of its client
     */
    void serve(Exchange<?> exchange, Runnable serving) {
        Client client = exchange.client();
        // Repeated requests have the same size, so others from that address need not wait behind them.
        String kind = exchange.method() + " " + client.requestBytes();
        exchange.beginWaiting();
        permits.acquire(client.loopShare().address(), kind, permit -> {
            long startNanos = System.nanoTime();
            Future<?> limit = client.schedule(() -> permit.release(MAX_PERMIT_NANOS), MAX_PERMIT_NANOS);
            client.later(() -> {
                client.inFlight().end().thenRun(() -> {
                    limit.cancel(false);
                    permit.release(System.nanoTime() - startNanos);
                });
                if (exchange.endWaiting()) {
                    serving.run();
                }
            });
        });
    }
}
