package io.minikafka.broker.tool.dump;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.log.JournaledLogs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JournalDumpTest {
    private JournaledLogs logs;

    @BeforeEach
    void writeAndKill(@TempDir Path temporary) {
        logs = new JournaledLogs(1, temporary.resolve("disk"));
        logs.filled().close();
    }

    @Test
    void printsTheEntriesAndEachRecordOnce() {
        Dumped dumped = Dumped.run(logs.data());

        assertThat(dumped.problems()).isEmpty();
        assertThat(dumped.lines("journalEntry")).hasSize(6);
        assertThat(dumped.values()).hasSize(8);
    }

    @Test
    void namesTheSegmentsThatNeedTheReplay() {
        logs.loseUnsyncedWrites();

        assertThat(Dumped.run("--check", logs.data()).problems())
                .hasSize(2)
                .allMatch(problem -> problem.endsWith("the next start restores them"));
    }

    @Test
    void reportsDamageAndContinuesAfterIt() throws IOException {
        Path file = logs.journalFiles().get(0);
        byte[] bytes = Files.readAllBytes(file);
        bytes[100] ^= 1;
        Files.write(file, bytes);

        Dumped dumped = Dumped.run(file);

        assertThat(dumped.problems()).singleElement().asString().endsWith("bytes are not a valid frame");
        assertThat(dumped.lines("journalEntry")).hasSize(4);
    }
}
