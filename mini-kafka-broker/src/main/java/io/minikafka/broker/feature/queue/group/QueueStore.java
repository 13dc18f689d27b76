package io.minikafka.broker.feature.queue.group;

import io.minikafka.broker.feature.queue.core.Head;
import io.minikafka.broker.feature.queue.core.Page;
import io.minikafka.broker.feature.queue.core.Position;
import io.minikafka.broker.feature.queue.core.QueueWrite;
import io.minikafka.common.QueueCount;
import io.minikafka.common.QueueLimit;
import io.minikafka.common.api.TopicIdPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Where the leader of a partition stores the state of a share group: with the group's coordinator, on this broker or on another.
 *
 * <p>Each call is one attempt, and its result is settled. It may be repeated after any {@link BrokerException} but those that its
 * method names.
 *
 * <p>Threads: any may call. Futures complete on the coordinator's thread or on an event loop.
 */
public interface QueueStore {
    /**
     * Asks for one part of a partition's state.
     *
     * @param host of the worker, for whom a new group counts in {@code group.memory.max.bytes}
     * @param leaderEpoch {@link #PEEK} asks for the head alone, and changes nothing
     * @param owner {@link Head#NO_OWNER} for the first part
     */
    record Load(String group, TopicIdPartition partition, String host, int leaderEpoch, String owner, int fromSlot) {
        static final int PEEK = -1;
    }

    /** The state of a partition, or a part of it if there are {@code more} pages after these. */
    record Loaded(Head head, List<Page> pages, boolean more) {}

    /** A write for one partition. Its report is empty if the last one still holds. */
    record Write(TopicIdPartition partition, QueueWrite write, Optional<Report> report) {}

    /**
     * What only the leader knows of a partition, for {@code describeQueues}. The coordinator computes the ready records itself,
     * and all counts if there are none.
     */
    record Report(Map<QueueCount, Long> counts, List<QueueLimit> limits, Optional<String> deadLetterError) {}

    /**
     * The result of writes.
     *
     * @param stored for each write, in their order. False means FENCED_STATE_EPOCH: the leader has to drop the partition
     * @param full whether the group has reached {@code group.memory.max.bytes}, so that leaders should take no new records
     */
    record Written(List<Boolean> stored, boolean full) {}

    CompletableFuture<Loaded> loadPart(Load load);

    /** The topics of which a share group has state; none if there is no such share group. */
    CompletableFuture<Set<String>> topics(String group);

    /** Stores all changes as one batch. */
    CompletableFuture<Written> write(String group, List<Write> writes);

    /**
     * Makes the caller the owner of a partition's state, and returns all of it. Creates the group if there is none. A position
     * that has not {@linkplain Position#hasBegun begun} is for the leader to choose.
     *
     * <p>Fails with GROUP_ID_NOT_FOUND if the group is of another type, INVALID_GROUP_ID, FENCED_LEADER_EPOCH,
     * GROUP_MAX_SIZE_REACHED without memory, or UNSUPPORTED_VERSION while a broker of the cluster is too old.
     */
    default CompletableFuture<Loaded> load(String group, TopicIdPartition partition, int leaderEpoch, String host) {
        return loadFrom(new Load(group, partition, host, leaderEpoch, Head.NO_OWNER, 0), new ArrayList<>());
    }

    private CompletableFuture<Loaded> loadFrom(Load load, List<Page> pages) {
        return loadPart(load).thenCompose(part -> {
            pages.addAll(part.pages());
            if (!part.more()) {
                return CompletableFuture.completedFuture(new Loaded(part.head(), pages, false));
            }
            int slot = pages.get(pages.size() - 1).slot() + 1;
            return loadFrom(
                    new Load(
                            load.group(),
                            load.partition(),
                            load.host(),
                            load.leaderEpoch(),
                            part.head().owner(),
                            slot),
                    pages);
        });
    }

    /**
     * Reads the position without creating the group or changing the owner. It is {@link Position#NOT_BEGUN} if there is no such
     * share group, or no state.
     */
    default CompletableFuture<Position> position(String group, TopicIdPartition partition) {
        return loadPart(new Load(group, partition, "", Load.PEEK, Head.NO_OWNER, 0))
                .thenApply(loaded -> loaded.head().position());
    }
}
