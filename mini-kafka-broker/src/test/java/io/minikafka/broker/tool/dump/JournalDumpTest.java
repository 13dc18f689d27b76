package io.minikafka.broker.tool.dump;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.log.JournaledLogs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
        assertThat(dumped.lines("journalEntry")).hasSize(8);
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
    void aPartitionOrSegmentAloneIsComparedWithTheJournal() {
        logs.loseUnsyncedWrites();
        Path segment = logs.data().resolve("a-0/00000000000000000000.log");

        for (Path part : List.of(segment, segment.getParent())) {
            assertThat(Dumped.run("--check", part).problems())
                    .singleElement()
                    .asString()
                    .contains(segment + " lacks batches");
            assertThat(Dumped.run(part).lines("journalEntry")).isEmpty();
        }
    }

    @Test
    void theLimitAppliesToEntriesAndRecordsSeparately() {
        assertThat(Dumped.run("--limit", 2, logs.data().resolve("journal")).lines("journalEntry"))
                .hasSize(2);
        assertThat(Dumped.run("--limit", 2, logs.data()).values()).hasSize(2);
    }

    @Test
    void aFileThatWasKeptAsDamagedIsShownAndIsAProblem() throws IOException {
        Path file = logs.journalFiles().get(0);
        Path kept = Files.move(file, Path.of(file + ".damaged"));

        for (Path path : List.of(kept, kept.getParent(), logs.data())) {
            Dumped dumped = Dumped.run(path);
            assertThat(dumped.problems()).singleElement().asString().contains("records may be lost");
            assertThat(dumped.lines("journalEntry")).hasSize(8);
        }
    }

    @Test
    void theHelpNamesTheJournal() {
        assertThat(Dumped.run("--help").out()).contains("journalEntry");
    }

    @Test
    void reportsDamageAndContinuesAfterIt() throws IOException {
        Path file = logs.journalFiles().get(0);
        byte[] bytes = Files.readAllBytes(file);
        bytes[100] ^= 1;
        Files.write(file, bytes);

        Dumped dumped = Dumped.run(file);

        assertThat(dumped.problems()).singleElement().asString().endsWith("bytes are not a valid frame");
        assertThat(dumped.lines("journalEntry")).hasSize(6);
    }
}
