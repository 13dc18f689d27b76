package io.minikafka.broker.cluster.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UnsyncedTopicsTest {
    @TempDir
    private Path path;

    private DataFolder folder;
    private UnsyncedTopics topics;
    private long epoch;

    @BeforeEach
    void start() throws IOException {
        folder = DataFolder.open(path, 1, FileSystem.local());
        assertThat(cutPower()).isTrue();
    }

    @AfterEach
    void stop() {
        folder.close();
    }

    /** Returns whether all replicas count as incomplete at the next start. */
    private boolean cutPower() throws IOException {
        folder.close();
        Files.delete(path.resolve(".lock"));
        folder = DataFolder.open(path, 1, FileSystem.local());
        topics = new UnsyncedTopics(folder);
        boolean all = topics.open(epoch);
        topics.registered(++epoch);
        return all;
    }

    @Test
    void aTopicCountsUntilWhatItCommittedWithoutAnFsyncIsSynced() throws IOException {
        topics.configure("safe", true);
        topics.configure("changed", false);
        topics.configure("changed", true);
        assertThat(topics.shrink(chosen -> new CompletableFuture<>())).isNotDone();

        assertThat(cutPower()).isFalse();
        assertThat(topics.mayHaveLost("safe")).isFalse();
        assertThat(topics.mayHaveLost("changed")).isTrue();

        topics.shrink(chosen -> CompletableFuture.completedFuture(
                        assertThat(chosen).accepts("changed").rejects("safe")))
                .join();
        assertThat(cutPower()).isFalse();
        assertThat(topics.mayHaveLost("changed")).isFalse();
    }

    @Test
    void aTopicThatChangesBackDuringTheSyncStays() throws IOException {
        topics.configure("orders", false);
        topics.configure("orders", true);
        CompletableFuture<Void> sync = new CompletableFuture<>();
        CompletableFuture<?> shrunk = topics.shrink(chosen -> sync);

        topics.configure("orders", false);
        sync.complete(null);
        shrunk.join();

        cutPower();
        assertThat(topics.mayHaveLost("orders")).isTrue();
    }

    @Test
    void allCountAfterAStartThatHasNotWrittenTheFile() throws IOException {
        epoch++;

        assertThat(cutPower()).isTrue();
    }

    @Test
    void allCountIfTooManyDo() throws IOException {
        IntStream.rangeClosed(0, UnsyncedTopics.MAX_TOPICS).forEach(number -> topics.configure("t" + number, false));

        assertThat(cutPower()).isTrue();
    }
}
