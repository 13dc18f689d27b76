package io.minikafka.it.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** With the epoch, a consumer that begins at the end of a log notices when the records before it are replaced. */
final class ListOffsetsEpochTest extends BrokerTestBase {
    private static JsonNode find(RawClient client, String timestamp) throws IOException {
        return client.call("listOffsets", "{partitions:[{topic:'orders',partition:0,timestamp:'" + timestamp + "'}]}")
                .result()
                .at("/partitions/0");
    }

    @Test
    void anOffsetHasTheLeaderEpochOfTheRecordBeforeIt() throws IOException {
        start();
        RawClient client = connect();
        createTopic(client, "orders", 1);
        produceJson(client, "orders", 0, "a");

        assertThat(find(client, "latest").path("lastEpoch").asInt(-1)).isZero();
        assertThat(find(client, "earliest").has("lastEpoch")).isFalse();
    }
}
