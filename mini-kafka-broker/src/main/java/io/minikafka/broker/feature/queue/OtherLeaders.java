package io.minikafka.broker.feature.queue;

import java.util.concurrent.CompletableFuture;

/** The other brokers of a cluster, at which a member of a share group may hold records too. Threads: any. */
interface OtherLeaders {
    /** How long a broker keeps a reservation that is not renewed. */
    int LEASE_MS = 5_000;

    /** For a single broker. */
    OtherLeaders NONE = new OtherLeaders() {
        @Override
        public boolean canReserve() {
            return false;
        }

        @Override
        public CompletableFuture<Boolean> reserve(String group, String member) {
            return CompletableFuture.completedFuture(true);
        }

        @Override
        public void release(String group, String member) {}
    };

    /** False if there are no other brokers, or if one of them runs a release without reservations. */
    boolean canReserve();

    /**
     * Asks all other brokers to give a member no records for {@link #LEASE_MS}. Completes with true if all agree and the member
     * holds no records at any of them.
     */
    CompletableFuture<Boolean> reserve(String group, String member);

    /** Ends the member's reservation at the other brokers before its lease expires. */
    void release(String group, String member);
}
