package io.minikafka.broker.simulation.brokers;

import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class BrokerSimulationTest {
    @Test
    void theBrokersKeepTheirPromisesDuringFaults(@TempDir Path folder) throws IOException, InterruptedException {
        new SimulationJvm(folder).run(Seeds.rangeFrom(0, Setup.values().length).stream());
    }
}
