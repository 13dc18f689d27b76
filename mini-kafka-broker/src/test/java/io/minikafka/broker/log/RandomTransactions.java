package io.minikafka.broker.log;

import io.minikafka.broker.log.producer.ActiveProducer;
import io.minikafka.broker.log.producer.TransactionGuard;
import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.common.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Some producers whose transactions begin, go on and end at random. What comes next follows from what the log knows. */
final class RandomTransactions {
    private static final int PRODUCERS = 4;

    private final Random random;

    RandomTransactions(Random random) {
        this.random = random;
    }

    /** Appends a batch or a marker. Returns it as it lies in the log. */
    ByteBuffer next(PartitionLog log, long nowMs, String... values) {
        long producerId = random.nextInt(PRODUCERS);
        Optional<ActiveProducer> known = log.transactions().producers().stream()
                .filter(producer -> producer.producerId() == producerId)
                .findFirst();
        boolean open = known.isPresent() && known.get().openFrom() >= 0;
        short epoch = known.map(ActiveProducer::producerEpoch).orElse((short) 0);
        if (open && random.nextInt(3) == 0) {
            TransactionMarker marker =
                    new TransactionMarker(producerId, (short) (epoch + 1), random.nextBoolean(), 0, 2);
            long endOffset = log.transactions().append(marker, 0);
            ByteBuffer batch = marker.toBatch(nowMs);
            RecordBatch.at(batch, 0).assign(endOffset - 1, log.epochs().latest());
            return batch;
        }
        int sequence = known.map(producer -> producer.lastSequence() + 1).orElse(0);
        ByteBuffer batch = Batches.transactional(producerId, epoch, sequence, values);
        List<TransactionGuard> guards =
                log.transactions().guard(producerId, epoch, 2).stream().toList();
        log.append(batch, 0, guards);
        return batch;
    }
}
