package io.minikafka.admin;

import static io.minikafka.admin.TopicCalls.outcomes;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.AbortTransaction;
import io.minikafka.common.api.DescribeProducers;
import io.minikafka.common.api.DescribeTransactions;
import io.minikafka.common.api.ListTransactions;
import io.minikafka.common.client.CoordinatorKey;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** The requests about transactions. For any thread. */
final class TransactionCalls {
    private final AdminCalls calls;

    TransactionCalls(AdminCalls calls) {
        this.calls = calls;
    }

    /** {@code openForMs} is -1 for all transactional ids. */
    CompletableFuture<List<TransactionListing>> list(long openForMs) {
        return calls.retrying(
                        "listing transactions", () -> calls.routes().toAll(new ListTransactions.Request(openForMs)))
                .thenApply(results -> results.stream()
                        .flatMap(result -> result.transactions.stream())
                        .sorted(Comparator.comparing(transaction -> transaction.transactionalId))
                        .map(TransactionListing::new)
                        .collect(Collectors.toUnmodifiableList()));
    }

    AdminResults<String, TransactionDescription> describe(Collection<String> transactionalIds) {
        return Batch.start(
                calls,
                "describing transactions " + transactionalIds,
                transactionalIds,
                batch -> calls.routes()
                        .toCoordinators(
                                batch,
                                CoordinatorKey::ofTransactions,
                                (broker, ids) -> calls.send(broker, new DescribeTransactions.Request(ids))
                                        .thenApply(result -> outcomes(
                                                result.transactions,
                                                element -> element.error,
                                                TransactionDescription::new))));
    }

    AdminResults<TopicPartition, List<ProducerState>> describeProducers(Collection<TopicPartition> partitions) {

        return Batch.start(
                calls,
                "describing the producers of " + partitions,
                partitions,
                batch -> calls.routes()
                        .toLeaders(
                                batch,
                                partition -> partition,
                                (broker, led) -> calls.send(broker, new DescribeProducers.Request(led))
                                        .thenApply(result -> outcomes(
                                                result.partitions,
                                                element -> element.error,
                                                TransactionCalls::producers))));
    }

    private static List<ProducerState> producers(DescribeProducers.Partition partition) {
        return Values.list(partition.producers, ProducerState::new);
    }

    CompletableFuture<Void> abort(String transactionalId) {
        return calls.retrying(
                        "aborting a transaction",
                        () -> calls.routes()
                                .toCoordinator(
                                        CoordinatorKey.ofTransactions(transactionalId),
                                        AbortTransaction.Request.of(transactionalId)))
                .thenApply(done -> null);
    }

    CompletableFuture<Void> abort(AbortTransaction.Hanging hanging) {
        return calls.retrying(
                        "aborting a transaction",
                        () -> calls.routes().toLeader(hanging.partition, AbortTransaction.Request.of(hanging)))
                .thenApply(done -> null);
    }
}
