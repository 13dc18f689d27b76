package io.minikafka.broker.request;

import io.minikafka.broker.overload.Budget;

/**
 * Budget: the heap for requests that wait for records, for other members of a group or for the disk. Each client may exceed the limit
 * by a small amount. A client that holds more gets the responses to its waiting requests at once, and backpressure until then.
 *
 * <p>Threads: any, each for its clients.
 */
public final class WaitingRequests {
    /** The size of a request's objects for each byte on the wire. */
    private static final int HEAP_BYTES_PER_BYTE = 8;

    private static final int LEAST_BYTES = 500;

    /** A client can always have this much: enough for a few small requests. */
    private static final int MAX_SHARE_BYTES = 16 << 10;

    private final Budget budget;

    /** @param limit in bytes of the heap */
    public WaitingRequests(long limit) {
        this.budget = new Budget(limit);
    }

    static long heapBytesOf(long bytesOnTheWire) {
        return LEAST_BYTES + HEAP_BYTES_PER_BYTE * bytesOnTheWire;
    }

    /** A request of {@code client} got no response at once. */
    void add(Client client, long heapBytes) {
        if (!change(client, heapBytes)) {
            client.inFlight().freeHeap();
        }
    }

    void remove(Client client, long heapBytes) {
        change(client, -heapBytes);
    }

    /** Returns false if the client has to wait until there is capacity. */
    private boolean change(Client client, long bytes) {
        long all = budget.add(bytes);
        client.inFlight().waitingBytesChanged(bytes);
        boolean hasCapacity = all <= budget.limit() || client.inFlight().waitingBytes() <= MAX_SHARE_BYTES;
        client.inFlight().setHeapAvailable(hasCapacity);
        return hasCapacity;
    }
}
