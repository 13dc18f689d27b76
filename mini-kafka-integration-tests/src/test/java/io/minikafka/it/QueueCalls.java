package io.minikafka.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** What a worker does with the topic {@code jobs}, over JSON-RPC. */
public final class QueueCalls {
    public static final Duration LIMIT = Duration.ofSeconds(40);

    private QueueCalls() {}

    /** Receives until it has {@code count} records. Returns their receipts by their values, in the order of arrival. */
    public static Map<String, String> receive(RawClient client, String group, int count) {
        Map<String, String> receipts = new LinkedHashMap<>();
        await().atMost(LIMIT).pollInSameThread().until(() -> {
            String params = "{group:'" + group + "',topics:['jobs'],maxWaitMs:1000,maxRecords:"
                    + (count - receipts.size()) + "}";
            for (JsonNode record : client.call("receive", params).envelope().at("/result/records")) {
                receipts.put(record.get("value").asText(), record.get("receipt").asText());
            }
            return receipts.size() == count;
        });
        return receipts;
    }

    public static void accept(RawClient client, String group, String... receipts) throws IOException {
        JsonNode result = client.call(
                        "acknowledge", "{group:'" + group + "',accept:['" + String.join("','", receipts) + "']}")
                .result();
        assertThat(result.findValues("error")).isEmpty();
    }

    public static long startOffset(RawClient client) throws IOException {
        JsonNode found = client.call("listOffsets", "{partitions:[{topic:'jobs',partition:0,timestamp:'earliest'}]}")
                .result()
                .at("/partitions/0");
        assertThat(found.has("error")).as(found.toString()).isFalse();
        return found.get("offset").asLong();
    }
}
