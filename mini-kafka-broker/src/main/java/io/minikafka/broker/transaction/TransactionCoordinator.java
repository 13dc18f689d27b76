package io.minikafka.broker.transaction;

import io.minikafka.broker.coordinator.CoordinatorClock;
import io.minikafka.broker.coordinator.CoordinatorRuntime;
import io.minikafka.broker.coordinator.InternalTopic;
import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.overload.SingleFlight;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.stats.TransactionStats;
import io.minikafka.broker.transaction.TransactionRules.Moment;
import io.minikafka.broker.transaction.TransactionRules.Outcome;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Decides about the transactions of all producers, and ends them in their partitions.
 *
 * <p>Threads: any may call. The futures complete on the coordinator's owner, with the result or with a {@link
 * BrokerException}: those of {@link CoordinatorRuntime}; INVALID_PRODUCER_ID_MAPPING and PRODUCER_FENCED, after which the
 * producer has to be closed; CONCURRENT_TRANSACTIONS if the markers of the transaction before take too long. What an answer
 * says is as safe as the flush policy of {@code __transaction_state} demands.
 */
public final class TransactionCoordinator implements TransactionEntry {
    static final int MAX_ID_CHARS = 1_000;
    private static final int INIT_WAIT_MS = 5_000;
    /** Long enough for the markers on a slow disk, and shorter than other brokers wait for the answer. */
    private static final int WAIT_MS = 1_000;

    private final TransactionStats stats = new TransactionStats();
    private final CoordinatorRuntime<TransactionShard> runtime;
    private final TransactionRules rules;
    private final CoordinatorClock clock;
    private final InternalTopic transactionState;
    private final Supplier<CompletableFuture<Void>> creation;
    private final Function<String, TransactionPartition> offsetsOfGroups;
    private final SingleFlight<List<TransactionDescription>> descriptions;
    private CompletableFuture<Void> created; // on the owner only; null until a producer needs the topic

    /**
     * @param creation creates {@code __transaction_state} for the first transactional id. Until then only {@link
     *     #initProducerId} uses the owner
     * @param offsetsOfGroups the partition of {@code __consumer_offsets} for a group id
     */
    public TransactionCoordinator(
            TransactionContext context,
            InternalTopic transactionState,
            Supplier<CompletableFuture<Void>> creation,
            Function<String, TransactionPartition> offsetsOfGroups) {
        this.rules = new TransactionRules(context.config());
        this.clock = context.clock();
        this.transactionState = transactionState;
        this.creation = creation;
        this.offsetsOfGroups = offsetsOfGroups;
        this.runtime = new CoordinatorRuntime<>(
                "transaction coordinator",
                transactionState,
                log -> new TransactionShard(context, rules, stats, log),
                context.owner());
        this.descriptions = new SingleFlight<>(() -> runtime.callEach(runtime::shards, TransactionShard::descriptions)
                .thenApply(shards -> shards.stream()
                        .flatMap(List::stream)
                        .sorted(Comparator.comparing(TransactionDescription::transactionalId))
                        .toList()));
    }

    public TransactionStats stats() {
        return stats;
    }

    /** Reads the partitions of {@code __transaction_state}. To be called at the start, if it exists. */
    public CompletableFuture<Void> load() {
        return runtime.loadAll();
    }

    /** This broker leads a partition of {@code __transaction_state} in a new epoch, and ends what the last coordinator began. */
    public CompletableFuture<Void> elected(int partition, int leaderEpoch) {
        return runtime.load(partition, leaderEpoch);
    }

    /** Another broker leads the partition. Requests that wait fail with NOT_COORDINATOR. */
    public CompletableFuture<Void> deposed(int partition) {
        return runtime.unload(partition);
    }

    /** Whether a producer has asked for a transactional id, now or before the last start. */
    private boolean isUsed() {
        return transactionState.partitionCount() > 0;
    }

    private CompletableFuture<Void> beginUse() {
        return runtime.call(() -> {
                    if (created == null || created.isCompletedExceptionally()) {
                        created = creation.get().thenCompose(exists -> load());
                    }
                    return created;
                })
                .thenCompose(creating -> creating);
    }

    /**
     * Gives a producer its id and epoch. Fences the producer that had the transactional id before, and aborts its
     * transaction.
     *
     * @param sender with the producer id and epoch that it has, after an error; with NONE if it begins
     */
    public CompletableFuture<ProducerIdAndEpoch> initProducerId(
            Access access, TransactionSender sender, int timeoutMs) {
        access.require(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, sender.transactionalId());
        if (sender.transactionalId().isBlank()
                || sender.transactionalId().length() > MAX_ID_CHARS
                || sender.transactionalId().chars().anyMatch(Character::isISOControl)) {
            return CompletableFuture.failedFuture(new BrokerException(
                    ErrorCode.INVALID_PARAMS,
                    "transactionalId has " + sender.transactionalId().length() + " characters; allowed: 1 to "
                            + MAX_ID_CHARS + ", not all blank and no control characters"));
        }
        Supplier<CompletableFuture<ProducerIdAndEpoch>> init = () -> runtime.call(
                access, sender.transactionalId(), shard -> shard.initProducerId(sender, timeoutMs, INIT_WAIT_MS));
        return isUsed() ? init.get() : beginUse().thenCompose(begun -> init.get());
    }

    /**
     * Adds partitions to the producer's transaction, which begins with the first of them. Only afterwards may the producer's
     * records be appended.
     *
     * @param partitions to whose topics the client may write
     */
    public CompletableFuture<Void> join(
            Access access, TransactionSender sender, Collection<TransactionPartition> partitions) {
        access.require(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, sender.transactionalId());
        return joinPermitted(access, sender, partitions);
    }

    private CompletableFuture<Void> joinPermitted(
            Access access, TransactionSender sender, Collection<TransactionPartition> partitions) {
        return request(access, sender.transactionalId(), (known, at) -> rules.join(known, sender, partitions, at))
                .thenApply(next -> null);
    }

    @Override
    public CompletableFuture<Void> enter(
            Access access, TransactionSender sender, Collection<TransactionPartition> partitions) {
        if (sender.version() == TransactionVersion.V2) {
            return joinPermitted(access, sender, partitions);
        }
        return request(access, sender.transactionalId(), (known, at) -> rules.check(known, sender, partitions, at))
                .thenApply(next -> null);
    }

    @Override
    public CompletableFuture<Void> enterOffsets(Access access, TransactionSender sender, String groupId) {
        return enter(access, sender, List.of(offsetsOf(groupId)));
    }

    @Override
    public boolean syncsAllPartitions() {
        return transactionState.isSynced();
    }

    /** The partition that keeps the offsets of the group. */
    public TransactionPartition offsetsOf(String groupId) {
        return offsetsOfGroups.apply(groupId);
    }

    /** Adds the offsets of a group to the producer's transaction, as {@link #join} adds a partition. */
    public CompletableFuture<Void> addOffsets(Access access, TransactionSender sender, String groupId) {
        access.require(AclOperation.READ, ResourceType.GROUP, groupId);
        return join(access, sender, List.of(offsetsOf(groupId)));
    }

    /**
     * Commits or aborts the producer's transaction. Completes when the decision is settled, and the markers are written or 100 ms have
     * passed. On a single broker that syncs each append, the markers need only be appended.
     *
     * @return what the producer has to use for its next transaction: with V2, another epoch
     */
    public CompletableFuture<ProducerIdAndEpoch> endTransaction(
            Access access, TransactionSender sender, boolean committed) {
        access.require(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, sender.transactionalId());
        return request(access, sender.transactionalId(), (known, at) -> rules.end(known, sender, committed, at));
    }

    /** Aborts a transaction for an operator, and fences its producer. */
    public CompletableFuture<Void> abort(Access access, String transactionalId, OptionalLong startMs) {
        access.requireCluster(AclOperation.ALTER);
        return request(access, transactionalId, (known, at) -> rules.abort(transactionalId, startMs, known, at))
                .thenApply(next -> null);
    }

    @Override
    public CompletableFuture<Boolean> abort(Access access, long producerId) {
        access.requireCluster(AclOperation.ALTER);
        return list(Access.BROKER)
                .thenCompose(all -> all.stream()
                        .filter(one -> one.isOpen() && one.producer().producerId() == producerId)
                        .findFirst()
                        .map(open -> abort(access, open.transactionalId(), OptionalLong.of(open.startMs()))
                                .thenApply(done -> true))
                        .orElseGet(() -> CompletableFuture.completedFuture(false)));
    }

    /** All transactional ids that the client may see, in their order. */
    public CompletableFuture<List<TransactionDescription>> list(Access access) {
        return list(access, -1);
    }

    /** The same, but only those whose transaction has been open for this time; -1 for all. */
    public CompletableFuture<List<TransactionDescription>> list(Access access, long openForMs) {
        return listElsewhere(access, openForMs).thenApply(Supplier::get);
    }

    /**
     * The same, but the caller chooses the thread that finds, with the supplier, which of them the client may see. The
     * coordinator's thread describes them once for all who ask at the same time.
     */
    public CompletableFuture<Supplier<List<TransactionDescription>>> listElsewhere(Access access, long openForMs) {
        CompletableFuture<List<TransactionDescription>> all =
                isUsed() ? descriptions.get() : CompletableFuture.completedFuture(List.of());
        return all.thenApply(described -> () -> visible(described, access, openForMs));
    }

    private List<TransactionDescription> visible(List<TransactionDescription> all, Access access, long openForMs) {
        long latestMs = clock.epochMillis() - openForMs;
        return all.stream()
                .filter(one ->
                        access.allows(AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, one.transactionalId()))
                .filter(one -> openForMs < 0 || (one.isOpen() && one.startMs() <= latestMs))
                .toList();
    }

    /** Leaves out partitions of topics that the client may not see. Fails with TRANSACTIONAL_ID_NOT_FOUND. */
    public CompletableFuture<TransactionDescription> describe(Access access, String transactionalId) {
        if (!access.allows(AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, transactionalId)) {
            return CompletableFuture.failedFuture(
                    access.refusal(AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, transactionalId));
        }
        if (!isUsed()) {
            return CompletableFuture.failedFuture(TransactionRules.notFound(transactionalId));
        }
        return runtime.call(
                access,
                transactionalId,
                shard -> CompletableFuture.completedFuture(shard.describe(transactionalId)
                        .orElseThrow(() -> TransactionRules.notFound(transactionalId))
                        .visibleTo(access)));
    }

    @Override
    public CompletableFuture<Optional<TransactionMarker>> markerFor(OpenTransactionCheck.Found open) {
        return ask(open).thenApply(answer -> CoordinatorAnswer.marker(List.of(answer), open));
    }

    /** Asks the shards of this broker, and has a transaction aborted that one of them knows only in part. */
    public CompletableFuture<CoordinatorAnswer> ask(OpenTransactionCheck.Found open) {
        return runtime.call(() -> {
            List<TransactionShard> shards = runtime.shards();
            Set<Integer> partitions = runtime.loadedShards().keySet();
            for (TransactionShard shard : shards) {
                Optional<String> id = shard.idOf(open.transaction().producerId());
                if (id.isPresent()) {
                    return new CoordinatorAnswer(
                            partitions, true, shard.markerFor(id.get(), open), shard.leaderEpoch());
                }
            }
            int latestEpoch = shards.stream()
                    .mapToInt(TransactionShard::leaderEpoch)
                    .max()
                    .orElse(0);
            return new CoordinatorAnswer(partitions, false, Optional.empty(), latestEpoch);
        });
    }

    /** Runs {@code task} on the coordinator's thread. Until it returns, no transaction begins, joins a partition or is decided. */
    public CompletableFuture<Void> occupy(Runnable task) {
        return runtime.call(() -> {
            task.run();
            return null;
        });
    }

    /** Ends all waiting and writes nothing. Requests are refused from then on. */
    public CompletableFuture<Void> close() {
        return runtime.close();
    }

    private interface Rule {
        Outcome apply(Optional<TransactionMetadata> known, Moment at);
    }

    private CompletableFuture<ProducerIdAndEpoch> request(Access access, String transactionalId, Rule rule) {
        return isUsed()
                ? runtime.call(access, transactionalId, shard -> shard.request(transactionalId, WAIT_MS, rule::apply))
                : CompletableFuture.failedFuture(refusalOfUnknown(rule));
    }

    /** Every rule but that of {@link #initProducerId} refuses an id that is not known. */
    private static BrokerException refusalOfUnknown(Rule rule) {
        try {
            throw new IllegalStateException("no refusal, but "
                    + rule.apply(Optional.empty(), new Moment(0, ProducerIdAndEpoch.NONE.producerId())));
        } catch (BrokerException e) {
            return e;
        }
    }
}
