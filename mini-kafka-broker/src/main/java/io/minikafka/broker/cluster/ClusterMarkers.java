package io.minikafka.broker.cluster;

import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.transaction.MarkerWriter;
import io.minikafka.broker.transaction.TransactionPartition;
import io.minikafka.common.api.PartitionOutcomes;
import io.minikafka.common.api.WriteTxnMarkers;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/**
 * Has the leaders of all partitions end a transaction, with one request to each of them. Threads: any.
 *
 * @param own writes into the partitions that this broker leads
 */
record ClusterMarkers(PartitionLeaders leaders, Peers peers, MarkerWriter own) implements MarkerWriter {
    /** Longer than replicas may take for the marker. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Override
    public CompletableFuture<Void> write(TransactionPartition partition, TransactionMarker marker) {
        return write(List.of(partition), marker).get(partition);
    }

    @Override
    public Map<TransactionPartition, CompletableFuture<Void>> write(
            Collection<TransactionPartition> partitions, TransactionMarker marker) {
        Map<TransactionPartition, CompletableFuture<Void>> writes = new HashMap<>();
        Map<Integer, List<TransactionPartition>> others = new HashMap<>(); // by leader
        for (TransactionPartition partition : partitions) {
            OptionalInt leader = leaders.of(partition.id());
            if (!leaders.isTopic(partition.topic(), partition.topicId())) {
                writes.put(
                        partition, refused(ErrorCode.UNKNOWN_TOPIC_ID, "the topic of " + partition + " was deleted"));
            } else if (leader.isEmpty()) {
                writes.put(partition, refused(ErrorCode.LEADER_NOT_AVAILABLE, partition + " has no leader now"));
            } else if (leader.getAsInt() == leaders.brokerId()) {
                writes.put(partition, own.write(partition, marker));
            } else {
                others.computeIfAbsent(leader.getAsInt(), id -> new ArrayList<>())
                        .add(partition);
            }
        }
        others.forEach((leader, led) -> writes.putAll(ask(leader, led, marker)));
        return writes;
    }

    private static CompletableFuture<Void> refused(ErrorCode code, String message) {
        return CompletableFuture.failedFuture(BrokerException.ofElement(code, message));
    }

    private Map<TransactionPartition, CompletableFuture<Void>> ask(
            int leader, List<TransactionPartition> partitions, TransactionMarker marker) {
        WriteTxnMarkers.Request request = new WriteTxnMarkers.Request(
                MarkerWriter.toApi(marker),
                partitions.stream().map(TransactionPartition::toApi).toList());
        CompletableFuture<PartitionOutcomes> answer = peers.ask(leader, request, TIMEOUT);
        Map<TransactionPartition, CompletableFuture<Void>> writes = new HashMap<>();
        for (int i = 0; i < partitions.size(); i++) {
            int index = i;
            writes.put(
                    partitions.get(i),
                    answer.thenAccept(outcomes -> RpcError.throwIf(outcomes.partitions.get(index).error)));
        }
        return writes;
    }
}
