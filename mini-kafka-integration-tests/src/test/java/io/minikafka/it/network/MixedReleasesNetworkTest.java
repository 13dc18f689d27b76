package io.minikafka.it.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.BrokerProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Three brokers of the last release are upgraded one at a time. {@code .ci/run network} builds that release. */
@EnabledIfSystemProperty(named = MixedReleasesNetworkTest.RELEASE, matches = ".+")
final class MixedReleasesNetworkTest extends NetworkTestBase {
    /** The directory with the jars of the last release. */
    static final String RELEASE = "minikafka.lastRelease";

    @Override
    Hosts newHosts(Path logs) throws Exception {
        Hosts three = new Hosts(logs, 3);
        Path jar = Path.of(System.getProperty(RELEASE), "mini-kafka-broker.jar");
        three.ids.forEach(id -> three.use(List.of("-jar", jar.toString()), id));
        return three;
    }

    @Test
    void theUpgradedBrokersKeepAnOldControllerAndReplaceItsDeadConnections() throws Exception {
        int old = roles.controller();
        List<Integer> upgraded = hosts.allBut(old);
        for (int id : upgraded) {
            hosts.processes.stop(id);
            hosts.use(BrokerProcess.classPathAndMain(), id);
            repair();
        }
        busy(old);
        List<Roles.Partition> before = roles.partitions(old);
        assertNoLongPauseFor(Duration.ofSeconds(15)); // several probes and pings of each connection
        assertThat(roles.partitions(old)).isEqualTo(before);
        assertThat(roles.controller()).isEqualTo(old);

        hosts.network.forgetConnections(upgraded.get(0), upgraded.get(1));
        hosts.processes.kill(old);
        assertClientsResume();
        repair();

        int controller = busyController();
        hosts.network.forgetConnections(old, hosts.allBut(old, controller).get(0));
        hosts.processes.kill(controller);
        assertClientsResume();
    }
}
