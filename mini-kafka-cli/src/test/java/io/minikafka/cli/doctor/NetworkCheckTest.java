package io.minikafka.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.BrokenLink;
import io.minikafka.common.api.DescribeCluster;
import io.minikafka.common.api.DescribeLinks;
import io.minikafka.common.api.LinkReport;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class NetworkCheckTest {
    private static final int NONE = DescribeCluster.Result.NO_CONTROLLER;

    private static List<DescribeCluster.Broker> nodes(int fenced) {
        return IntStream.rangeClosed(1, 3)
                .mapToObj(id ->
                        new DescribeCluster.Broker(id, "host" + id, 9092, id == fenced ? "fenced" : "active", false))
                .toList();
    }

    private static LinkReport report(int id, int controller, Integer... unreachable) {
        return new LinkReport(
                id,
                0,
                controller,
                false,
                false,
                Stream.of(unreachable)
                        .map(other -> new BrokenLink(other, "silent"))
                        .toList());
    }

    private static DescribeLinks.Result answer(long version, List<TopicPartition> blocked, LinkReport... reports) {
        return new DescribeLinks.Result(version, List.of(reports), blocked);
    }

    private static List<Finding> ofCluster(int controller, int fenced, NetworkCheck network) {
        DescribeCluster.Self self = new DescribeCluster.Self(1, "folder", "", false);
        return ClusterChecks.of(
                new DescribeCluster.Result(self, "cluster", controller, List.of(1, 2, 3), 0, 1, nodes(fenced)),
                List.of(),
                List.of(),
                network);
    }

    @Test
    void aRunningBrokerBehindABrokenLinkIsNamedAndNotCalledDead() {
        List<TopicPartition> blocked = List.of(new TopicPartition("orders", 0));
        NetworkCheck network = new NetworkCheck(
                1,
                nodes(3),
                List.of(
                        answer(5, blocked, report(1, 2, 3), report(2, 2), report(3, 2)),
                        answer(5, blocked, report(3, 2))));

        assertThat(network.findings())
                .extracting(Finding::found)
                .containsExactly(
                        "broker 1 cannot reach broker 3, although both run: silent",
                        "partitions that cannot commit, so that writes with acks=all fail: orders-0");
        assertThat(ofCluster(NONE, 3, network)).noneMatch(finding -> finding.level() == Finding.Level.FAIL);
    }

    @Test
    void aBrokerThatHasJustEndedIsNoFaultOfTheNetwork() {
        NetworkCheck network = new NetworkCheck(
                1,
                nodes(3),
                List.of(answer(
                        5,
                        List.of(),
                        report(1, 1, 3),
                        report(2, 1, 3),
                        report(3, 1).withAgeMs(2_000))));

        assertThat(network.findings()).isEmpty();
        assertThat(ofCluster(1, 3, network))
                .extracting(Finding::found)
                .containsExactly("not reachable: broker 3 (host3:9092)");
    }

    @Test
    void aBrokerThatNobodyReachesRunsIfItStillReports() {
        NetworkCheck network = new NetworkCheck(
                1, nodes(3), List.of(answer(5, List.of(), report(1, 1, 3), report(2, 1, 3), report(3, 1))));

        assertThat(network.findings())
                .extracting(Finding::found)
                .allMatch(found -> found.contains("cannot reach broker 3"))
                .hasSize(2);
        assertThat(ofCluster(1, 3, network)).noneMatch(finding -> finding.level() == Finding.Level.FAIL);
    }

    @Test
    void aBrokerThatIsCutOffIsNotBelieved() {
        NetworkCheck network = new NetworkCheck(
                3,
                nodes(0),
                List.of(
                        answer(4, List.of(new TopicPartition("orders", 0)), report(3, NONE, 1, 2)),
                        answer(5, List.of(), report(1, 1, 3), report(2, 1, 3))));

        assertThat(network.findings())
                .hasSize(4)
                .allMatch(finding -> finding.found().contains("broker 3"));
        assertThat(network.outdatedSource().orElseThrow().todo()).endsWith("doctor -b host1:9092");
    }

    @Test
    void nobodyIsToldToStartBrokersWhileAMajorityRuns() {
        NetworkCheck network = new NetworkCheck(
                1,
                nodes(3),
                List.of(answer(5, List.of(), report(1, NONE, 3)), answer(5, List.of(), report(2, NONE, 3))));

        assertThat(ofCluster(NONE, 3, network).get(0).todo()).startsWith("the voters [1, 2] run");
    }
}
