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

    private void writeFormat(int format) throws IOException {
        Files.writeString(
                path.resolve("meta.json"), "{\"formatVersion\" : " + format + ",\"brokerId\":1,\"clusterId\":\"id\"}");
    }

    private void assertFormat(int format) throws IOException {
        assertThat(Files.readString(path.resolve("meta.json"))).contains("\"formatVersion\" : " + format + ",");
    }

    @Test
    void anOldFolderIsRaisedOnlyWhenOlderReleasesAreExcluded() throws IOException {
        writeFormat(2);
        try (DataFolder folder = open()) {
            assertFormat(2);
            folder.excludeOlderReleases();
            assertFormat(PreviousRelease.FOLDER_FORMAT);
        }
        try (DataFolder folder = open()) {
            assertThat(folder.isInCluster()).isTrue();
        }
    }

    @Test
    void neitherLeavingNorJoiningAClusterLowersTheFormat() throws IOException {
        writeFormat(FolderFeature.NEWEST_FORMAT);
        try (DataFolder folder = open()) {
            folder.join("first", "");
            folder.leaveCluster();
            assertFormat(FolderFeature.NEWEST_FORMAT);
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it deletes or replaces a file that is open")
    void aFormatThatCouldNotBeWrittenIsWrittenByTheNextCall() throws IOException {
        writeFormat(7);
        try (DataFolder folder = open()) {
            disk.failRename(true);
            assertThatThrownBy(folder::excludeOlderReleases)
                    .isInstanceOf(BrokerException.class)
                    .hasMessageContaining("meta.json");
            assertFormat(7);

            disk.failRename(false);
            folder.excludeOlderReleases();
            assertFormat(PreviousRelease.FOLDER_FORMAT);

            Files.delete(path.resolve(".lock"));
            assertThatThrownBy(this::open).hasMessageContaining("is in use");
        }
    }
}
