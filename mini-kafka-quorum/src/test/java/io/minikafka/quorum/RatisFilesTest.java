package io.minikafka.quorum;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.cluster.Voter;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What one voter keeps on its disk. */
@Timeout(120)
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT) // they mostly wait for elections
final class RatisFilesTest {
    private RelayedMachines machines;
    private Voter voter = new Voter(1);

    @BeforeEach
    void found(@TempDir Path folder) throws IOException {
        machines = new RelayedMachines(folder);
        voter.log = machines.found(1, MetadataImage.EMPTY, voter);
    }

    @AfterEach
    void stop() {
        if (voter.log != null) {
            voter.log.close();
        }
        machines.close();
        voter.madeNoMistake();
    }

    private void restart() throws IOException {
        closeWithSnapshot();
        open();
    }

    /** Ratis takes no snapshot if the stop reaches its thread just after the check for one, so this may need another stop. */
    private void closeWithSnapshot() throws IOException {
        List<Path> before = snapshots();
        voter.log.close();
        while (before.containsAll(snapshots())) {
            open();
            voter.log.close();
        }
    }

    private void closeWithoutSnapshot() throws IOException {
        List<Path> before = snapshots();
        voter.log.close();
        for (Path snapshot : snapshots()) {
            if (!before.contains(snapshot)) {
                Files.delete(snapshot);
            }
        }
    }

    private void open() throws IOException {
        voter = new Voter(1);
        voter.log = machines.open(1, voter);
        await().atMost(Voter.LIMIT).until(voter::isController);
    }

    private List<Path> snapshots() throws IOException {
        try (Stream<Path> files = Files.walk(machines.folder(1))) {
            return files.filter(file -> file.getFileName().toString().matches("snapshot\\.\\d+_\\d+"))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void theSnapshotBeforeADamagedOneIsUsedWithTheLogSinceThen() throws Exception {
        voter.decide("a");
        restart();
        voter.decide("b");
        MetadataImage before = voter.image();
        closeWithSnapshot();

        List<Path> kept = snapshots();
        assertThat(kept).hasSize(2);
        for (Path newest : kept.subList(1, 2)) {
            Files.writeString(newest, Files.readString(newest).replace("\"b\"", "\"x\""));
        }
        open();

        assertThat(voter.image()).isEqualTo(before);
        voter.decide("c");
    }

    /** Ratis moves the old snapshots aside before it moves a received one in. */
    @Test
    void theOldSnapshotsAreUsedAfterACrashBeforeAReceivedOneIsInPlace() throws Exception {
        voter.decide("a");
        MetadataImage before = voter.image();
        closeWithSnapshot();
        Path snapshots = snapshots().getFirst().getParent();
        Files.createDirectory(snapshots.resolveSibling("sm.tmp20260101-120000_000")); // of an earlier crash
        Files.move(snapshots, snapshots.resolveSibling("sm.tmp20260102-120000_000"));

        open();

        assertThat(voter.image()).isEqualTo(before);
    }

    @Test
    void aSnapshotThatTheLogDoesNotContinueIsRefused(@TempDir Path aside) throws Exception {
        voter.decide("a");
        restart();
        Path old = snapshots().get(snapshots().size() - 1);
        Path checksum = old.resolveSibling(old.getFileName() + ".md5");
        Files.copy(old, aside.resolve("snapshot"));
        Files.copy(checksum, aside.resolve("checksum"));
        for (int i = 0; i < 850; i++) {
            voter.decide("h".repeat(200) + i);
        }
        closeWithSnapshot();
        for (Path newer : snapshots()) {
            Files.writeString(newer, "damaged");
        }
        Files.copy(aside.resolve("snapshot"), old);
        Files.copy(aside.resolve("checksum"), checksum, StandardCopyOption.REPLACE_EXISTING);

        assertThatThrownBy(this::open).hasMessageContaining("but the log begins with entry");
    }

    /** A power cut leaves the beginning of an entry in front of the preallocated zeros. */
    @Test
    void aTornLastEntryIsDropped() throws Exception {
        voter.decide("a");
        MetadataImage before = voter.image();
        voter.log.close();
        Files.write(openSegment(), Arrays.copyOf(new byte[] {90, 8, 1, 16, 5, 26}, 4096), StandardOpenOption.APPEND);

        open();

        assertThat(voter.image()).isEqualTo(before);
        voter.decide("b");
        restart();
        assertThat(voter.image().brokers().get(9).host()).isEqualTo("b");
    }

    @Test
    void leavingTheClusterTakesWhatIsBeforeDamage() throws Exception {
        voter.decide("in a snapshot");
        restart();
        voter.decide("intact");
        MetadataImage before = voter.image();
        voter.decide("damaged");
        voter.decide("later");
        closeWithoutSnapshot(); // as in a crash
        Path segment = openSegment();
        Files.writeString(segment, Files.readString(segment, ISO_8859_1).replace("damaged", "DAMAGED"), ISO_8859_1);

        assertThatThrownBy(this::open).hasMessageContainingAll(segment + " is damaged", "leave-cluster");
        assertThat(new RatisOpener().read(machines.folder(1))).isEqualTo(before);

        Files.writeString(segment, Files.readString(segment, ISO_8859_1).replace("DAMAGED", "damaged"), ISO_8859_1);
        open(); // with a copy of the file
        assertThat(voter.image().brokers().get(9).host()).isEqualTo("later");
    }

    private Path openSegment() throws IOException {
        try (Stream<Path> files = Files.walk(machines.folder(1))) {
            return files.filter(file -> file.getFileName().toString().startsWith("log_inprogress_"))
                    .findAny()
                    .orElseThrow();
        }
    }

    @Test
    void theNewestImageIsThereWithoutTheOtherVoters() throws Exception {
        voter.decide("a");
        restart();
        voter.decide("b");
        closeWithSnapshot();

        assertThat(new RatisOpener().read(machines.folder(1))).isEqualTo(voter.image());
        List<Path> kept = snapshots();
        Files.delete(kept.get(kept.size() - 1));
        assertThat(new RatisOpener().read(machines.folder(1)))
                .as("from the log, as after a crash")
                .isEqualTo(voter.image());
    }

    @Test
    void anEntryThatIsTooLongIsRefusedAndDoesNotCostTheLeadership() throws Exception {
        assertThatThrownBy(() ->
                        voter.append("x".repeat(RatisSettings.MAX_ENTRY_BYTES)).get())
                .cause()
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.MESSAGE_TOO_LARGE));

        voter.decide("x".repeat(RatisSettings.MAX_ENTRY_BYTES - 1000));
        assertThat(voter.isController()).isTrue();
    }
}
