package io.minikafka.broker.cluster;

import io.minikafka.broker.coordinator.CoordinatorRuntime;
import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.transaction.CoordinatorAnswer;
import io.minikafka.broker.transaction.MarkerWriter;
import io.minikafka.broker.transaction.OpenTransactionCheck;
import io.minikafka.broker.transaction.TransactionCoordinator;
import io.minikafka.broker.transaction.TransactionEntry;
import io.minikafka.broker.transaction.TransactionPartition;
import io.minikafka.broker.transaction.TransactionSender;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.AbortTransaction;
import io.minikafka.common.api.AddPartitionsToTxn;
import io.minikafka.common.api.FindTransaction;
import io.minikafka.common.api.ListTransactions;
import io.minikafka.common.api.TransactionalProducer;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Futures;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Asks the broker that coordinates the transactional id. Threads: any. */
record ClusterTransactionEntry(PartitionLeaders leaders, Peers peers, TransactionCoordinator own)
        implements TransactionEntry {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    @Override
    public CompletableFuture<Void> enterOffsets(Access access, TransactionSender sender, String groupId) {
        return enter(access, sender, List.of(own.offsetsOf(groupId)));
    }

    @Override
    public CompletableFuture<Void> enter(
            Access access, TransactionSender sender, Collection<TransactionPartition> partitions) {
        OptionalInt coordinator =
                CoordinatorRuntime.coordinatorOf(leaders, TopicNames.TRANSACTION_STATE, sender.transactionalId());
        if (coordinator.isEmpty()) {
            return CompletableFuture.failedFuture(new BrokerException(
                    ErrorCode.COORDINATOR_NOT_AVAILABLE, "no broker coordinates " + sender + " now"));
        }
        if (coordinator.getAsInt() == leaders.brokerId()) {
            return own.enter(access, sender, partitions);
        }
        AddPartitionsToTxn.Request request = new AddPartitionsToTxn.Request(
                new TransactionalProducer(
                        sender.transactionalId(),
                        sender.producer().producerId(),
                        sender.producer().producerEpoch()),
                sender.version().number(),
                partitions.stream().map(TransactionPartition::toApi).toList());
        return peers.ask(coordinator.getAsInt(), request, TIMEOUT).handle((entered, failure) -> {
            if (failure != null) {
                throw ofCoordinator(BrokerException.of(failure));
            }
            return null;
        });
    }

    /** Asks all coordinators, because only they know to which transactional id a producer belongs. */
    @Override
    public CompletableFuture<Optional<TransactionMarker>> markerFor(OpenTransactionCheck.Found open) {
        int count = leaders.partitionCount(TopicNames.TRANSACTION_STATE);
        List<CompletableFuture<CoordinatorAnswer>> answers =
                coordinators().stream().map(id -> ask(id, open)).toList();
        return Futures.results(answers).thenApply(given -> {
            long served = given.stream()
                    .flatMap(answer -> answer.partitions().stream())
                    .distinct()
                    .count();
            if (served < count) {
                throw new BrokerException(
                        ErrorCode.COORDINATOR_NOT_AVAILABLE,
                        "only " + served + " of " + count
                                + " partitions of __transaction_state have a coordinator now");
            }
            return CoordinatorAnswer.marker(given, open);
        });
    }

    private Set<Integer> coordinators() {
        Set<Integer> coordinators = new TreeSet<>();
        leaders.ofTopic(TopicNames.TRANSACTION_STATE).forEach(leader -> leader.ifPresent(coordinators::add));
        return coordinators;
    }

    @Override
    public CompletableFuture<Boolean> abort(Access access, long producerId) {
        access.requireCluster(AclOperation.ALTER);
        CompletableFuture<Boolean> aborted = CompletableFuture.completedFuture(false);
        for (int coordinator : coordinators()) {
            aborted = aborted.thenCompose(
                    done -> done ? CompletableFuture.completedFuture(true) : abort(coordinator, producerId));
        }
        return aborted;
    }

    private CompletableFuture<Boolean> abort(int coordinator, long producerId) {
        if (coordinator == leaders.brokerId()) {
            return own.abort(Access.BROKER, producerId);
        }
        return peers.ask(coordinator, new ListTransactions.Request(-1), TIMEOUT)
                .thenCompose(listed -> listed.transactions.stream()
                        .filter(one -> one.producerId == producerId && one.startMs >= 0)
                        .findFirst()
                        .map(open -> peers.ask(coordinator, AbortTransaction.Request.of(open.transactionalId), TIMEOUT)
                                .thenApply(done -> true))
                        .orElseGet(() -> CompletableFuture.completedFuture(false)));
    }

    private CompletableFuture<CoordinatorAnswer> ask(int coordinator, OpenTransactionCheck.Found open) {
        if (coordinator == leaders.brokerId()) {
            return own.ask(open);
        }
        FindTransaction.Request request = new FindTransaction.Request(
                open.partition().toApi(),
                open.transaction().producerId(),
                open.transaction().producerEpoch(),
                open.transaction().sinceMs());
        return peers.ask(coordinator, request, TIMEOUT)
                .thenApply(answer -> new CoordinatorAnswer(
                        Set.copyOf(answer.partitions),
                        answer.known,
                        answer.marker.map(MarkerWriter::ofApi),
                        answer.coordinatorEpoch));
    }

    /** The sender's connection is fine, and its request may be repeated. */
    private static BrokerException ofCoordinator(BrokerException e) {
        return e.code() == ErrorCode.NETWORK_EXCEPTION || e.code() == ErrorCode.REQUEST_TIMED_OUT
                ? new BrokerException(ErrorCode.COORDINATOR_NOT_AVAILABLE, e.getMessage(), e)
                : e;
    }
}
