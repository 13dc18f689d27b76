package io.minikafka.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.cluster.ClusterConfig;
import io.minikafka.common.api.NodeRole;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class QuorumKeysTest {
    @TempDir
    Path folder;

    private Optional<ClusterConfig> cluster(String settings) {
        Map<String, String> properties = new HashMap<>(Map.of(
                "broker.id", "1",
                "data.dir", folder.toString(),
                "listeners", "PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093",
                "controller.listener.names", "CONTROLLER",
                "process.roles", "broker,controller"));
        for (String setting : settings.split(" ", -1)) {
            properties.put(setting.substring(0, setting.indexOf('=')), setting.substring(setting.indexOf('=') + 1));
        }
        return BrokerConfig.of(properties).cluster();
    }

    @ParameterizedTest
    @CsvSource({"1, true, COMBINED", "4, true, BROKER", "4, false, COMBINED"})
    void withFixedVotersAnUnlistedNodeIsOnlyABroker(int id, boolean fixed, NodeRole role) {
        String settings = "controller.quorum.voters=1@a:9093,2@b:9093,3@c:9093 process.roles= broker.id=" + id;

        assertThat(cluster(settings + " cluster.fixed.voters=" + fixed).map(ClusterConfig::role))
                .contains(role);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"controller.quorum.voters=1@kafka:9093", "controller.quorum.bootstrap.servers=localhost:9093"})
    void theOnlyVoterIsASingleBrokerUnlessOthersAreToJoinOrHaveJoined(String list) throws IOException {
        assertThat(cluster(list)).isEmpty();
        assertThat(cluster(list + " cluster.joinable=true")).isPresent();
        assertThat(cluster(list + " default.replication.factor=2")).isPresent();

        Files.createDirectory(folder.resolve("quorum"));

        assertThat(cluster(list)).isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost:9095", "192.0.2.1:9093"})
    void aNodeThatNamesOneOtherControllerLooksForItsCluster(String other) {
        assertThat(cluster("controller.quorum.bootstrap.servers=" + other)).isPresent();
    }

    @Test
    void theVotersAreWhereToLookForTheCluster() {
        ClusterConfig config =
                cluster("controller.quorum.voters=1@a:9093,2@[::1]:9094").orElseThrow();

        assertThat(config.role()).isEqualTo(NodeRole.COMBINED);
        assertThat(config.brokers())
                .containsExactly(
                        InetSocketAddress.createUnresolved("a", 9093), InetSocketAddress.createUnresolved("::1", 9094));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "controller.quorum.voters=a:9093 | ID@HOST:PORT",
                "controller.quorum.voters=1@a:9093,1@b:9093 | each id once",
                "controller.quorum.voters=2@a:9093 | node 1 is not among the ids [2]",
                "controller.quorum.voters=1@a:9093 process.roles=broker | node 1 is among the ids [1]",
                "controller.quorum.voters=1@a:9093 cluster.brokers=a:9092 | one list",
                "cluster.fixed.voters=true | allowed only with controller.quorum.voters",
                "process.roles=broker | allowed without controller.quorum.voters"
            })
    void settingsThatContradictEachOtherAreRefused(String settings, String message) {
        assertThatThrownBy(() -> cluster(settings)).hasMessageContaining(message);
    }
}
