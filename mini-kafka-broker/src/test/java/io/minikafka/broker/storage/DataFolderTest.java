package io.minikafka.broker.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.common.error.BrokerException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 60, unit = TimeUnit.SECONDS)
@Tag("slow")
final class DataFolderTest {
    @TempDir
    private Path temporary;

    private Path path;

    @BeforeEach
    void nameFolder() {
        path = temporary.resolve("data").resolve("broker-1");
    }

    private DataFolder open(int brokerId) {
        return DataFolder.open(path, brokerId, FileSystem.local());
    }

    @Test
    void aFileSystemThatCannotSyncADirectoryIsRefusedWithTheRemedy() {
        FaultyDisk disk = new FaultyDisk();
        disk.failForce(Files::isDirectory);

        assertThatThrownBy(() -> DataFolder.open(path, 1, disk))
                .hasMessageContainingAll(path.toString(), "cannot sync a directory", "data.dir");
    }

    @Test
    void aNewFolderGetsAClusterIdAndKeepsIt() throws IOException {
        String clusterId;
        try (DataFolder folder = open(1)) {
            clusterId = folder.clusterId();
            assertThat(clusterId).matches("[A-Za-z0-9_][A-Za-z0-9_-]{21}");
            assertThat(folder.stoppedCleanly()).isFalse();
            assertThat(Files.readString(path.resolve("meta.json")))
                    .contains("\"formatVersion\" : 8", "\"brokerId\" : 1", clusterId);
        }
        try (DataFolder folder = open(1)) {
            assertThat(folder.clusterId()).isEqualTo(clusterId);
        }
    }

    @Test
    void anotherBrokerIdIsRefusedWithBothIds() {
        open(1).close();

        assertThatThrownBy(() -> open(2))
                .isInstanceOf(BrokerException.class)
                .hasMessage("data folder " + path + " belongs to broker 1, this is broker 2");
        open(1).close();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no POSIX permissions")
    void aFolderWithOtherFilesIsRefusedAndStaysAsItIs() throws IOException {
        Files.createDirectories(path.resolve("letters"));
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));

        assertThatThrownBy(() -> open(1))
                .isInstanceOf(BrokerException.class)
                .hasMessageContaining("no meta.json, but other files, for example letters;");

        assertThat(path).isDirectoryNotContaining("glob:**.lock");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                .isEqualTo("rwxr-xr-x");
    }

    @Test
    void aFolderThatHasLostItsMetaFileIsTaken() throws IOException {
        open(1).close();
        Files.delete(path.resolve("meta.json"));
        Files.createFile(path.resolve("topics.json"));

        open(1).close();

        assertThat(path.resolve("meta.json")).exists();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "links need a privilege there")
    void deletingDoesNotFollowALinkOutOfTheFolder() throws IOException {
        Path outside = Files.createFile(
                Files.createDirectory(temporary.resolve("letters")).resolve("first"));
        try (DataFolder folder = open(1)) {
            Path quorum = Files.createDirectory(path.resolve("quorum"));
            Files.createSymbolicLink(quorum.resolve("link"), outside.getParent());

            folder.delete(quorum);

            assertThat(quorum).doesNotExist();
            assertThat(outside).exists();
        }
    }

    @Test
    void aNewVolumeIsAsGoodAsAnEmptyFolder() throws IOException {
        Files.createDirectories(path.resolve("lost+found"));
        Files.createFile(path.resolve(".hidden"));

        open(1).close();

        assertThat(path.resolve("meta.json")).exists();
    }

    @Test
    void aNewerFormatIsRefusedWithBothVersions() throws IOException {
        open(1).close();
        Path meta = path.resolve("meta.json");
        Files.writeString(meta, Files.readString(meta).replace("\"formatVersion\" : 8", "\"formatVersion\" : 99"));

        assertThatThrownBy(() -> open(1))
                .hasMessage("data folder " + path + " has format version 99, this version of Mini Kafka knows up to "
                        + FolderFeature.NEWEST_FORMAT);
    }

    @Test
    void anInvalidMetaFileIsRefused() throws IOException {
        open(1).close();
        Files.writeString(path.resolve("meta.json"), "{\"formatVersion\": [");

        assertThatThrownBy(() -> open(1)).hasMessageContaining("meta.json is no JSON as expected");
    }

    @Test
    void aChangedClusterIdIsRefusedUnlessItsChecksumIsRemoved() throws IOException {
        try (DataFolder folder = open(1)) {
            folder.join("shared", "");
        }
        Path meta = path.resolve("meta.json");
        Files.writeString(meta, Files.readString(meta).replace("shared", "shaped"));

        assertThatThrownBy(() -> open(1)).hasMessageContaining(meta + " is damaged");

        Files.writeString(meta, Files.readString(meta).replaceAll(",\\s*\"idChecksum.*", ""));
        try (DataFolder folder = open(1)) {
            assertThat(folder.clusterId()).isEqualTo("shaped");
        }
    }

    @Test
    void itKnowsWhetherTheMachineHasStoppedUnderABroker() throws IOException {
        Path lock = path.resolve(".lock");
        open(1).close();
        assumeTrue(FolderLock.knowsBoots(), "there is no boot id here");
        try (DataFolder afterKill = open(1)) {
            assertThat(afterKill.lostLastWrites()).isFalse();
        }

        Files.writeString(lock, "process 7, broker 1\nan earlier boot\n");
        try (DataFolder afterPowerCut = open(1)) {
            assertThat(afterPowerCut.lostLastWrites()).isTrue();
            afterPowerCut.markClean(); // as a start does that fails after the recovery of the logs
        }
        try (DataFolder afterAStartThatFailed = open(1)) {
            assertThat(afterAStartThatFailed.lostLastWrites()).isTrue();
            afterAStartThatFailed.lostWritesAreKnown();
        }
        try (DataFolder afterKill = open(1)) {
            assertThat(afterKill.lostLastWrites()).isFalse();
            afterKill.markClean();
        }

        Files.writeString(lock, "process 7, broker 1\nan earlier boot\n");
        try (DataFolder afterCleanStop = open(1)) {
            assertThat(afterCleanStop.lostLastWrites()).isFalse();
        }
    }

    @Test
    void aSecondHolderInTheSameProcessIsRefused() {
        try (DataFolder first = open(1)) {
            assertThatThrownBy(() -> open(1))
                    .hasMessage("data folder " + first.path() + " is in use by process "
                            + ProcessHandle.current().pid() + ", broker 1");
        }
        open(1).close();
    }

    @Test
    void aDeletedLockFileAllowsNoSecondBrokerInTheSameProcess() throws IOException {
        try (DataFolder first = open(1)) {
            Files.delete(path.resolve(".lock"));

            assertThatThrownBy(() -> open(1))
                    .hasMessage("data folder " + first.path() + " is in use by another process");
            assertThatThrownBy(() -> open(1)).hasMessageContaining("is in use by");
        }
    }

    @Test
    void aDeletedLockFileAllowsNoSecondProcess() throws Exception {
        try (DataFolder first = open(1)) {
            Files.delete(path.resolve(".lock"));

            assertThat(outputOfSecondProcess(first)).contains("data folder " + path + " is in use by another process");
        }
        open(1).close();
    }

    @Test
    void aSecondProcessIsToldWhoHoldsTheFolder() throws Exception {
        try (DataFolder first = open(1)) {
            assertThat(outputOfSecondProcess(first))
                    .contains("data folder " + path + " is in use by process "
                            + ProcessHandle.current().pid() + ", broker 1");
        }
    }

    private static String outputOfSecondProcess(DataFolder first) throws Exception {
        Process second = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        SecondProcess.class.getName(),
                        first.path().toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(second.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(second.waitFor()).isEqualTo(3);
        return output;
    }

    /** Tries to open the folder that another process holds. */
    static final class SecondProcess {
        private SecondProcess() {}

        public static void main(String[] args) {
            try (DataFolder folder = DataFolder.open(Path.of(args[0]), 1, FileSystem.local())) {
                System.out.println("opened " + folder.path());
            } catch (BrokerException e) {
                System.out.println(e.getMessage());
                System.exit(3);
            }
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no POSIX permissions")
    void onlyTheOwnerMayReadWhatIsCreated() throws IOException {
        try (DataFolder folder = open(1)) {
            folder.files().createFolders(path.resolve("orders-0"));
            folder.files().replace(path.resolve("orders-0/file"), new byte[1]);
        }

        for (String name : List.of("", "orders-0")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path.resolve(name))))
                    .isEqualTo("rwx------");
        }
        for (String name : List.of(".lock", "meta.json", "orders-0/file")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path.resolve(name))))
                    .as(name)
                    .isEqualTo("rw-------");
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no POSIX permissions")
    void aFolderThatOthersCouldReadIsClosedToThem() throws IOException {
        Files.createDirectories(path);
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));

        open(1).close();

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                .isEqualTo("rwx------");
    }

    @Test
    void theCleanMarkCountsForOneStart() throws IOException {
        try (DataFolder folder = open(1)) {
            folder.markClean();
        }
        try (DataFolder folder = open(1)) {
            assertThat(folder.stoppedCleanly()).isTrue();
        }
        try (DataFolder folder = open(1)) {
            assertThat(folder.stoppedCleanly()).isFalse();
        }
    }
}
