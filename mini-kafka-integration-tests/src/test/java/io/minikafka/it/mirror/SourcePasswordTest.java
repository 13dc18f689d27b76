package io.minikafka.it.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.tls.ClusterKeyFiles;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** In a cluster without logins, no request returns the password with which a mirror logs in at its source. */
@Timeout(120)
final class SourcePasswordTest {
    private static final String PASSWORD = "source-secret-1";

    @TempDir
    private Path folder;

    private Broker source;

    @BeforeEach
    void startSource() throws IOException {
        source = TestBroker.start(folder.resolve("source"), "authentication=required", "admin.password=" + PASSWORD);
    }

    @AfterEach
    void stopSource() {
        source.close();
    }

    private RawClient.Answer createMirror(Broker broker) throws IOException {
        try (RawClient client = new RawClient(broker.address())) {
            return client.call(
                    "createMirror",
                    "{name:'move',source:'" + TestBroker.addressOf(source)
                            + "',sourceConfig:{'security.protocol':'SASL_PLAINTEXT',user:'admin',password:'" + PASSWORD
                            + "'}}");
        }
    }

    @Test
    void aClusterWithoutAKeyDoesNotStoreIt() throws IOException {
        try (TestCluster cluster = TestCluster.start(folder, 1)) {
            assertThat(createMirror(cluster.broker(1)).message())
                    .contains("has password", "cluster.keystore.location")
                    .doesNotContain(PASSWORD);

            assertThat(cluster.quorum().image().mirrors()).isEmpty();
        }
    }

    @Test
    void aSingleBrokerThatHasItFoundsNoClusterWithoutAKey() throws IOException {
        try (TestCluster cluster = new TestCluster(folder, 1, Map.of())) {
            try (Broker single = TestBroker.start(cluster.dataFolder(1))) {
                createMirror(single).result();
            }

            assertThatThrownBy(() -> cluster.start(1)).hasMessageContaining("cluster.keystore.location");

            try (Broker single = TestBroker.start(cluster.dataFolder(1));
                    RawClient client = new RawClient(single.address())) {
                assertThat(client.call("describeMirrors", "{}").result().toString())
                        .contains("move");
            }
        }
    }

    @Test
    void withAKeyOnlyBrokersGetItAlthoughClientsNeedNoLogin() throws IOException {
        Path key = folder.resolve("cluster.p12");
        ClusterKeyFiles.make(key, folder.resolve("cluster.pem"));
        Map<String, String> settings =
                Map.of("cluster.keystore.location", key.toString(), "tls", "auto", "tls.required", "false");
        try (TestCluster cluster = new TestCluster(folder, 2, settings)) {
            cluster.start(1, 2);
            createMirror(cluster.broker(2)).result();

            try (RawClient client = new RawClient(cluster.broker(1).address())) {
                RawClient.Answer answer = client.call(
                        "followMetadata",
                        "{clusterId:'" + cluster.broker(1).clusterId()
                                + "',version:0,maxWaitMs:30000,withSecrets:true}");

                assertThat(answer.envelope().toString())
                        .doesNotContain(PASSWORD)
                        .contains("no permission");
            }
        }
    }
}
