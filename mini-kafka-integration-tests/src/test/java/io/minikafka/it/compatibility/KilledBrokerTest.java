package io.minikafka.it.compatibility;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A short {@link Chaos}; {@code soak.sh --languages} runs a long one. */
@Timeout(180)
@Tag("foreign")
@Tag("black-box")
final class KilledBrokerTest {
    private static final long SEED = 42;

    @TempDir
    private Path folder;

    @Test
    void clientsGoOnAndNothingIsLostOrThereTwice() throws Exception {
        try (TestedBroker broker = TestedBroker.in(folder)) {
            broker.start();
            System.out.println("seed " + SEED + ", " + new Chaos(broker, SEED).run(3));
        }
    }
}
