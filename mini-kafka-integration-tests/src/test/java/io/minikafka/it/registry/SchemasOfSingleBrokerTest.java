package io.minikafka.it.registry;

import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("quick")
final class SchemasOfSingleBrokerTest {
    /** The restore of a cluster takes this way, too. */
    @Test
    void aBrokerWithSchemasButNoTopicsFoundsTheClusterAndKeepsThem(@TempDir Path folder) throws IOException {
        try (TestCluster cluster = new TestCluster(folder, 3, Map.of())) {
            try (Broker single = TestBroker.start(cluster.dataFolder(3), "broker.id=3")) {
                new RegistryScript(single.address()).run("POST /subjects/a/versions {$INT} => {id:1}");
            }

            cluster.start(1, 2, 3);

            new RegistryScript(cluster.broker(3).address()).run("GET /schemas/ids/1 => {$INT}");
        }
    }
}
