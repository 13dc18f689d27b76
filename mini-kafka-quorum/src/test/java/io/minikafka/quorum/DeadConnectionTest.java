package io.minikafka.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.cluster.Voter;
import io.minikafka.broker.metadata.MetadataImage;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Three voters whose connections stay open, but carry nothing any more. Voter 1 is the controller at first. */
@Execution(ExecutionMode.CONCURRENT) // they mostly wait for timeouts
@Timeout(120)
@Tag("long")
final class DeadConnectionTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    @TempDir
    private Path folder;

    private final Map<Integer, Voter> voters = new TreeMap<>();
    private RelayedMachines machines;

    @BeforeEach
    void start() throws Exception {
        machines = new RelayedMachines(folder);
        Map<Integer, InetSocketAddress> addresses = new TreeMap<>();
        for (int id = 1; id <= 3; id++) {
            Voter added = new Voter(id);
            added.log = id == 1 ? machines.found(id, MetadataImage.EMPTY, added) : machines.open(id, added);
            voters.put(id, added);
            addresses.put(id, machines.address(id));
            voters.get(1).lead(addresses, voters.values());
        }
        await().atMost(LIMIT).until(() -> voters.keySet().stream().allMatch(id -> machines.connections(id) >= 2));
    }

    @AfterEach
    void stop() {
        voters.keySet().forEach(machines::kill);
        machines.close();
        voters.values().forEach(Voter::madeNoMistake);
    }

    @Test
    void theOthersElectAControllerAlthoughTheirIdleConnectionsAreDead() throws Exception {
        machines.forgetConnections(2);
        machines.forgetConnections(3);

        machines.kill(1);
        voters.remove(1);

        await().atMost(LIMIT).until(() -> voters.values().stream().anyMatch(Voter::isController));
    }

    @Test
    void aVoterLagsUntilTheControllerHasReplacedItsDeadConnection() throws Exception {
        Voter controller = voters.get(1);
        long term = controller.log.term();
        await().atMost(LIMIT).until(() -> controller.log.laggingVoters().isEmpty());

        machines.forgetConnections(3);
        controller.decide("a");

        await().atMost(LIMIT).until(() -> controller.log.laggingVoters().equals(Set.of(3)));
        await().atMost(LIMIT).until(() -> controller.log.laggingVoters().isEmpty());
        voters.get(3).waitForImage(controller.image());
        assertThat(controller.log.term()).as("elections").isEqualTo(term);
    }

    /** Its broker asks for an election if a firewall rejects its connections to the controller. */
    @Test
    void aVoterCannotDeposeAControllerThatTheOtherOneHears() throws Exception {
        Voter controller = voters.get(1);
        controller.decide("a");
        voters.values().forEach(voter -> voter.waitForImage(controller.image()));
        long term = controller.log.term();

        await().atMost(LIMIT)
                .during(Duration.ofSeconds(2))
                .failFast(() -> controller.log.term() != term)
                .until(() -> {
                    voters.get(3).log.requestElection();
                    return controller.isController();
                });
    }

    @Test
    void deadConnectionsAreReplacedAndClosedWhileNobodyNeedsThem() {
        machines.forgetConnections(3);

        await().atMost(LIMIT).until(() -> machines.connections(3) == 2 && machines.forgottenConnections(3) == 0);
    }
}
