package io.minikafka.broker.transaction;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Finds the transactions in a copy of {@code __transaction_state} that are committed, but may still lack markers. Threads: one. */
public final class DecidedCommits {
    private final Map<String, TransactionMetadata> byTransactionalId = new HashMap<>();

    /** Takes the next record. The value of a tombstone is null. */
    public void replay(byte[] key, byte[] value) {
        TransactionRecords.transactionalId(key).ifPresent(id -> {
            byTransactionalId.remove(id);
            Optional.ofNullable(value)
                    .map(TransactionRecords::metadata)
                    .filter(last -> last.state() == TransactionState.PREPARE_COMMIT)
                    .ifPresent(last -> byTransactionalId.put(id, last));
        });
    }

    /** The epoch of each one's records, by producer id. The producer's next transaction may be open without a record of its own. */
    public Map<Long, Integer> epochs() {
        Map<Long, Integer> epochs = new HashMap<>();
        for (TransactionMetadata decided : byTransactionalId.values()) {
            ProducerIdAndEpoch markers = decided.epochs().current();
            epochs.put(
                    markers.producerId(),
                    markers.producerEpoch() - (decided.version() == TransactionVersion.V2 ? 1 : 0));
        }
        return epochs;
    }
}
