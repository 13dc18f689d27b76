package io.minikafka.it.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.TestCluster;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
final class SearchInClusterTest {
    @Test
    void eachLeaderSearchesItsPartitions(@TempDir Path folder) throws IOException {
        try (TestCluster cluster = TestCluster.start(folder, 3);
                RawClient client = new RawClient(cluster.broker(1).address())) {
            client.call("createTopics", "{topics:[{name:'orders',partitions:3,replicationFactor:1}]}")
                    .result();

            SearchTest.assertFindsInAllFormats(cluster.broker(1).address());

            for (int partition = 0; partition < 3; partition++) { // two of them are forwarded
                JsonNode searched = client.call(
                                "fetch",
                                "{format:'json',search:'nowhere',maxWaitMs:600000,partitions:[{topic:'orders',partition:"
                                        + partition + ",offset:0}]}")
                        .result();
                assertThat(searched.at("/partitions/0/nextOffset").asInt()).isPositive();
            }
        }
    }
}
