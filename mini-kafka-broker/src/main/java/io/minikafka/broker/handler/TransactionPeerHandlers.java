package io.minikafka.broker.handler;

import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.log.segment.OpenTransaction;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.broker.transaction.LocalPartitions;
import io.minikafka.broker.transaction.MarkerWriter;
import io.minikafka.broker.transaction.OpenTransactionCheck;
import io.minikafka.broker.transaction.ProducerIdAndEpoch;
import io.minikafka.broker.transaction.TransactionCoordinator;
import io.minikafka.broker.transaction.TransactionPartition;
import io.minikafka.broker.transaction.TransactionSender;
import io.minikafka.broker.transaction.TransactionVersion;
import io.minikafka.common.api.AddPartitionsToTxn;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.FindTransaction;
import io.minikafka.common.api.PartitionOutcomes;
import io.minikafka.common.api.TopicIdPartition;
import io.minikafka.common.api.WriteTxnMarkers;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Futures;
import io.minikafka.common.rpc.RpcError;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** What the other brokers of a cluster ask about transactions: as their coordinator, or as the leader of their partitions. */
public record TransactionPeerHandlers(TransactionCoordinator coordinator, LocalPartitions partitions)
        implements HandlerSet {
    @Override
    public void addTo(Dispatcher dispatcher) {
        dispatcher
                .with(ApiMethod.ADD_PARTITIONS_TO_TXN, this::addPartitions)
                .with(ApiMethod.WRITE_TXN_MARKERS, this::writeMarkers)
                .with(ApiMethod.FIND_TRANSACTION, this::findTransaction);
    }

    private void addPartitions(AddPartitionsToTxn.Request request, Exchange<AddPartitionsToTxn.Result> exchange) {
        TransactionSender sender = new TransactionSender(
                request.producer.transactionalId,
                new ProducerIdAndEpoch(request.producer.producerId, (short) request.producer.producerEpoch),
                TransactionVersion.of(request.transactionVersion));
        List<TransactionPartition> entering =
                request.partitions.stream().map(TransactionPartition::ofApi).toList();
        partitions.requireKnown(entering);
        exchange.replyWith(coordinator
                .enter(exchange.client().access(), sender, entering)
                .thenApply(entered -> new AddPartitionsToTxn.Result()));
    }

    private void findTransaction(FindTransaction.Request request, Exchange<FindTransaction.Result> exchange) {
        OpenTransactionCheck.Found open = new OpenTransactionCheck.Found(
                TransactionPartition.ofApi(request.partition),
                OpenTransaction.of(request.producerId, (short) request.producerEpoch, request.sinceMs));
        exchange.replyWith(coordinator
                .ask(open)
                .thenApply(answer -> new FindTransaction.Result(
                        List.copyOf(answer.partitions()),
                        answer.known(),
                        answer.leaderEpoch(),
                        answer.marker().map(MarkerWriter::toApi))));
    }

    private void writeMarkers(WriteTxnMarkers.Request request, Exchange<PartitionOutcomes> exchange) {
        TransactionMarker marker = MarkerWriter.ofApi(request.marker);
        List<CompletableFuture<PartitionOutcomes.Outcome>> writes = request.partitions.stream()
                .map(partition -> partitions
                        .write(TransactionPartition.ofApi(partition), marker)
                        .handle((written, failure) -> outcome(partition, Optional.ofNullable(failure))))
                .toList();
        exchange.replyWith(Futures.results(writes).thenApply(PartitionOutcomes::new));
    }

    /** This broker may not know a new topic yet. Only the coordinator may conclude that a topic was deleted. */
    private static PartitionOutcomes.Outcome outcome(TopicIdPartition partition, Optional<Throwable> failure) {
        return new PartitionOutcomes.Outcome(
                partition.partition, failure.map(BrokerException::of).map(e -> switch (e.code()) {
                    case UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID, INCONSISTENT_TOPIC_ID ->
                        new RpcError(ErrorCode.NOT_LEADER_OR_FOLLOWER, e.getMessage());
                    default -> RpcError.of(e);
                }));
    }
}
