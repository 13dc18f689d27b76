package io.minikafka.broker.feature.queue.core;

import io.minikafka.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class QueueSimulationTest {
    private static final int SEEDS = 1_000;

    @Test
    void everyRecordIsDeliveredUntilItIsFinished() {
        Seeds.range(SEEDS).forEach(seed -> new QueueSimulation().accept(seed));
    }
}
