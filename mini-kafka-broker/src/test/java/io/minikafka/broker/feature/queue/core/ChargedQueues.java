package io.minikafka.broker.feature.queue.core;

import io.minikafka.broker.overload.Charged;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;

/** Delayed records of a queue, at the leader and as its coordinator stores them. */
public final class ChargedQueues {

    private static final int COUNT = 20_000;

    private ChargedQueues() {}

    public static Stream<Named<Supplier<Charged>>> kinds() {
        return Stream.of(Named.of("a waiting record of a queue", ChargedQueues::waiting));
    }

    private static Charged waiting() {
        TestQueue queue = new TestQueue(TestQueue.settings(true, 2_000, COUNT), COUNT);
        queue.readAhead(
                offset -> new ReadRecord(offset, (offset + 1) * 0x9E3779B97F4A7C15L, queue.wallMs + 1 + offset));
        return Charged.heldBy(queue, COUNT, held -> held.partition.heapBytes() + held.stored.bytes());
    }
}
