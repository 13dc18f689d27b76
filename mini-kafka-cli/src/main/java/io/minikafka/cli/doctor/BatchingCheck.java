package io.minikafka.cli.doctor;

import io.minikafka.cli.terminal.Amount;
import java.util.Optional;

/** Explains the throttle time that Kafka's producers report although they exceed no quota. */
final class BatchingCheck {
    private BatchingCheck() {}

    static Optional<Finding> of(long pauses) {
        return pauses == 0
                ? Optional.empty()
                : Optional.of(Finding.ok(
                        "batching",
                        "since its start, the broker has asked producers of many small batches for "
                                + Amount.count(pauses, "pause")
                                + ", which they report as throttle time even without a quota. A higher linger.ms makes"
                                + " pauses rarer, and produce.batching.pause.ms=0 turns them off"));
    }
}
