package io.minikafka.it.cluster;

import static io.minikafka.it.cluster.Operator.eventually;
import static io.minikafka.it.cluster.Operator.get;
import static io.minikafka.it.cluster.Operator.ok;
import static io.minikafka.it.cluster.Operator.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.ProcessCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An operator replaces one of three broker processes, and mistypes its id at first. */
@Tag("process")
@Timeout(600)
@Tag("black-box")
final class ReplacedBrokerTest {
    @TempDir
    private Path folder;

    @Test
    void aTopicRegainsItsThirdReplica() throws Exception {
        try (ProcessCluster cluster = Operator.newCluster(folder)) {
            cluster.start(1, 2, 3);
            ok(cluster, 1, "topics create orders -p 1 -r 3");
            assertThat(run(cluster, 1, "produce orders", "one\ntwo\n").status()).isZero();
            eventually().untilAsserted(() -> ok(cluster, 1, "cluster can-stop 3"));

            cluster.stop(3);
            eventually()
                    .untilAsserted(() -> assertThat(
                                    run(cluster, 1, "cluster remove 2 -y", "").err())
                            .contains("no majority"));
            ok(cluster, 1, "cluster remove 3 -y");
            cluster.start(4);
            ok(cluster, 1, "cluster balance -y");

            eventually()
                    .untilAsserted(() -> assertThat(ok(cluster, 4, "topics describe orders"))
                            .containsPattern("(?m)^ +0 +[124] +[124],[124],[124] +all "));
            eventually()
                    .untilAsserted(() ->
                            assertThat(get(cluster, 1, "/health/can-stop")).contains("\"safe to stop\""));
            cluster.stop(1);
            assertThat(run(cluster, 4, "produce orders", "three\n").status()).isZero();
            assertThat(ok(cluster, 4, "consume orders")).isEqualTo("one\ntwo\nthree\n");
            assertThat(folder.resolve("broker-4/orders-0/00000000000000000000.log"))
                    .hasSameBinaryContentAs(folder.resolve("broker-2/orders-0/00000000000000000000.log"));
        }
    }
}
