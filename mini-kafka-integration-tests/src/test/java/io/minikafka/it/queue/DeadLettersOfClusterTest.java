package io.minikafka.it.queue;

import io.minikafka.broker.TestCluster;
import io.minikafka.broker.tls.ClusterKeyFiles;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the jobs are scripts for sh")
final class DeadLettersOfClusterTest extends DeadLetterScenarios {
    private static TestCluster cluster;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        ClusterKeyFiles.make(data.resolve("cluster.p12"), data.resolve("cluster.pem"));
        Map<String, String> settings = new HashMap<>(SETTINGS);
        settings.putAll(Map.of(
                "tls",
                "auto",
                "tls.required",
                "false",
                "cluster.keystore.location",
                data.resolve("cluster.p12").toString()));
        cluster = new TestCluster(data.resolve("cluster"), 3, settings);
        cluster.start(1, 2, 3);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Override
    String address() {
        return cluster.bootstrap();
    }

    @Override
    void awaitMetadata() {
        cluster.awaitMetadata();
    }
}
