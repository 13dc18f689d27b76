package io.minikafka.broker.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.Broker;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.storage.PreviousRelease;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FailedUpgradeTest {
    private static final String OLD_META = "{\"formatVersion\":1,\"brokerId\":1,\"clusterId\":\"id\"}";

    @TempDir
    private Path data;

    @Test
    void aStartThatFailsLeavesTheDirectoryToItsRelease() throws IOException {
        Path meta = Files.writeString(data.resolve("meta.json"), OLD_META);
        Path mark = Files.createFile(data.resolve("clean-shutdown"));

        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> startAndStop(taken.getLocalPort()))
                    .hasMessageContaining(":" + taken.getLocalPort());
        }

        assertThat(meta).hasContent(OLD_META);
        assertThat(mark).exists();
        startAndStop(0);
        assertThat(Files.readString(meta)).contains("\"formatVersion\" : " + PreviousRelease.FOLDER_FORMAT);
    }

    private void startAndStop(int port) throws IOException {
        Map<String, String> settings = Map.of(
                "broker.id", "1", "port", "" + port, "data.dir", data.toString(), "offsets.topic.num.partitions", "1");
        Broker.start(BrokerConfig.of(settings)).close();
    }
}
