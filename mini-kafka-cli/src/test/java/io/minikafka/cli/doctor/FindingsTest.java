package io.minikafka.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.cli.doctor.Finding.Level;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeCluster;
import io.minikafka.common.api.DescribeProducers;
import io.minikafka.common.api.DescribeTransactions;
import io.minikafka.common.api.ListTransactions;
import io.minikafka.common.api.NodeRole;
import io.minikafka.common.api.TransactionalProducer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where the doctor sees a risk and where a failure. */
final class FindingsTest {
    private static final long GIB = 1L << 30;

    @TempDir
    private Path folder;

    @Test
    void batchingPausesAreExplainedIfThereWereAny() {
        assertThat(BatchingCheck.of(0)).isEmpty();
        assertThat(BatchingCheck.of(7).orElseThrow().found()).contains("7 pauses", "produce.batching.pause.ms=0");
    }

    @Test
    void aDiskIsJudgedByWhatIsLeft() {
        assertThat(DiskCheck.of("d", 50 * GIB, 100 * GIB, List.of()).level()).isEqualTo(Level.OK);
        assertThat(DiskCheck.of("d", 5 * GIB, 100 * GIB, List.of()).level()).isEqualTo(Level.WARN);
        assertThat(DiskCheck.of("d", GIB / 2, 100 * GIB, List.of()).level()).isEqualTo(Level.FAIL);
        assertThat(DiskCheck.of("d", GIB / 2, 100 * GIB, List.of()).found()).contains("will be refused soon");
        assertThat(DiskCheck.of("d", 4096, 100 * GIB, List.of()).found()).contains("writes are refused");
        assertThat(DiskCheck.of("d", 4096, 100 * GIB, List.of()).todo()).contains("topics trim", "topics delete");
    }

    @Test
    void clocksMayDifferByAFewSeconds() {
        assertThat(HttpChecks.clock(1_000_000, 1_004_999).level()).isEqualTo(Level.OK);
        assertThat(HttpChecks.clock(1_000_000, 940_000).level()).isEqualTo(Level.WARN);
        assertThat(HttpChecks.clock(1_000_000, 940_000).found()).contains("differ by 1 min");
    }

    @Test
    void withoutLoginsTheAddressMatters() {
        assertThat(BrokerChecks.exposure("127.0.0.1", false).level()).isEqualTo(Level.OK);
        assertThat(BrokerChecks.exposure("0.0.0.0", true).level()).isEqualTo(Level.OK);
        assertThat(BrokerChecks.exposure("0.0.0.0", false).level()).isEqualTo(Level.WARN);
        assertThat(BrokerChecks.exposure("0.0.0.0", false).todo()).contains("--secure");
    }

    @Test
    void aCertificateIsRenewedInTime() {
        Instant now = Instant.EPOCH;

        assertThat(HttpChecks.certificate("it", now.plus(14, ChronoUnit.DAYS), now)
                        .level())
                .isEqualTo(Level.OK);
        Finding late = HttpChecks.certificate("it", now.plus(13, ChronoUnit.DAYS), now);
        assertThat(late.level()).isEqualTo(Level.WARN);
        assertThat(late.found()).endsWith("valid for 13 more days");
        assertThat(HttpChecks.certificate("it", now.minusSeconds(1), now).level())
                .isEqualTo(Level.FAIL);
    }

    @Test
    void openFilesAreComparedWithWhatMayCome() {
        assertThat(LimitsCheck.openFiles(1_048_576, 50, 10_000).level()).isEqualTo(Level.OK);
        assertThat(LimitsCheck.openFiles(1024, 50, 10_000).level()).isEqualTo(Level.WARN);
        assertThat(LimitsCheck.openFiles(1024, 1000, 10).level()).isEqualTo(Level.FAIL);
        assertThat(LimitsCheck.openFiles(1024, 1000, 10).todo()).contains("ulimit -n");
    }

    private static DescribeTransactions.Transaction transaction(
            String id, int timeoutMs, long startMs, Optional<String> markerFailure) {
        return new DescribeTransactions.Transaction(
                new TransactionalProducer(id, 1, 0),
                "ongoing",
                timeoutMs,
                startMs,
                List.of(),
                markerFailure,
                Optional.empty());
    }

    @Test
    void transactionsThatHoldUpConsumersAreNamedWithTheirCause() {
        long nowMs = 1_000_000;
        List<Finding> findings = TransactionChecks.ofTransactions(
                List.of(
                        transaction("quick", 60_000, nowMs - 30_000, Optional.empty()),
                        transaction("slow", 60_000, nowMs - 30_001, Optional.empty()),
                        transaction("patient", 60_001, -1, Optional.empty()),
                        transaction("stuck", 60_000, nowMs, Optional.of("bills-3: Input/output error"))),
                nowMs);

        assertThat(findings)
                .extracting(finding -> finding.level() + " " + finding.found())
                .containsExactly(
                        "FAIL the end of the transaction of stuck cannot be written to bills-3: Input/output error",
                        "WARN open for more than half of their timeout: slow",
                        "WARN timeouts above 1 minute: patient");
    }

    private static ListTransactions.Transaction listed(long producerId, long startMs) {
        return new ListTransactions.Transaction("id-" + producerId, "any", producerId, startMs);
    }

    private static DescribeProducers.Producer producer(long producerId, long lastMs, long openFrom) {
        return new DescribeProducers.Producer(producerId, 0, 0, lastMs, lastMs, -1, openFrom);
    }

    @Test
    void aTransactionThatNobodyWouldEndIsNamed() {
        List<DescribeProducers.Producer> producers = List.of(
                producer(1, 0, 5), producer(2, 0, 6), producer(3, 0, 7), producer(4, 0, -1), producer(5, 90_000, 8));

        List<Finding> findings = TransactionChecks.ofHanging(
                List.of(listed(1, 0), listed(2, -1)),
                List.of(
                        new DescribeProducers.Partition(new TopicPartition("bills", 0), producers, Optional.empty()),
                        new DescribeProducers.Partition(
                                new TopicPartition("__consumer_offsets", 3),
                                List.of(producer(6, 0, 0)),
                                Optional.empty())),
                100_000);

        assertThat(findings)
                .extracting(Finding::found)
                .as("1 is open, 4 has ended, and 5 has just begun")
                .satisfiesExactly(
                        found -> assertThat(found).startsWith("producer 2 has a transaction in bills-0 from offset 6"),
                        found -> assertThat(found).startsWith("producer 3 has a transaction in bills-0 from offset 7"),
                        found -> assertThat(found)
                                .startsWith("producer 6 has a transaction in __consumer_offsets-3, which"));
        assertThat(findings.get(0).todo()).contains("transactions abort --producer-id 2 bills-0");
    }

    @Test
    void flushPoliciesThatTearTransactionsAreNamed() {
        assertThat(TransactionChecks.ofFlushPolicies("commit", Map.of("bills", "commit")))
                .isEmpty();
        assertThat(TransactionChecks.ofFlushPolicies("os", Map.of("bills", "commit", "orders", "os")))
                .extracting(Finding::found)
                .containsExactly(
                        "topics of transactions with another flush policy than the broker (os): bills (commit)");
    }

    @Test
    void aClusterThatStillGetsVotersIsNoted() {
        List<DescribeCluster.Broker> brokers = IntStream.rangeClosed(1, 3)
                .mapToObj(id -> new DescribeCluster.Broker(id, "host", 9092, "active", false))
                .toList();
        DescribeCluster.Self self = new DescribeCluster.Self(1, "folder", "", false);

        assertThat(ClusterChecks.of(
                        new DescribeCluster.Result(self, "id", 1, List.of(1), 2, 7, brokers),
                        List.of(),
                        List.of(),
                        NetworkCheck.NONE))
                .singleElement()
                .satisfies(finding -> assertThat(finding.level()).isEqualTo(Level.WARN))
                .satisfies(finding -> assertThat(finding.found()).contains("only [1] elect the controller"));
        assertThat(ClusterChecks.of(
                        new DescribeCluster.Result(self, "id", 1, List.of(1, 2, 3), 0, 7, brokers),
                        List.of(),
                        List.of(),
                        NetworkCheck.NONE))
                .extracting(Finding::level)
                .containsExactly(Level.OK);
    }

    /** As a node that is only a broker tells it, which does not know the voters. */
    private static List<Finding> ofRoles(int controllers, int brokers, int controller) {
        List<DescribeCluster.Broker> nodes = IntStream.rangeClosed(1, controllers + brokers)
                .mapToObj(id -> new DescribeCluster.Broker(
                        id,
                        "host",
                        9092,
                        "active",
                        false,
                        "",
                        id <= controllers ? NodeRole.CONTROLLER : NodeRole.BROKER))
                .toList();
        DescribeCluster.Self self = new DescribeCluster.Self(nodes.size(), "folder", "", false);
        return ClusterChecks.of(
                new DescribeCluster.Result(self, "id", controller, List.of(), 0, 7, nodes),
                List.of(),
                List.of(),
                NetworkCheck.NONE);
    }

    @Test
    void controllersAreNotCountedAsBrokers() {
        assertThat(ofRoles(3, 3, 1))
                .extracting(Finding::found)
                .containsExactly("3 brokers and 3 controllers, all partitions are in sync");
        assertThat(ofRoles(1, 1, 1).toString())
                .contains("1 controller:", "add controllers until there are three", "1 broker:");
        assertThat(ofRoles(3, 3, DescribeCluster.Result.NO_CONTROLLER).toString())
                .contains("start controllers until more than half of the voters run: they are among [1, 2, 3]");
    }

    @Test
    void aFolderThatIsNoBrokersIsSaid() throws IOException {
        assertThat(FolderChecks.findings(folder.resolve("none")).get(0).found()).endsWith("does not exist");
        assertThat(FolderChecks.findings(folder).get(0).found()).contains("has no meta.json");

        Files.writeString(folder.resolve("meta.json"), "{}");

        assertThat(FolderChecks.findings(folder).get(0).level()).isEqualTo(Level.OK);

        Files.createDirectory(folder.resolve("orders-0.0-stray"));

        assertThat(FolderChecks.findings(folder).get(1).found()).endsWith("no partition: orders-0.0-stray");

        Files.createFile(folder.resolve("generation.1.a"));
        Files.createFile(folder.resolve("generation.2.b"));

        assertThat(FolderChecks.findings(folder).get(1).found()).endsWith("mixes copies of several states");
    }
}
