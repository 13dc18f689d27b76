package io.minikafka.it.cluster;

import static io.minikafka.it.cluster.ProcessCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.BrokerProcess;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An operator replaces one of three broker processes, and mistypes its id at first. */
@Tag("process")
@Timeout(600)
final class ReplacedBrokerTest {
    @TempDir
    private Path folder;

    @Test
    void aTopicRegainsItsThirdReplica() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster(folder)) {
            cluster.start(BrokerProcess.classPathAndMain(), 1, 2, 3);
            cluster.ok(1, "topics create orders -p 1 -r 3");
            assertThat(cluster.run(1, "produce orders", "one\ntwo\n").status()).isZero();
            eventually().untilAsserted(() -> cluster.ok(1, "cluster can-stop 3"));

            cluster.stop(3);
            eventually()
                    .untilAsserted(() -> assertThat(
                                    cluster.run(1, "cluster remove 2 -y", "").err())
                            .contains("no majority"));
            cluster.ok(1, "cluster remove 3 -y");
            cluster.start(BrokerProcess.classPathAndMain(), 4);
            cluster.ok(1, "cluster balance -y");

            eventually()
                    .untilAsserted(() -> assertThat(cluster.ok(4, "topics describe orders"))
                            .containsPattern("(?m)^ +0 +[124] +[124],[124],[124] +all "));
            eventually()
                    .untilAsserted(
                            () -> assertThat(cluster.get(1, "/health/can-stop")).contains("\"safe to stop\""));
            cluster.stop(1);
            assertThat(cluster.run(4, "produce orders", "three\n").status()).isZero();
            assertThat(cluster.ok(4, "consume orders")).isEqualTo("one\ntwo\nthree\n");
            assertThat(folder.resolve("broker-4/orders-0/00000000000000000000.log"))
                    .hasSameBinaryContentAs(folder.resolve("broker-2/orders-0/00000000000000000000.log"));
        }
    }
}
