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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Commit 7656b216 opens format 1. Commit 26a612fe also opens format 2, and takes it for a folder of a cluster. */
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

    @ParameterizedTest
    @EnumSource
    void aSingleBrokerGetsAFormatThatNobodyTakesForACluster(FolderFeature feature) throws IOException {
        String clusterId;
        try (DataFolder folder = open()) {
            clusterId = folder.clusterId();
            folder.require(feature);
            assertFormat(Math.max(3, feature.format()));
        }

        try (DataFolder folder = open()) {
            assertThat(folder.isInCluster()).isFalse();
            assertThat(folder.clusterId()).isEqualTo(clusterId);
        }
    }

    @Test
    void aJournalRaisesTheFormatOnlyWhileItExists() throws IOException {
        try (DataFolder folder = open()) {
            folder.require(FolderFeature.USER_GROUPS);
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
    void aClusterKeepsItsFormatUntilItGetsSomethingNewer() throws IOException {
        try (DataFolder folder = open()) {
            folder.join("cluster-id", "shop");
            folder.require(FolderFeature.TRANSACTIONS);
            assertFormat(2);

            folder.require(FolderFeature.IMMEDIATE_FLUSH);
            folder.require(FolderFeature.SECURITY);
            assertFormat(3);
        }

        try (DataFolder folder = open()) {
            assertThat(folder.isInCluster()).isTrue();
            assertThat(folder.clusterId()).isEqualTo("cluster-id");
            assertThat(folder.clusterName()).isEqualTo("shop");
        }
    }

    @Test
    void neitherLeavingNorJoiningAClusterLowersTheFormat() throws IOException {
        try (DataFolder folder = open()) {
            folder.join("first", "");
            folder.leaveCluster();
            assertFormat(3);
        }

        try (DataFolder folder = open()) {
            assertThat(folder.isInCluster()).isFalse();
            folder.join("second", "");
            assertFormat(3);
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it deletes or replaces a file that is open")
    void aFormatThatCouldNotBeWrittenIsWrittenByTheNextCall() throws IOException {
        try (DataFolder folder = open()) {
            disk.failRename(true);
            assertThatThrownBy(() -> folder.require(FolderFeature.TRANSACTIONS))
                    .isInstanceOf(BrokerException.class)
                    .hasMessageContaining("meta.json");
            assertFormat(1);

            disk.failRename(false);
            folder.require(FolderFeature.TRANSACTIONS);
            assertFormat(3);

            Files.delete(path.resolve(".lock"));
            assertThatThrownBy(this::open).hasMessageContaining("is in use");
        }
    }
}
