package io.minikafka.broker.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.common.error.BrokerException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class FolderFeatureTest {
    @TempDir
    private Path path;

    private final FaultyDisk disk = new FaultyDisk();

    private DataFolder open() {
        return DataFolder.open(path, 1, disk);
    }

    private void assertFormat(int format) throws IOException {
        assertThat(Files.readString(path.resolve("meta.json"))).contains("\"formatVersion\" : " + format + ",");
    }

    @Test
    void anOldFolderIsRaisedOnlyWhenOlderReleasesAreExcluded() throws IOException {
        Files.writeString(path.resolve("meta.json"), "{\"formatVersion\" : 2,\"brokerId\":1,\"clusterId\":\"id\"}");
        try (DataFolder folder = open()) {
            assertFormat(2);
            folder.excludeOlderReleases();
            assertFormat(7);
        }
        try (DataFolder folder = open()) {
            assertThat(folder.isInCluster()).isTrue();
        }
    }

    @Test
    void neitherLeavingNorJoiningAClusterLowersTheFormat() throws IOException {
        try (DataFolder folder = open()) {
            folder.require(FolderFeature.RESTORE);
            folder.join("first", "");
            folder.leaveCluster();
            assertFormat(8);
        }
    }

    @Test
    void aJournalRaisesTheFormatOnlyWhileItExists() throws IOException {
        try (DataFolder folder = open()) {

            folder.setHasJournal(true);
            assertFormat(8);
        }

        try (DataFolder folder = open()) {
            assertThat(folder.hasJournal()).isTrue();
            folder.setHasJournal(false);
            assertFormat(7);

            folder.setHasJournal(true);
            folder.require(FolderFeature.METADATA_FORMAT_13);
            folder.setHasJournal(false);
            assertFormat(8);
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it deletes or replaces a file that is open")
    void aFormatThatCouldNotBeWrittenIsWrittenByTheNextCall() throws IOException {
        try (DataFolder folder = open()) {
            disk.failRename(true);
            assertThatThrownBy(() -> folder.require(FolderFeature.RESTORE))
                    .isInstanceOf(BrokerException.class)
                    .hasMessageContaining("meta.json");
            assertFormat(7);

            disk.failRename(false);
            folder.require(FolderFeature.RESTORE);
            assertFormat(8);

            Files.delete(path.resolve(".lock"));
            assertThatThrownBy(this::open).hasMessageContaining("is in use");
        }
    }
}
