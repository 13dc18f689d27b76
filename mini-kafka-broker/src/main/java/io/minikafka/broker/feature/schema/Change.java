package io.minikafka.broker.feature.schema;

import io.minikafka.broker.coordinator.StateRecord;
import java.util.List;

/**
 * What the rules have decided: the result, and the batch that has to be written before the client gets the result.
 *
 * @param needsDeclaredIndexes whether release 8d47a080 would misread the records of a schema in the batch
 * @param needsNewParser whether that release could not parse a schema in the batch
 */
record Change<T>(T result, List<StateRecord> records, boolean needsDeclaredIndexes, boolean needsNewParser) {
    Change(T result, List<StateRecord> records) {
        this(result, records, false, false);
    }

    static <T> Change<T> none(T result) {
        return new Change<>(result, List.of());
    }
}
