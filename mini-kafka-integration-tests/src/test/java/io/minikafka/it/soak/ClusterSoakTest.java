package io.minikafka.it.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.it.soak.ClusterFaults.Fault;
import io.minikafka.testing.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A short run of {@link ClusterSoak}; {@code soak.sh --cluster} is a long one. Only root can cut the network, with ip and nft. */
@Timeout(300)
@Tag("soak")
final class ClusterSoakTest {
    private static final int BROKERS = 3;

    @TempDir
    private Path folder;

    @Test
    void eachRecordIsThereOnceAlthoughBrokersAreKilledAndDoNotReachEachOther() throws Exception {
        String missing = CutNetwork.missing();
        if (missing.isEmpty()) {
            try (CutNetwork network = new CutNetwork(BROKERS + 1)) {
                assertNothingIsWrong(Optional.of(network));
            }
        } else {
            System.out.println("the network stays whole: " + missing);
            assertNothingIsWrong(Optional.empty());
        }
    }

    private void assertNothingIsWrong(Optional<CutNetwork> network) throws Exception {
        long seed = Seeds.one();
        Iterator<Fault> plan = Stream.of(Fault.CUT_OFF_LEADER, Fault.KILL_CONTROLLER, Fault.KILL_ALL)
                .filter(fault -> network.isPresent() || !fault.needsRoot())
                .iterator();
        Findings findings = new ClusterSoak(folder, BROKERS, network, seed)
                .run(Duration.ZERO, random -> plan.hasNext() ? Optional.of(plan.next()) : Optional.empty());
        System.out.println(findings);
        assertThat(findings.firstErrors()).isEmpty();
    }
}
