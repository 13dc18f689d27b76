package io.minikafka.broker.log;

import static io.minikafka.broker.log.JournaledLogs.A;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damage in the journal and damage after the recovery point of a segment are reported alike. */
final class RecoveryLossTest {
    private JournaledLogs logs;

    @BeforeEach
    void writeAndKill(@TempDir Path temporary) {
        logs = new JournaledLogs(1, temporary.resolve("disk"));
        logs.filled().close();
    }

    @AfterEach
    void close() {
        logs.close();
    }

    @Test
    void aDamagedSegmentCountsAsALoss() throws IOException {
        damageAndOpen(logs.data().resolve("a-0/00000000000000000000.log"));

        assertThat(logs.manager.partitionsWithLoss()).isEqualTo(1);
        assertThat(logs.manager.loss(A).orElseThrow()).contains("set aside");
    }

    @Test
    void aDamagedJournalDoesNotHideWhatWasSetAside() throws IOException {
        logs.loseUnsyncedWrites();

        damageAndOpen(logs.journalFiles().get(0));

        assertThat(logs.manager.partitionsWithLoss()).isEqualTo(2);
        assertThat(logs.manager.loss(A).orElseThrow()).contains(".journal was damaged", "set aside");
    }

    @Test
    void aLogWithoutAGapIsOnlySuspected() throws IOException {
        damageAndOpen(logs.journalFiles().get(0));

        assertThat(logs.manager.loss(A).orElseThrow())
                .startsWith("it may have lost")
                .endsWith(".journal was damaged");
    }

    private void damageAndOpen(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[100] ^= 1;
        Files.write(file, bytes);
        logs.open();
    }
}
