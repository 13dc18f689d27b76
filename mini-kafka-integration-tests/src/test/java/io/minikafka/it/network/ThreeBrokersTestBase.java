package io.minikafka.it.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.it.cli.Ran;
import io.minikafka.it.soak.CutNetwork.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The faults whose course depends on the connections, and which are therefore tested with and without TLS. */
abstract class ThreeBrokersTestBase extends NetworkTestBase {
    private static final Pattern BROKEN_LINK = Pattern.compile("broker (\\d) cannot reach broker (\\d)");

    @Test
    void theControllerDiesAfterAFirewallHasForgottenTheConnectionsOfTheOthers() throws Exception {
        int controller = busyController();
        List<Integer> others = hosts.allBut(controller);

        hosts.network.forgetConnections(others.get(0), others.get(1));
        hosts.processes.kill(controller);

        assertClientsResume();
    }

    /** After 26 s without an answer, TCP sends again only 25 s later. */
    @Test
    void aLeaderIsCutFromItsPeersAndAnotherBrokerDiesAfterTheRepair() throws Exception {
        int cut = busyFollower();
        int controller = roles.controller();
        int other = hosts.allBut(cut, controller).get(0);
        long repairNanos = System.nanoTime() + Duration.ofSeconds(28).toNanos();

        hosts.network.separate(List.of(cut), hosts.allBut(cut), Verdict.DROPPED);
        assertClientsResume();
        assertThat(hosts.run("cluster can-stop " + other, List.of(controller)).status())
                .isNotZero();
        assertNoFlapping(cut, Duration.ofNanos(repairNanos - System.nanoTime()));
        repair();
        hosts.processes.kill(other);

        assertClientsResume();
    }

    @Test
    void largePacketsOfTheControllerAreDropped() throws Exception {
        int faulty = busyController();

        hosts.network.separate(List.of(faulty), hosts.allBut(faulty), Verdict.LARGE_DROPPED);

        assertClientsResume();
        assertDoctorBlames(faulty);
    }

    @Test
    void thePortOfTheControllerIsClosedToItsPeers() throws Exception {
        int faulty = busyController();

        hosts.allBut(faulty).forEach(peer -> hosts.network.closePort(peer, faulty, Hosts.PORT));

        assertClientsResume();
        assertDoctorBlames(faulty);
        assertNoFlapping(faulty, Duration.ofSeconds(12));
    }

    /** Each broken link that {@code doctor} names must be one of the faulty broker, and no other broker may seem to be down. */
    final void assertDoctorBlames(int faulty) {
        List<Integer> healthy = hosts.allBut(faulty);
        Ran doctor = hosts.run("doctor", healthy);
        say(doctor.out());

        assertThat(doctor.status()).isNotZero();
        assertThat(BROKEN_LINK.matcher(doctor.out()).results().map(link -> List.of(link.group(1), link.group(2))))
                .isNotEmpty()
                .allMatch(link -> link.contains(Integer.toString(faulty)));
        assertThat(doctor.out()).doesNotContain("no controller", "cannot commit", "cluster remove");
    }
}
