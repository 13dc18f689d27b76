package io.minikafka.broker.queue;

/**
 * Who holds records of one share group: a share session, or a connection. Threads: any.
 */
public final class Worker {
    final String group;
    private final long holder = new java.util.Random().nextLong();

    Worker(String group) {
        this.group = group;
    }

    /** The random number for its acknowledgements and receipts. */
    public long holder() {
        return holder;
    }

    public String group() {
        return group;
    }

    /**
     * The worker has closed or disconnected: its records fail, and its waiting fetch ends. Records that were not {@linkplain
     * Delivery#send sent} go back without a failure. It comes after all earlier calls for this worker, and may be repeated.
     */
    public void leave() {}
}
