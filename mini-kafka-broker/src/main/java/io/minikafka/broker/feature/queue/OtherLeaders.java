package io.minikafka.broker.feature.queue;

import java.util.concurrent.CompletableFuture;

/** The other brokers of a cluster, at which a member of a share group may hold records too. Threads: any. */
public interface OtherLeaders {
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

    /** False if there are none, and while one of them is of a version without reservations. */
    boolean canReserve();

    /** Asks all to give a member no records for {@link #LEASE_MS}. Completes with whether all agree, and it holds none of theirs. */
    CompletableFuture<Boolean> reserve(String group, String member);

    /** Ends that early. */
    void release(String group, String member);
}
