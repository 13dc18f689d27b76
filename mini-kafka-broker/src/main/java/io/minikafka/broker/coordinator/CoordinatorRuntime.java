package io.minikafka.broker.coordinator;

import io.minikafka.broker.coordinator.CoordinatorThread.Answer;
import io.minikafka.broker.health.PeriodicTasks;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.overload.Busy;
import io.minikafka.broker.overload.ClientKey;
import io.minikafka.broker.overload.TwoLevelExecutor;
import io.minikafka.broker.security.Access;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Futures;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a coordinator: one shard for each partition of its topic that this broker leads. Each shard is loaded and unloaded by
 * itself. A load that fails for a reason that may pass, such as too few replicas in sync, is repeated until it succeeds.
 *
 * <p>Threads: {@code owner} alone touches the shards and runs all functions that are passed here. Any thread may call the
 * methods that return a future. The futures complete on the owner, with the result or with a {@link BrokerException}:
 * COORDINATOR_LOAD_IN_PROGRESS until the shard is loaded; NOT_COORDINATOR if another broker leads the partition;
 * COORDINATOR_NOT_AVAILABLE if the shard cannot be loaded, the topic does not exist, the owner's queue is full, or the
 * coordinator is closed.
 */
public final class CoordinatorRuntime<S extends CoordinatorShard> {
    /** An answer with more elements is long. */
    private static final int SHORT = 100;

    private static final long FIRST_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long LAST_RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorRuntime.class);

    private final String name;
    private final InternalTopic topic;
    private final Function<ShardLog, S> newShard;
    private final EventExecutor owner;
    private final CoordinatorThread thread;
    private final TwoLevelExecutor<String> fairOwner; // by client, then by group or transactional id
    private final SteppedResponses shortAnswers; // which need not wait for the long ones
    private final SteppedResponses longAnswers;
    private final SortedMap<Integer, Running> running = new TreeMap<>(); // loading or loaded, by partition
    private final Map<Integer, Failure> notLoaded = new ConcurrentHashMap<>(); // by partition; written by the owner
    private final Queue<Running> loads = new ArrayDeque<>(); // a task reads the first one
    private boolean closed;

    /** @param name of the coordinator, for messages: "group coordinator" */
    public CoordinatorRuntime(String name, InternalTopic topic, Function<ShardLog, S> newShard, EventExecutor owner) {
        this.name = name;
        this.topic = topic;
        this.newShard = newShard;
        this.owner = owner;
        this.thread = new CoordinatorThread(name, owner);
        this.fairOwner = TwoLevelExecutor.byTime(owner, System::nanoTime);
        this.shortAnswers = new SteppedResponses(name, owner);
        this.longAnswers = new SteppedResponses(name, owner);
    }

    /**
     * Why the last load of a partition has failed. It stays while the load is repeated.
     *
     * @param retryNanos the pause before the next attempt
     */
    private record Failure(int leaderEpoch, Throwable cause, long retryNanos) {
        boolean mayPass() {
            return cause instanceof OutOfMemoryError || (cause instanceof BrokerException e && e.retriable());
        }

        /** A disk may stay broken, and the other shards have to be listed meanwhile. */
        boolean mayLast() {
            return !mayPass() || (cause instanceof BrokerException e && e.code() == ErrorCode.KAFKA_STORAGE_ERROR);
        }
    }

    private final class Running {
        private final int partition;
        private final ShardLog log;
        private final S shard;
        private final CompletableFuture<Void> loaded = new CompletableFuture<>();

        Running(int partition, ShardLog log) {
            this.partition = partition;
            this.log = log;
            this.shard = newShard.apply(log);
        }

        boolean isLoaded() {
            return loaded.isDone();
        }
    }

    /**
     * The id of the broker that coordinates a group or a transactional id; empty if there is none now.
     *
     * @param topic the internal topic that keeps what is known of it
     */
    public static OptionalInt coordinatorOf(PartitionLeaders leaders, String topic, String key) {
        int count = leaders.partitionCount(topic);
        return count == 0 ? OptionalInt.empty() : leaders.of(new TopicPartition(topic, partitionOf(key, count)));
    }

    /** The partition that keeps what is known of {@code key}, for example of a group. */
    public static int partitionOf(String key, int partitionCount) {
        return (key.hashCode() & Integer.MAX_VALUE) % partitionCount;
    }

    /**
     * Loads all partitions that this broker leads. Completes when each is loaded or has failed, and fails if one has that this
     * broker still leads.
     */
    public CompletableFuture<Void> loadAll() {
        List<CompletableFuture<Void>> all = new ArrayList<>();
        for (int partition = 0; partition < topic.partitionCount(); partition++) {
            int number = partition;
            if (topic.refusal(partition).isEmpty()) {
                all.add(load(partition, () -> topic.leaderEpoch(number))
                        .exceptionally(failure -> ignoreDeposed(number, BrokerException.of(failure))));
            }
        }
        return Futures.allOf(all);
    }

    private Void ignoreDeposed(int partition, BrokerException failure) {
        if (failure.code() != ErrorCode.NOT_COORDINATOR
                && topic.refusal(partition).isEmpty()) {
            throw failure;
        }
        return null;
    }

    /**
     * Reads the shard of a partition that this broker leads from now on. Replaces the shard of an earlier epoch, and does
     * nothing if there is one of this epoch. The future fails if the first attempt does. That is logged, and the requests for
     * this shard are refused until it is loaded.
     */
    public CompletableFuture<Void> load(int partition, int leaderEpoch) {
        return load(partition, () -> leaderEpoch);
    }

    private CompletableFuture<Void> load(int partition, IntSupplier leaderEpoch) {
        return thread.serve(thread.insisting(owner), () -> {
            requireOpen();
            requireLeader(partition); // may have changed before this task could run
            return Answer.settled(loadOnOwner(partition, leaderEpoch.getAsInt()));
        });
    }

    private CompletableFuture<Void> loadOnOwner(int partition, int leaderEpoch) {
        Running now = running.get(partition);
        if (now != null && now.log.leaderEpoch() >= leaderEpoch) {
            return now.loaded;
        }
        Failure failure = notLoaded.get(partition);
        if (failure != null && failure.leaderEpoch >= leaderEpoch) {
            throw notLoaded(partition);
        }
        end(partition, loading(partition));
        notLoaded.remove(partition);
        return begin(partition, leaderEpoch);
    }

    private CompletableFuture<Void> begin(int partition, int leaderEpoch) {
        Running next;
        try {
            next = new Running(partition, topic.log(partition, leaderEpoch));
        } catch (RuntimeException | OutOfMemoryError e) {
            return CompletableFuture.failedFuture(failed(partition, leaderEpoch, e));
        }
        running.put(partition, next);
        loads.add(next);
        if (loads.size() == 1 && !Busy.offer(owner, this::readNext)) {
            readNext();
        }
        return next.loaded;
    }

    /** Reads a part of one log. Then other tasks run, and other shards have their turn. */
    private void readNext() {
        do {
            Running next = loads.element();
            boolean more = running.get(next.partition) == next && !next.isLoaded() && read(next);
            loads.remove();
            if (more) {
                loads.add(next);
            }
        } while (!loads.isEmpty() && !Busy.offer(owner, this::readNext));
    }

    private boolean read(Running next) {
        try {
            if (next.log.replay(next.shard::replay)) {
                return true;
            }
            next.shard.loaded();
            if (notLoaded.remove(next.partition) != null) {
                LOG.info("Partition {} of the {} is loaded now", next.partition, name);
            }
            next.loaded.complete(null);
        } catch (RuntimeException | Error e) { // errors too: the other shards can still be served
            failed(next.partition, next.log.leaderEpoch(), e);
        }
        return false;
    }

    private BrokerException failed(int partition, int leaderEpoch, Throwable cause) {
        Failure before = notLoaded.get(partition);
        long retryNanos = before == null ? FIRST_RETRY_NANOS : Math.min(LAST_RETRY_NANOS, 2 * before.retryNanos);
        Failure failure = new Failure(leaderEpoch, cause, retryNanos);
        notLoaded.put(partition, failure);
        end(partition, notLoaded(partition));
        if (!failure.mayPass()) {
            LOG.error(
                    "Partition {} of the {} cannot be loaded; all requests for it are refused until a restart succeeds",
                    partition,
                    name,
                    cause);
            return notLoaded(partition);
        }
        if (before == null) {
            LOG.warn(
                    "Partition {} of the {} cannot be loaded now, and will be tried again: {}",
                    partition,
                    name,
                    cause.toString());
        }
        PeriodicTasks.once("load of the " + name, () -> retry(partition, failure), owner, retryNanos);
        return notLoaded(partition);
    }

    @SuppressWarnings("ReferenceEquality") // an unload or a later epoch ends the attempts of this very failure
    private void retry(int partition, Failure failure) {
        if (!closed && notLoaded.get(partition) == failure) {
            begin(partition, failure.leaderEpoch);
        }
    }

    /** Whether the last attempt to load some partition has failed. On any thread. */
    public boolean hasFailedLoad() {
        return !notLoaded.isEmpty();
    }

    private BrokerException notLoaded(int partition) {
        return new BrokerException(
                ErrorCode.COORDINATOR_NOT_AVAILABLE,
                "partition " + partition + " of the " + name + " could not be loaded: "
                        + notLoaded.get(partition).cause);
    }

    /** Ends the shard of a partition that this broker leads no longer. Requests that wait fail. */
    public CompletableFuture<Void> unload(int partition) {
        return thread.call(thread.insisting(owner), () -> {
            notLoaded.remove(partition);
            end(partition, topic.refusal(partition).orElseGet(() -> loading(partition)));
            return null;
        });
    }

    private void end(int partition, BrokerException reason) {
        Running ended = running.remove(partition);
        if (ended != null) {
            ended.shard.close(reason);
            ended.loaded.completeExceptionally(reason); // no effect if it was loaded
        }
    }

    /** Completes when the logs of all shards are {@linkplain ShardLog#settled settled}. */
    public CompletableFuture<Void> settled() {
        return thread.call(() -> settled(running.values())).thenCompose(all -> all);
    }

    private CompletableFuture<Void> settled(Collection<Running> shards) {
        return CompletableFuture.allOf(
                shards.stream().map(shard -> shard.log.settled()).toArray(CompletableFuture<?>[]::new));
    }

    /** Ends all shards and writes nothing. Requests are refused from then on. */
    public CompletableFuture<Void> close() {
        return thread.call(() -> {
            closed = true;
            List.copyOf(running.keySet()).forEach(partition -> end(partition, closed()));
            return null;
        });
    }

    /**
     * Runs a request of {@code client} on the shard of {@code key}, in turn with those of others. The answer waits until all that was
     * written is settled.
     *
     * @param after runs when the answer has been given, also if that is an error
     */
    public <T> CompletableFuture<T> call(
            Access client, String key, Function<S, CompletableFuture<T>> request, Runnable after) {
        Executor inTurn = fairOwner.of(ClientKey.of(client.host()), key);
        return thread.serve(inTurn, () -> answer(key, request), after);
    }

    /** The same, if nothing has to follow the answer. */
    public <T> CompletableFuture<T> call(Access client, String key, Function<S, CompletableFuture<T>> request) {
        return call(client, key, request, () -> {});
    }

    /** The same for a frequent write. The future may complete on the thread that syncs the log, so what follows it must be short. */
    public <T> CompletableFuture<T> callAndRelease(
            Access client, String key, Function<S, CompletableFuture<T>> request) {
        return thread.callAndRelease(fairOwner.of(ClientKey.of(client.host()), key), () -> answer(key, request));
    }

    /** The same on the shard of a partition. */
    public <T> CompletableFuture<T> call(int partition, Function<S, CompletableFuture<T>> request) {
        return thread.serve(owner, () -> {
            requireOpen();
            Running found = running(partition);
            return new Answer<>(request.apply(found.shard), found.log::settled);
        });
    }

    private <T> Answer<T> answer(String key, Function<S, CompletableFuture<T>> request) {
        Running found = running(key);
        return new Answer<>(
                request.apply(found.shard),
                () -> found.shard.isSettled(key) ? CoordinatorThread.SETTLED : found.log.settled());
    }

    /** Runs a task that may use several shards. The answer does not wait for what it writes. */
    public <T> CompletableFuture<T> call(Supplier<T> task) {
        return thread.call(task);
    }

    /** The same for a change that all requests have to know which come after it. */
    public <T> CompletableFuture<T> callForAll(Supplier<T> task) {
        return thread.call(thread.insisting(fairOwner::executeFirst), task);
    }

    /** Changes one key after the other, but none unless all their shards are loaded. The answer waits until those are settled. */
    public <R> CompletableFuture<List<R>> changeEach(List<String> keys, Function<String, R> change) {
        Set<Running> changed = new HashSet<>();
        Function<String, R> step = key -> {
            changed.add(running(key));
            return change.apply(key);
        };
        return thread.serve(owner, () -> {
            keys.forEach(this::running);
            return new Answer<>(inSteps(keys, step), () -> settled(changed));
        });
    }

    /** Reads one element after the other for a long answer. Other requests do not wait for all of them. */
    public <E, R> CompletableFuture<List<R>> callEach(Supplier<List<E>> elements, Function<E, R> step) {
        return thread.serve(owner, () -> Answer.settled(inSteps(elements.get(), step)));
    }

    /** The same for a request of a client. It begins in turn with those of others, and one element needs no further turn. */
    public <E, R> CompletableFuture<List<R>> callEach(Access client, List<E> elements, Function<E, R> step) {
        return thread.serve(
                fairOwner.of(ClientKey.of(client.host()), ""),
                () -> Answer.settled(
                        elements.size() == 1
                                ? CompletableFuture.completedFuture(List.of(step.apply(elements.get(0))))
                                : inSteps(elements, step)));
    }

    private <E, R> CompletableFuture<List<R>> inSteps(List<E> elements, Function<E, R> step) {
        return (elements.size() > SHORT ? longAnswers : shortAnswers).make(elements, step);
    }

    /** The shard of {@code key}. On the owner only. Throws a {@link BrokerException} if it is not loaded. */
    public S shard(String key) {
        return running(key).shard;
    }

    /** The same, if it is loaded. On the owner only. */
    public Optional<S> find(String key) {
        int count = topic.partitionCount();
        return count == 0
                ? Optional.empty()
                : Optional.ofNullable(running.get(partitionOf(key, count)))
                        .filter(Running::isLoaded)
                        .map(found -> found.shard);
    }

    /** All shards of this broker. On the owner only. Throws a {@link BrokerException} while one is being loaded. */
    public List<S> shards() {
        requireOpen();
        for (int partition = 0; partition < topic.partitionCount(); partition++) {
            Failure failure = notLoaded.get(partition);
            if ((failure == null || !failure.mayLast())
                    && topic.refusal(partition).isEmpty()) {
                running(partition);
            }
        }
        return List.copyOf(loadedShards().values());
    }

    /** Those that are loaded now, by partition. On the owner only. */
    public SortedMap<Integer, S> loadedShards() {
        SortedMap<Integer, S> loaded = new TreeMap<>();
        for (Running each : running.values()) {
            if (each.isLoaded()) {
                loaded.put(each.partition, each.shard);
            }
        }
        return loaded;
    }

    private Running running(String key) {
        requireOpen();
        int count = topic.partitionCount();
        if (count == 0) {
            throw new BrokerException(
                    ErrorCode.COORDINATOR_NOT_AVAILABLE, "the topic of the " + name + " does not exist yet");
        }
        return running(partitionOf(key, count));
    }

    private Running running(int partition) {
        requireLeader(partition);
        loadIfNew(partition);
        if (notLoaded.containsKey(partition)) {
            throw notLoaded(partition);
        }
        Running found = running.get(partition);
        if (found == null || !found.isLoaded()) {
            throw loading(partition);
        }
        found.log.requireLease();
        return found;
    }

    /** A partition of a topic that has just been created has nothing to read, so its first requests need not be refused. */
    private void loadIfNew(int partition) {
        Running found = running.get(partition);
        boolean isDue = (found == null || !found.isLoaded()) && !closed && topic.isNew(partition);
        if (isDue && !loadOnOwner(partition, topic.leaderEpoch(partition)).isDone()) {
            read(running.get(partition));
        }
    }

    private BrokerException loading(int partition) {
        return new BrokerException(
                ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, "the " + name + " is loading partition " + partition);
    }

    private void requireLeader(int partition) {
        Optional<BrokerException> refusal = topic.refusal(partition);
        if (refusal.isPresent()) {
            throw refusal.get();
        }
    }

    private void requireOpen() {
        if (closed) {
            throw closed();
        }
    }

    private BrokerException closed() {
        return new BrokerException(ErrorCode.COORDINATOR_NOT_AVAILABLE, "the " + name + " is closed");
    }
}
