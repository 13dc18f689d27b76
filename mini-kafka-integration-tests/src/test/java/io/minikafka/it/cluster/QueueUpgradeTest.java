package io.minikafka.it.cluster;

import static io.minikafka.it.cluster.Operator.awaitInSync;
import static io.minikafka.it.cluster.Operator.eventually;
import static io.minikafka.it.cluster.Operator.ok;
import static io.minikafka.it.cluster.Operator.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.ProcessCluster;
import io.minikafka.it.cli.CliTestBase;
import io.minikafka.it.cli.Ran;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** The commands for queues with broker processes of the last release, and in a mix of releases in which brokers are killed. */
@Tag("process")
@Timeout(600)
@EnabledIfSystemProperty(named = RollingUpgradeTest.RELEASE, matches = ".+")
final class QueueUpgradeTest {
    private final List<String> old = List.of(
            "-jar",
            Path.of(System.getProperty(RollingUpgradeTest.RELEASE), "mini-kafka-broker.jar")
                    .toString());

    @Test
    void eachDeadLetterIsCopiedOnceByWhicheverReleaseIsAsked(@TempDir Path folder) throws Exception {
        try (ProcessCluster cluster = Operator.newCluster(folder)) {
            cluster.start(old, 1, 2, 3);
            assertThat(ok(cluster, 1, "queues create mailers mails -p 3 -r 3")).contains("was created");
            die(cluster, 0, 8, 0);
            assertThat(ok(cluster, 2, "queues dead-letters mailers --where offset>5"))
                    .hasLineCount(3);
            assertThat(ok(cluster, 3, "queues discard mailers --at 0:1 --yes")).contains("1 dead letter discarded");
            assertThat(ok(cluster, 1, "queues redrive mailers --max 3")).startsWith("3 dead letters copied");
            awaitCounts(cluster, 3, 4);

            awaitInSync(cluster);
            cluster.stop(1);
            cluster.start(BrokerProcess.classPathAndMain(), 1);
            awaitInSync(cluster);
            String request = "{\"groupId\":\"mailers\",\"action\":\"retry\"}";
            assertThat(ok(cluster, 1, "rpc settleDeadLetters " + request + " --json"))
                    .contains("\"records\":4");
            awaitCounts(cluster, 7, 0);

            die(cluster, 8, 48, 350_000);
            CompletableFuture<Ran> redrive = CompletableFuture.supplyAsync(
                    () -> run(cluster, 1, "queues redrive mailers --timeout 10s", ""),
                    task -> new Thread(task).start());
            eventually()
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> redrive.isDone()
                            || ok(cluster, 2, "transactions list").matches("(?is).*ongoing.*"));
            cluster.kill(1);
            Ran killed = redrive.join();
            assertThat(killed.status() == 0 ? killed.out() : killed.err())
                    .containsPattern("^40 dead letters copied|stopped after [0-9]+ of 40 .* run the command again");
            eventually().untilAsserted(() -> ok(cluster, 2, "queues redrive mailers"));

            awaitCounts(cluster, 47, 0);
            assertThat(run(cluster, 2, "consume mails --json --isolation-level read_committed", "")
                            .json())
                    .map(job -> job.get("key").asInt())
                    .containsExactlyInAnyOrderElementsOf(IntStream.range(0, 48)
                            .filter(key -> key != 1)
                            .boxed()
                            .toList());
        }
    }

    @Test
    void anUpgradedLeaderLearnsFromOldCoordinatorsWhatHoldsItsRecords(@TempDir Path folder) throws Exception {
        try (ProcessCluster cluster = Operator.newCluster(folder)) {
            cluster.start(old, 1, 2, 3);
            ok(cluster, 1, "queues create mailers mails -p 1 -r 1");
            cluster.start(BrokerProcess.classPathAndMain(), 4);
            ok(cluster, 4, "cluster move mails-0 --to 4");
            CliTestBase.ok(run(cluster, 4, "produce mails", "job\n"));

            eventually()
                    .untilAsserted(() ->
                            assertThat(ok(cluster, 4, "topics describe mails")).contains("queue mailers"));
            assertThat(ok(cluster, 1, "topics describe mails")).contains("mails: 1 partition");
        }
    }

    private static void awaitCounts(ProcessCluster cluster, int ready, int pending) {
        eventually()
                .untilAsserted(() -> assertThat(ok(cluster, 2, "queues list"))
                        .containsPattern("mailers +mails +0 +" + ready + " +0 +0 +" + pending + " "));
    }

    private static void die(ProcessCluster cluster, int firstKey, int endKey, int valueBytes) {
        String lines = IntStream.range(firstKey, endKey)
                .mapToObj(key -> "{'key':'" + key + "','value':'" + "v".repeat(valueBytes) + "','headers':["
                        + "{'key':'__dlq.errors.group','value':'mailers'},{'key':'__dlq.errors.topic','value':'mails'},"
                        + "{'key':'__dlq.errors.partition','value':'" + key % 3 + "'}]}\n")
                .collect(Collectors.joining());
        CliTestBase.ok(run(cluster, 2, "produce dlq.mails --json", lines.replace('\'', '"')));
    }
}
