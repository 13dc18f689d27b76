package io.minikafka.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.cluster.Voter;
import io.minikafka.broker.metadata.MetadataImage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Ratis writes its files itself, so the flight recorder has to show the fsyncs. */
@Timeout(120)
@Tag("slow")
final class DurableNamesTest {
    private record Sync(Path file, Instant start, Instant end) {}

    @TempDir
    private Path folder;

    private List<Sync> syncs;

    @Test
    void bothVotesAndTheNewSegmentAreDurableBeforeTheControllerStoresAnEntry() throws Exception {
        try (RelayedMachines machines = new RelayedMachines(folder);
                Recording recording = new Recording()) {
            List<Voter> voters = List.of(new Voter(1), new Voter(2), new Voter(3));
            Voter founder = voters.get(0);
            founder.log = machines.found(1, MetadataImage.EMPTY, founder);
            Map<Integer, InetSocketAddress> addresses = new HashMap<>(Map.of(1, machines.address(1)));
            for (int id = 2; id <= 3; id++) {
                voters.get(id - 1).log = machines.open(id, voters.get(id - 1));
                addresses.put(id, machines.address(id));
                founder.lead(addresses, voters);
            }
            founder.decide("a");
            voters.forEach(voter -> voter.waitForImage(founder.image()));
            recording.enable("jdk.FileForce").withoutThreshold().withoutStackTrace();
            recording.start();

            machines.kill(1);
            await().until(() -> voters.get(1).isController() || voters.get(2).isController());

            read(recording);
            int controller = voters.get(1).isController() ? 2 : 3;
            Path own = machines.folder(controller);
            Sync ownVote = durableVote(own);
            Sync entry =
                    of(own, "log_inprogress").reduce((earlier, later) -> later).orElseThrow();
            assertThat(durableVote(machines.folder(5 - controller)).end).isBefore(ownVote.start);
            assertThat(of(own, "current")
                            .filter(sync -> !sync.start.isBefore(ownVote.start) && sync.end.isBefore(entry.start)))
                    .as("for the vote, and for the segment")
                    .hasSizeGreaterThanOrEqualTo(2);
        }
    }

    /** The first sync of the directory after the last vote was written. */
    private Sync durableVote(Path voter) {
        Sync written =
                of(voter, "raft-meta.tmp").reduce((earlier, later) -> later).orElseThrow();
        return of(voter, "current")
                .filter(sync -> sync.start.isAfter(written.end))
                .findFirst()
                .orElseThrow(() -> new AssertionError(voter + " has not synced the name of its vote"));
    }

    private Stream<Sync> of(Path voter, String prefix) {
        return syncs.stream()
                .filter(sync -> sync.file.startsWith(voter)
                        && sync.file.getFileName().toString().startsWith(prefix));
    }

    private void read(Recording recording) throws IOException {
        Path file = folder.resolve("syncs.jfr");
        recording.stop();
        recording.dump(file);
        syncs = RecordingFile.readAllEvents(file).stream()
                .filter(event -> event.getString("path") != null)
                .map(event -> new Sync(Path.of(event.getString("path")), event.getStartTime(), event.getEndTime()))
                .sorted(Comparator.comparing(Sync::start))
                .toList();
    }
}
