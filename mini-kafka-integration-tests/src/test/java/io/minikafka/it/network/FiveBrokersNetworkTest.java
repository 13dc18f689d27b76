package io.minikafka.it.network;

import io.minikafka.it.soak.CutNetwork.Verdict;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Five brokers, three of which reach each other. */
final class FiveBrokersNetworkTest extends NetworkTestBase {
    @Override
    Hosts newHosts(Path logs) throws Exception {
        return new Hosts(logs, 5);
    }

    /** The second one leads partition 1. */
    private List<Integer> controllerAndAnotherLeader() throws Exception {
        int controller = busyController();
        return List.of(controller, controller % hosts.ids.size() + 1);
    }

    @Test
    void twoBrokersReachOnlyEachOther() throws Exception {
        List<Integer> two = controllerAndAnotherLeader();

        hosts.network.separate(two, hosts.allBut(two.get(0), two.get(1)), Verdict.DROPPED);

        assertClientsResume();
    }

    @Test
    void oneBrokerHasAClosedPortAndAnotherLosesLargePackets() throws Exception {
        List<Integer> two = controllerAndAnotherLeader();

        hosts.allBut(two.get(0)).forEach(peer -> hosts.network.closePort(peer, two.get(0), Hosts.PORT));
        hosts.network.separate(List.of(two.get(1)), hosts.allBut(two.get(1)), Verdict.LARGE_DROPPED);

        assertClientsResume();
    }
}
