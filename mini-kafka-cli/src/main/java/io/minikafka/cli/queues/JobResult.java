package io.minikafka.cli.queues;

import io.minikafka.consumer.AcknowledgeType;
import java.util.OptionalInt;

/**
 * How a delivery to {@code queues work} has ended.
 *
 * @param exitCode empty if the program was not started
 * @param cause what has happened, for the worker's line
 * @param reason the same in full, for a dead letter
 */
record JobResult(AcknowledgeType type, OptionalInt exitCode, boolean timedOut, String cause, String reason) {
    /** The program was not started. */
    static JobResult notRun(AcknowledgeType type, String cause) {
        return new JobResult(type, OptionalInt.empty(), false, cause, cause);
    }

    String outcome() {
        return type == AcknowledgeType.ACCEPT ? "accepted" : type == AcknowledgeType.REJECT ? "rejected" : "released";
    }
}
