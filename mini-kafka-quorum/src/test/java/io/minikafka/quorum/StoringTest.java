package io.minikafka.quorum;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.cluster.Voter;
import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.QuorumLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A broker raises the format of its folder when it hears of an entry, so it must hear before the entry is in a file. */
@Timeout(120)
@Tag("slow")
final class StoringTest {
    private static final String TEXT = "only in the entry";

    private final Map<Integer, Boolean> wasWritten = new ConcurrentHashMap<>(); // by voter, when it first heard

    @Test
    void theControllerAndAnotherVoterHearOfAnEntryBeforeTheyWriteIt(@TempDir Path folder) throws Exception {
        try (RelayedMachines machines = new RelayedMachines(folder)) {
            Voter controller = new Voter(1);
            controller.log = machines.found(1, MetadataImage.EMPTY, new Watcher(1, controller, machines.folder(1)));
            Voter other = new Voter(2);
            other.log = machines.open(2, new Watcher(2, other, machines.folder(2)));
            try {
                controller.lead(Map.of(1, machines.address(1), 2, machines.address(2)), List.of(other));

                controller.decide(TEXT);

                assertThat(wasWritten).isEqualTo(Map.of(1, false, 2, false));
                assertThat(isWritten(machines.folder(2))).isTrue();
            } finally {
                machines.kill(1);
                machines.kill(2);
            }
        }
    }

    private static boolean isWritten(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(path -> path.getFileName().toString().startsWith("log_"))
                    .toList()) {
                if (Files.readString(file, ISO_8859_1).contains(TEXT)) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private final class Watcher implements QuorumLog.Listener {
        private final int id;
        private final Voter voter;
        private final Path folder;

        Watcher(int id, Voter voter, Path folder) {
            this.id = id;
            this.voter = voter;
            this.folder = folder;
        }

        @Override
        public void storing(MetadataEntry entry) {
            wasWritten.computeIfAbsent(id, first -> isWritten(folder));
        }

        @Override
        public void applied(MetadataImage image) {
            voter.applied(image);
        }

        @Override
        public void controls() {
            voter.controls();
        }

        @Override
        public void controlsNoLonger() {
            voter.controlsNoLonger();
        }

        @Override
        public void removed() {
            voter.removed();
        }

        @Override
        public void failed(String reason) {
            voter.failed(reason);
        }
    }
}
