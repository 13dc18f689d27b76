package io.minikafka.broker.log.producer;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.log.Batches;
import io.minikafka.broker.log.TestLog;
import io.minikafka.broker.overload.Budget;
import io.minikafka.broker.overload.Charged;
import io.minikafka.common.record.RecordBatch;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;

/** Idempotent producers that a log remembers. */
public final class ChargedProducers {

    private static final int COUNT = 5_000;

    private ChargedProducers() {}

    public static Stream<Named<Supplier<Charged>>> kinds() {
        return Stream.of(
                Named.of("a producer with one batch", () -> producers(1)),
                Named.of("a producer with many batches", () -> producers(10)));
    }

    private static Charged producers(int batches) {
        Budget budget = ProducerStates.newBudget();
        ProducerStates states = new ProducerStates(TestLog.PARTITION, Long.MAX_VALUE, budget, BrokerClock.system());
        long offset = 0;
        for (int producer = 0; producer < COUNT; producer++) {
            for (int sequence = 0; sequence < batches; sequence++) {
                states.appended(
                        RecordBatch.at(
                                Batches.batch(1_000 + producer, (short) 0, sequence, 100, "a")
                                        .putLong(0, offset++),
                                0),
                        100);
            }
        }
        return Charged.heldBy(states, COUNT, held -> budget.used() * ProducerStates.BYTES_PER_PRODUCER);
    }
}
