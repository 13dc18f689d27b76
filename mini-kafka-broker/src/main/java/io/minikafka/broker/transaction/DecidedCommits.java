package io.minikafka.broker.transaction;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the transactions in a copy of {@code __transaction_state} that are committed, but may still lack markers. Threads: one. */
public final class DecidedCommits {
    private final Map<String, Long> byTransactionalId = new HashMap<>();

    /** Takes the next record. The value of a tombstone is null. */
    public void replay(byte[] key, byte[] value) {
        TransactionRecords.transactionalId(key).ifPresent(id -> {
            byTransactionalId.remove(id);
            Optional.ofNullable(value)
                    .map(TransactionRecords::metadata)
                    .filter(last -> last.state() == TransactionState.PREPARE_COMMIT)
                    .ifPresent(last ->
                            byTransactionalId.put(id, last.epochs().current().producerId()));
        });
    }

    public Set<Long> producerIds() {
        return Set.copyOf(byTransactionalId.values());
    }
}
