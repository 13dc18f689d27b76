package io.minikafka.broker.kafka;

import io.minikafka.common.IsolationLevel;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.message.FetchRequest;
import io.minikafka.wire.message.FetchRequest.FetchPartition;
import io.minikafka.wire.message.FetchRequest.FetchTopic;
import io.minikafka.wire.message.FetchRequest.ForgottenTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntSupplier;

/**
 * The partitions that a connection fetches. With a session (KIP-227), a request names only partitions whose fetch
 * changes, and a response names only partitions with changes. Each connection has one object for all its sessions. A
 * fetch without a session uses it once.
 *
 * <p>A fetch checks only the partitions that are <em>due</em>. A partition without changes is not due until its log has
 * changed. So idle partitions cost nothing, however many there are.
 *
 * <p>Threads: the client's event loop; {@link #mark} is for the threads that append.
 */
public final class FetchSession {
    /** Stands for no session. */
    public static final int NO_ID = 0;

    private static final int OPENING_EPOCH = 0;
    private static final int FINAL_EPOCH = -1;
    private static final int FIRST_VERSION_WITH_TOPIC_IDS = 13;
    private static final int FIRST_VERSION_FOR_FOLLOWERS = 11;

    /** The replica id of tools that compare replicas. */
    private static final int DEBUGGING_REPLICA_ID = -2;

    private final SessionBudget budget;
    private final Map<PartitionKey, SessionPartition> partitions = new HashMap<>();
    private final Set<SessionPartition> due = new LinkedHashSet<>(); // in the order in which they are checked
    private final Queue<SessionPartition> marked = new ConcurrentLinkedQueue<>();
    private volatile Optional<Runnable> waiter = Optional.empty(); // written by the event loop
    private IsolationLevel isolation = IsolationLevel.READ_UNCOMMITTED;
    private String rack = ""; // of the consumer; empty if it names none
    private boolean acceptsFollowers;
    private int id = NO_ID;
    private int nextEpoch;
    private boolean usesTopicIds;
    private long permissionsVersion;
    private int counted; // partitions, as the budget knows them

    FetchSession(SessionBudget budget) {
        this.budget = budget;
    }

    /** The id of the session; {@link #NO_ID} without one. */
    public int id() {
        return id;
    }

    /** Which records the latest request wants. */
    IsolationLevel isolation() {
        return isolation;
    }

    /** Whether a follower may serve the latest request. */
    boolean acceptsFollowers() {
        return acceptsFollowers;
    }

    /** Where the consumer is; empty if it does not say. */
    String rack() {
        return rack;
    }

    public static IsolationLevel isolation(byte inRequest) {
        return inRequest == 0 ? IsolationLevel.READ_UNCOMMITTED : IsolationLevel.READ_COMMITTED;
    }

    boolean isEmpty() {
        return partitions.isEmpty();
    }

    /**
     * Applies the changes that a fetch request contains.
     *
     * @param newId creates an id that no other session of the broker has
     * @throws BrokerException if the request names another session or an epoch that is not the next one, or if it changes between
     *     topic names and ids. Java clients do that after they have lost all brokers, and drop responses in the other form
     */
    public void update(FetchRequest request, int version, IntSupplier newId) {
        boolean hasTopicIds = version >= FIRST_VERSION_WITH_TOPIC_IDS;
        if (request.sessionEpoch == OPENING_EPOCH || request.sessionEpoch == FINAL_EPOCH) {
            close();
            id = request.sessionEpoch == OPENING_EPOCH ? newId.getAsInt() : NO_ID;
            nextEpoch = OPENING_EPOCH;
            usesTopicIds = hasTopicIds;
        } else if (id == NO_ID || request.sessionId != id) {
            throw new BrokerException(
                    ErrorCode.FETCH_SESSION_ID_NOT_FOUND,
                    "fetch session " + request.sessionId + " does not exist on this connection");
        } else if (request.sessionEpoch != nextEpoch) {
            throw new BrokerException(
                    ErrorCode.INVALID_FETCH_SESSION_EPOCH,
                    "epoch " + request.sessionEpoch + " of fetch session " + id + "; allowed: " + nextEpoch);
        } else if (hasTopicIds != usesTopicIds) {
            throw new BrokerException(
                    ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR,
                    "version " + version + " in fetch session " + id + ", which has topic "
                            + (usesTopicIds ? "ids" : "names"));
        }
        readAt(isolation(request.isolationLevel));
        rack = request.rackId;
        acceptsFollowers = version >= FIRST_VERSION_FOR_FOLLOWERS || request.replicaId == DEBUGGING_REPLICA_ID;
        nextEpoch = nextEpoch == Integer.MAX_VALUE ? 1 : nextEpoch + 1;
        request.topics.forEach(this::ask);
        request.forgottenTopicsData.forEach(this::forget);
        if (!budget.resized(counted, partitions.size())) {
            id = NO_ID; // the session ends with this fetch: the client sends full ones then
        }
        counted = partitions.size();
    }

    /** What wakes a fetch depends on the isolation level. */
    private void readAt(IsolationLevel next) {
        if (next != isolation) {
            isolation = next;
            partitions.values().forEach(SessionPartition::unwatch);
            due.addAll(partitions.values());
        }
    }

    private void ask(FetchTopic topic) {
        for (FetchPartition asked : topic.partitions) {
            PartitionKey key = new PartitionKey(topic.topicId, topic.topic, asked.partition);
            SessionPartition partition = partitions.get(key);
            if (partition == null) {
                partition = new SessionPartition(this, key);
                partitions.put(key, partition);
            }
            partition.ask(asked);
            due.add(partition);
        }
    }

    private void forget(ForgottenTopic topic) {
        for (int number : topic.partitions) {
            SessionPartition partition = partitions.remove(new PartitionKey(topic.topicId, topic.topic, number));
            if (partition != null) {
                due.remove(partition);
                partition.unwatch();
            }
        }
    }

    /**
     * The partitions that a fetch has to check now. The one that has waited longest comes first.
     *
     * @param permissions their version. If that has changed, the client may have lost any partition
     */
    List<SessionPartition> due(long permissions) {
        if (permissions != permissionsVersion) {
            permissionsVersion = permissions;
            due.addAll(partitions.values());
        }
        for (SessionPartition partition = marked.poll(); partition != null; partition = marked.poll()) {
            partition.noLongerWatched();
            if (partitions.get(partition.key()) == partition) { // false if it was forgotten meanwhile
                due.add(partition);
            }
        }
        return new ArrayList<>(due);
    }

    /**
     * A fetch has found nothing new in the partition. It is no longer due if it was watched before the check. Otherwise
     * a change in between could be missed, so the next fetch checks it again.
     */
    void idle(SessionPartition partition) {
        if (partition.isWatched()) {
            due.remove(partition);
        } else if (id != NO_ID) {
            partition.watch();
        }
    }

    /** The client gets records of the partition, so all others come before it the next time. */
    void served(SessionPartition partition) {
        due.remove(partition);
        due.add(partition);
    }

    /** The log of a partition has changed. On any thread. */
    void mark(SessionPartition partition) {
        marked.add(partition);
        waiter.ifPresent(Runnable::run);
    }

    /**
     * Runs {@code newWaiter}, on any thread, when the log of a partition changes. Check the due partitions after this
     * call: each is watched from its check on, and the others are watched already.
     */
    public void listen(Runnable newWaiter) {
        waiter = Optional.of(newWaiter);
    }

    boolean hasWaiter() {
        return waiter.isPresent();
    }

    public void stopListening() {
        waiter = Optional.empty();
    }

    /** Forgets all partitions and ends the session. */
    public void close() {
        partitions.values().forEach(SessionPartition::unwatch);
        partitions.clear();
        due.clear();
        marked.clear();
        id = NO_ID;
        budget.resized(counted, 0);
        counted = 0;
    }
}
