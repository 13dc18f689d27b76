package io.minikafka.it.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Release 8d47a080 does not protect a list of settled dead letters, so it must refuse a data directory that has one. */
@Timeout(60)
final class SettledListFormatTest {
    @Test
    void onlyAListThatIsStoredRaisesTheFormat(@TempDir Path folder) throws IOException {
        try (Broker broker = TestBroker.start(folder);
                RawClient client = new RawClient(broker.address())) {
            assertThat(commit(client, "settled:7")).contains("there is no partition");
            client.call("createTopics", "{\"topics\":[{\"name\":\"dlq\"}]}").result();

            assertThat(commit(client, "settled:")).doesNotContain("code");
            assertThat(commit(client, "settled:" + "7,".repeat(3000))).contains("allowed: at most 4096");
            assertThat(folder.resolve("meta.json")).content().contains("\"formatVersion\" : 1,");

            assertThat(commit(client, "settled:7")).doesNotContain("code");
            assertThat(folder.resolve("meta.json")).content().contains("\"formatVersion\" : 4,");
        }
    }

    private static String commit(RawClient client, String metadata) throws IOException {
        String params =
                "{'groupId':'mailers.redrive','partitions':[{'topic':'dlq','partition':0,'offset':0,'metadata':'"
                        + metadata + "'}]}";
        return client.call("offsetCommit", params.replace('\'', '"')).result().toString();
    }
}
