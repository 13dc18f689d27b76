package io.minikafka.admin;

import io.minikafka.common.api.DescribeProducers;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** What a partition knows about a producer. Immutable. */
public final class ProducerState {
    private final DescribeProducers.Producer producer;

    ProducerState(DescribeProducers.Producer producer) {
        this.producer = producer;
    }

    public long producerId() {
        return producer.producerId;
    }

    public int producerEpoch() {
        return producer.producerEpoch;
    }

    /** The sequence of the last record; -1 if the producer has written none in its epoch. */
    public int lastSequence() {
        return producer.lastSequence;
    }

    /** When the broker wrote the last batch or marker, in ms since the epoch; -1 if there is none. */
    public long lastTimestamp() {
        return producer.lastTimestamp;
    }

    /** The epoch of the coordinator that ended the last transaction; empty if there was none. */
    public OptionalInt coordinatorEpoch() {
        return producer.coordinatorEpoch < 0 ? OptionalInt.empty() : OptionalInt.of(producer.coordinatorEpoch);
    }

    /** The first offset of the open transaction; empty if none is open. */
    public OptionalLong currentTransactionStartOffset() {
        return Values.offset(producer.currentTxnStartOffset);
    }

    @Override
    public String toString() {
        return "producer " + producerId() + " epoch " + producerEpoch();
    }
}
