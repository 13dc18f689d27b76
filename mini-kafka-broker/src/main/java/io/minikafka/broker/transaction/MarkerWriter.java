package io.minikafka.broker.transaction;

import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.common.api.WriteTxnMarkers;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Ends transactions in their partitions. */
public interface MarkerWriter {
    /**
     * Writes a marker. To repeat this is harmless: a partition without this transaction takes the marker as written.
     *
     * <p>Threads: the coordinator's owner calls. Any thread may complete the future.
     *
     * @return completes when readers see the end of the transaction, and the marker is as safe as the flush policy of the
     *     topic demands; fails with a {@link io.minikafka.common.error.BrokerException}
     */
    CompletableFuture<Void> write(TransactionPartition partition, TransactionMarker marker);

    /** The same for several partitions. */
    default Map<TransactionPartition, CompletableFuture<Void>> write(
            Collection<TransactionPartition> partitions, TransactionMarker marker) {
        Map<TransactionPartition, CompletableFuture<Void>> writes = new LinkedHashMap<>();
        partitions.forEach(partition -> writes.put(partition, write(partition, marker)));
        return writes;
    }

    static WriteTxnMarkers.Marker toApi(TransactionMarker marker) {
        return new WriteTxnMarkers.Marker(
                marker.producerId(),
                marker.producerEpoch(),
                marker.committed(),
                marker.coordinatorEpoch(),
                marker.transactionVersion());
    }

    static TransactionMarker ofApi(WriteTxnMarkers.Marker marker) {
        return new TransactionMarker(
                marker.producerId,
                (short) marker.producerEpoch,
                marker.committed,
                marker.coordinatorEpoch,
                marker.transactionVersion);
    }
}
