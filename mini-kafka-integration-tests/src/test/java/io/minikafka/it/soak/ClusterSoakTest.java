package io.minikafka.it.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.it.soak.ClusterFaults.Fault;
import io.minikafka.testing.Seeds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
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
        String missing = Namespaces.missing();
        if (!missing.isEmpty()) {
            System.out.println("the network stays whole: " + missing);
            assertNothingIsWrong(folder, Optional.empty());
            return;
        }
        Path output = folder.resolve("output");
        Process soak = Namespaces.java(WithNetwork.class, List.of(folder.toString()))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(soak.waitFor()).isZero();
        } finally {
            soak.destroyForcibly().onExit().join();
            System.out.print(Files.readString(output));
        }
    }

    static final class WithNetwork {
        private WithNetwork() {}

        public static void main(String[] args) {
            try {
                assertNothingIsWrong(Path.of(args[0]), Optional.of(new CutNetwork(BROKERS + 1)));
                System.exit(0);
            } catch (Exception | AssertionError e) {
                e.printStackTrace();
                System.exit(1); // the clients may still have threads
            }
        }
    }

    private static void assertNothingIsWrong(Path folder, Optional<CutNetwork> network) throws Exception {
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
