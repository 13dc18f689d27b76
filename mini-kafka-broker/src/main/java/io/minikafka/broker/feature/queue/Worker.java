package io.minikafka.broker.feature.queue;

import io.minikafka.broker.overload.ClientKey;
import io.minikafka.broker.topic.Partition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A holder of locked records of one share group: a share session, a connection, or the receipts of one response.
 *
 * <p>Threads: the methods are for any; the thread of the queues owns the collections, {@code isNew} and {@code aloneIn}.
 */
public final class Worker {
    final String group;
    final String member; // empty unless it speaks Kafka's protocol, and so has this id at all brokers
    final ClientKey address;
    final Set<Partition> partitions = new HashSet<>(); // of which it has got records
    final Set<QueueFetch> fetches = new HashSet<>(); // that wait
    final List<Delivery> deliveries = new ArrayList<>(); // that may not be sent yet
    boolean isNew = true;
    LeaderQueue aloneIn; // of its latest records, if it held no others then; else null
    volatile boolean hasLeft; // written by leave
    private final long holder;
    private final Consumer<Worker> leaving;

    Worker(String group, String member, ClientKey address, long holder, Consumer<Worker> leaving) {
        this.group = group;
        this.member = member;
        this.address = address;
        this.holder = holder;
        this.leaving = leaving;
    }

    boolean isMember() {
        return !member.isEmpty();
    }

    /** The random number for its acknowledgements and receipts. */
    public long holder() {
        return holder;
    }

    /**
     * The worker has closed or disconnected: its records fail, and its waiting fetch ends. Records that were not {@linkplain
     * Delivery#send sent} go back without a failure. It comes after all earlier calls for this worker, and may be repeated.
     */
    public void leave() {
        hasLeft = true;
        leaving.accept(this);
    }
}
