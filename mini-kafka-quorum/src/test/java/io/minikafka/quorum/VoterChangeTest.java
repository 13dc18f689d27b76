package io.minikafka.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.cluster.Voter;
import io.minikafka.broker.metadata.MetadataImage;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whether the voters could do without the controller at any time. */
@Timeout(120)
@Tag("slow")
final class VoterChangeTest {
    private static final String RECEIVED = "RaftServerImpl.appendEntries";
    private static final String ASKED = "RaftServerImpl.requestVote";

    /** No other test has voters with these ids. */
    private static final List<Integer> IDS = List.of(71, 72, 73);

    @TempDir
    private Path folder;

    private final Map<Integer, Voter> voters = new TreeMap<>();
    private final List<Set<Integer>> named = new ArrayList<>(); // guarded by itself

    @AfterEach
    void stop() {
        CodeInjectionForTesting.remove(RECEIVED);
        CodeInjectionForTesting.remove(ASKED);
    }

    private void addAll(RelayedMachines machines) throws Exception {
        for (int id : IDS) {
            Voter added = new Voter(id);
            added.log = voters.isEmpty() ? machines.found(id, MetadataImage.EMPTY, added) : machines.open(id, added);
            voters.put(id, added);
            Map<Integer, InetSocketAddress> addresses = new TreeMap<>();
            voters.keySet().forEach(voter -> addresses.put(voter, machines.address(voter)));
            voters.get(IDS.get(0)).lead(addresses, voters.values());
        }
    }

    /** If the controller died earlier, the first two voters would still need it, and nobody could be elected. */
    @Test
    void aThirdVoterIsNamedWhenTheOthersCanDoWithoutTheController() throws Exception {
        try (RelayedMachines machines = new RelayedMachines(folder)) {
            CodeInjectionForTesting.put(RECEIVED, (self, leader, details) -> {
                int controller = Integer.parseInt(leader.toString());
                if (IDS.contains(controller) && makesThreeVoters((AppendEntriesRequestProto) details[1])) {
                    synchronized (named) { // so the other one cannot take the entry before the controller is asked
                        named.add(voters.get(controller).log.voters().keySet());
                    }
                }
                return true;
            });

            addAll(machines);

            synchronized (named) {
                assertThat(named.get(0)).containsExactlyElementsOf(IDS.subList(0, 2));
            }
            assertThat(voters.get(IDS.get(0)).log.voters()).containsOnlyKeys(IDS);
            voters.keySet().forEach(machines::kill);
        }
        voters.values().forEach(Voter::madeNoMistake);
    }

    /** If the controller died then, only this voter might have all entries. */
    @Test
    void aVoterReachesAnotherAtOnceThatWasAwayForLong() throws Exception {
        try (RelayedMachines machines = new RelayedMachines(folder)) {
            addAll(machines);
            RatisLog asking = (RatisLog) voters.get(IDS.get(1)).log;
            RaftPeerId controller = Voters.id(IDS.get(0));
            int away = IDS.get(2);
            machines.kill(away);

            await().atMost(Voter.LIMIT)
                    .during(Duration.ofSeconds(6)) // gRPC pauses longer after each failure
                    .until(() -> !asking.canReplace(controller).get());
            Voter back = new Voter(away);
            back.log = machines.open(away, back);
            voters.put(away, back);
            voters.get(IDS.get(0)).decide("a");
            back.waitForImage(voters.get(IDS.get(0)).image());
            RaftPeerId asker = Voters.id(IDS.get(1));
            AtomicBoolean isAsked = new AtomicBoolean();
            CodeInjectionForTesting.put(ASKED, (self, candidate, details) -> {
                boolean isProbe = details[0].equals(0L); // the term
                if (!isProbe && self.equals(Voters.id(away)) && candidate.equals(asker)) {
                    isAsked.set(true);
                }
                return true;
            });

            asking.canReplace(asker).get(); // asks each other voter once

            await().atMost(Voter.LIMIT).untilTrue(isAsked);
            voters.keySet().forEach(machines::kill);
        }
    }

    /** Only a request can begin the election, because Raft's own timeout is drawn from up to three weeks. */
    @Test
    void aVoterThatAsksReplacesADeadController() throws Exception {
        RatisOpener patient = new RatisOpener(logFolder -> {
            RaftProperties settings = RatisSettings.in(logFolder);
            settings.set(RaftServerConfigKeys.Rpc.TIMEOUT_MAX_KEY, "21d");
            settings.set(RaftServerConfigKeys.Rpc.REQUEST_TIMEOUT_KEY, "30s"); // a failed election is not repeated
            return settings;
        });
        try (RelayedMachines machines = new RelayedMachines(folder, patient)) {
            addAll(machines);
            Voter dead = voters.remove(IDS.get(0));
            dead.decide("a");
            machines.kill(IDS.get(0));

            // One of the two may lack the last entry. It leaves the election to the other.
            Voter asking = await().atMost(Voter.LIMIT)
                    .until(() -> successorOf(Voters.id(IDS.get(0))), Optional::isPresent)
                    .orElseThrow();
            await().atMost(Voter.LIMIT).pollInterval(Duration.ofMillis(300)).until(() -> {
                asking.log.requestElection();
                return asking.isController();
            });

            asking.decide("b");
            assertThat(asking.image().version()).isEqualTo(2);
            voters.values().forEach(voter -> voter.waitForImage(asking.image()));
            voters.keySet().forEach(machines::kill);
        }
        voters.values().forEach(Voter::madeNoMistake);
    }

    private Optional<Voter> successorOf(RaftPeerId controller) {
        return voters.values().stream()
                .filter(voter -> ((RatisLog) voter.log).canReplace(controller).join())
                .findFirst();
    }

    private static boolean makesThreeVoters(AppendEntriesRequestProto received) {
        return received.getEntriesList().stream()
                .filter(LogEntryProto::hasConfigurationEntry)
                .map(LogEntryProto::getConfigurationEntry)
                .anyMatch(change -> change.getPeersCount() == IDS.size() && change.getOldPeersCount() == 0);
    }
}
