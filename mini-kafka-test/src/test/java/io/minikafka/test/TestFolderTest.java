package io.minikafka.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TestFolderTest {
    /** Above the highest process id of every operating system. */
    private static final long ENDED = 1L << 40;

    @Test
    void aBrokerLeavesNoFiles() {
        Path folder;
        try (MiniKafka kafka = MiniKafka.start()) {
            kafka.createTopic("orders");
            folder = Path.of(kafka.properties().getProperty("state.dir")).getParent();
            assertThat(folder.resolve("data/orders-0")).isDirectory();
        }
        assertThat(folder).doesNotExist();
    }

    @Test
    void foldersOfEndedProcessesAreDeletedAndNoOthers(@TempDir Path parent) throws IOException {
        Path abandoned = Files.createDirectories(parent.resolve("mini-kafka-" + ENDED + "-1/data/orders-0"));
        Files.writeString(abandoned.resolve("00000000000000000000.log"), "records");
        Files.createFile(parent.resolve("mini-kafka-" + ENDED + "-1").resolve(TestFolder.MARK));
        Path unmarked = Files.createDirectories(parent.resolve("mini-kafka-" + (ENDED + 1) + "-1/data"));
        Path inUse = Files.createDirectory(
                parent.resolve("mini-kafka-" + ProcessHandle.current().pid() + "-1"));
        Files.createFile(inUse.resolve(TestFolder.MARK));
        Path foreign = Files.createDirectory(parent.resolve("mini-kafka-backup"));

        TestFolder.deleteAbandoned(parent);

        assertThat(parent).isDirectoryNotContaining(file -> file.toString().contains("" + ENDED));
        assertThat(inUse).exists();
        assertThat(foreign).exists();
        assertThat(unmarked).exists();
    }

    @Test
    void theFolderOfAnotherProcessWithTheSameIdIsNeitherUsedNorDeleted(@TempDir Path parent) throws IOException {
        String kept = TestFolder.create(parent, true).data().getParent().toString();
        int dash = kept.lastIndexOf('-') + 1;
        Path next = Path.of(kept.substring(0, dash) + (Integer.parseInt(kept.substring(dash)) + 1));
        Path records = Files.writeString(Files.createDirectory(next).resolve("records"), "a");

        TestFolder.create(parent, false).close();

        assertThat(records).exists();
        assertThat(Path.of(kept)).isEmptyDirectory(); // without the mark, no later process deletes it
    }
}
