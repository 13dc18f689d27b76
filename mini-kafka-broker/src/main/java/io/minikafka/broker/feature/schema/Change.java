package io.minikafka.broker.feature.schema;

import io.minikafka.broker.coordinator.StateRecord;
import java.util.List;

/** What the rules have decided: the result, and the batch that has to be written before the client gets the result. */
record Change<T>(T result, List<StateRecord> records) {

    static <T> Change<T> none(T result) {
        return new Change<>(result, List.of());
    }
}
