package io.minikafka.broker.schema;

import io.minikafka.broker.coordinator.StateRecord;
import java.util.List;

/** What the rules have decided: the result, and the batch that has to be written before it is told. */
record Change<T>(T result, List<StateRecord> records) {
    static <T> Change<T> none(T result) {
        return new Change<>(result, List.of());
    }
}
