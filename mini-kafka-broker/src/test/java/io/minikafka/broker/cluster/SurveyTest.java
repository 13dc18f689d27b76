package io.minikafka.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.common.api.DescribeCluster;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;

final class SurveyTest {
    private final Survey survey = new Survey(new HashMap<>(), new HashMap<>());

    private static InetSocketAddress at(String host) {
        return InetSocketAddress.createUnresolved(host, 9092);
    }

    private static BrokerImage broker(int id, String host) {
        return new BrokerImage(id, "folder", 1, host, 9092, BrokerImage.State.ACTIVE, false);
    }

    private void answers(int id, String clusterId, Integer... voters) {
        DescribeCluster.Self self = new DescribeCluster.Self(id, "folder", "", false);
        survey.answers()
                .put(
                        at("kafka-" + id),
                        new DescribeCluster.Result(self, clusterId, -1, List.of(voters), 0, 1, List.of()));
    }

    private void fails(String host, Throwable cause) {
        survey.failures().put(at(host), new BrokerException(ErrorCode.NETWORK_EXCEPTION, "no connection", cause));
    }

    @Test
    void namesTheBrokersThatAreMissingButNotTheOldAddressOfOneThatAnswers() {
        answers(1, "cluster");
        fails("old-1", new ConnectException());
        fails("kafka-2", new ConnectException());
        fails("kafka-3", new UnknownHostException());

        assertThat(survey.missing(List.of(broker(1, "old-1"), broker(2, "kafka-2"))))
                .isEqualTo("no answer from broker 2 at kafka-2:9092, kafka-3:9092 (unknown host)");
    }

    @Test
    void aNewBrokerJoinsNoBrokersWithAnotherTag() {
        survey.answers()
                .put(
                        at("kafka-1"),
                        new DescribeCluster.Result(tagged(1, "blue"), "cluster", -1, List.of(), 0, 1, List.of()));
        answers(3, "cluster");

        assertThat(ClusterBootstrap.next(tagged(2, "blue"), survey).kind()).isEqualTo(ClusterBootstrap.Kind.JOIN);
        assertThat(ClusterBootstrap.next(tagged(2, ""), survey).kind()).isEqualTo(ClusterBootstrap.Kind.JOIN);
        assertThatThrownBy(() -> ClusterBootstrap.next(tagged(2, "green"), survey))
                .hasMessageContaining("broker 1 has the cluster.tag (CLUSTER_ID) \"blue\", and this one has \"green\"");
    }

    private static DescribeCluster.Self tagged(int id, String tag) {
        return new DescribeCluster.Self(id, "folder", "", false, true, tag);
    }

    @Test
    void saysThatABrokerRefusesTheKey() {
        fails("kafka-2", new SSLHandshakeException("certificate_unknown"));

        assertThat(survey.missing(List.of())).contains("kafka-2:9092 (it refuses the cluster key of this broker");
    }

    @Test
    void saysHowASingleBrokerLetsOthersJoin() {
        survey.failures().put(at("kafka-1"), new BrokerException(ErrorCode.UNSUPPORTED_VERSION, "single"));

        assertThat(survey.missing(List.of())).contains("single broker", "cluster.joinable=true");
    }

    @Test
    void theMajorityIsLostWithTwoOfThreeFoldersAndNotWithOne() {
        answers(1, "cluster", 1, 2, 3);
        answers(2, "");
        assertThat(survey.lostMajority()).isEmpty();

        answers(3, "");

        assertThat(survey.lostMajority().orElseThrow())
                .contains("majority is lost", "[2, 3]", "leave-cluster", "broker 1");
    }
}
