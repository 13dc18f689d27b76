package io.minikafka.it.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.it.clients.RestartedBroker;
import io.minikafka.testing.Seeds;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A short run of {@link Copies}; {@code soak.sh --transactions} is a long one. */
@Timeout(400)
@Tag("soak")
final class TransactionSoakTest {
    private static final int RECORDS = 3000;
    private static final int KILLS = 2;

    @TempDir
    private Path folder;

    @Test
    void allClientsCopyEachRecordOnceAlthoughTheyAndTheBrokerAreKilled() throws Exception {
        long seed = Seeds.one();
        Findings findings = new Findings();
        try (RestartedBroker broker = new RestartedBroker(folder, Soak.BROKER)) {
            broker.start();
            try (Copies copies = new Copies(broker.address(), folder, 1, RECORDS, findings, new Random(seed))) {
                copies.start();
                for (int kill = 0; kill < KILLS; kill++) {
                    copies.awaitCopied(1 + kill * RECORDS / KILLS);
                    copies.endInput();
                    broker.kill();
                    broker.start();
                }
                copies.finish();
            }
        }
        System.out.println(findings);
        assertThat(findings.firstErrors()).isEmpty();
    }
}
