package io.minikafka.it.cluster;

import static io.minikafka.it.cluster.Operator.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.storage.PreviousRelease;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Processes of this release and of the one before the previous refuse each other. {@code .ci/run process} builds that release. */
@Tag("process")
@Timeout(600)
@EnabledIfSystemProperty(named = OlderBrokerTest.RELEASE, matches = ".+")
final class OlderBrokerTest {
    /** The directory with the jars of that release. */
    static final String RELEASE = "minikafka.olderRelease";

    private final List<String> older = List.of(
            "-jar",
            Path.of(System.getProperty(RELEASE), "mini-kafka-broker.jar").toString());
    private final List<String> current = BrokerProcess.classPathAndMain();

    @TempDir
    private Path folder;

    @Test
    void onlyAFullStopUpgradesTheCluster() throws Exception {
        try (ProcessCluster cluster = Operator.newCluster(folder)) {
            cluster.start(older, 1, 2, 3);
            ok(cluster, 1, "topics create orders -r 3 -p 1");
            assertThat(refusal(cluster, 4, current)).contains(PreviousRelease.HOW_TO_UPGRADE);
            assertThat(ok(cluster, 1, "cluster describe"))
                    .contains(":" + cluster.port(3))
                    .doesNotContain(":" + cluster.port(4));

            List.of(3, 2, 1).forEach(cluster::stop);
            Map<Path, Integer> ofFirst = stored(cluster.data(1));
            cluster.node(1).program(current);
            cluster.launch(1);
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> cluster.process(1).err().contains("Waiting for the cluster"));
            List.of(2, 3).forEach(id -> cluster.node(id).program(older));
            cluster.launch(2, 3);
            assertThat(refusal(cluster.process(1))).contains(PreviousRelease.HOW_TO_UPGRADE);
            assertThat(stored(cluster.data(1))).isEqualTo(ofFirst);
            cluster.start(older, 1);
            cluster.awaitReady(2, 3);

            cluster.stop(3);
            Map<Path, Integer> before = stored(cluster.data(3));
            assertThat(refusal(cluster, 3, current)).contains(PreviousRelease.HOW_TO_UPGRADE);
            assertThat(stored(cluster.data(3))).isEqualTo(before);
            cluster.start(older, 3);

            List.of(3, 2, 1).forEach(cluster::stop);
            cluster.start(current, 1, 2);
            assertThat(refusal(cluster, 3, older)).contains("upgrade the broker");
            cluster.node(4).data(folder.resolve("new"));
            assertThat(refusal(cluster, 4, older)).contains(PreviousRelease.HOW_TO_UPGRADE);
            assertThat(refusal(cluster, 2, older)).contains("has format version");

            cluster.start(current, 2, 3);
            assertThat(ok(cluster, 3, "topics list")).contains("orders");
        }
    }

    private static String refusal(ProcessCluster cluster, int id, List<String> program) {
        cluster.node(id).program(program);
        cluster.launch(id);
        return refusal(cluster.process(id));
    }

    /** Returns what a broker says that ends before it is ready. */
    private static String refusal(BrokerProcess broker) {
        assertThat(broker.awaitEnd()).isNotZero();
        assertThat(broker.out()).isEmpty();
        return broker.err();
    }

    /** The hashes of the format, the clean-shutdown mark, the metadata log and the records. */
    private static Map<Path, Integer> stored(Path data) throws IOException {
        Map<Path, Integer> hashes = new HashMap<>();
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (file.toString().matches(".*(meta\\.json|clean-shutdown|quorum.*|\\.log)")) {
                    hashes.put(file, Arrays.hashCode(Files.readAllBytes(file)));
                }
            }
        }
        return hashes;
    }
}
