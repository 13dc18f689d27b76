package io.minikafka.it.flow;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Calls of a client with this name, which any broker serves for its cluster. */
record FlowCalls(Broker broker, String name) {
    /** @param fields of the params */
    JsonNode call(String method, String fields) throws IOException {
        try (RawClient client = new RawClient(broker.address())) {
            client.call("apiVersions", "{client:{name:'" + name + "'}}").result();
            JsonNode result = client.call(method, "{forward:true" + (fields.isEmpty() ? "" : ",") + fields + "}")
                    .result();
            assertThat(result.toString()).doesNotContain("\"error\"");
            return result;
        }
    }

    void write(String topic, int partition, int count) throws IOException {
        String records = String.join(",", Collections.nCopies(count, "{value:'v'}"));
        call("produce", "partitions:[{topic:'" + topic + "',partition:" + partition + ",records:[" + records + "]}]");
    }

    void commit(String group, String topic, long offset) throws IOException {
        call(
                "offsetCommit",
                "groupId:'" + group + "',partitions:[{topic:'" + topic + "',partition:0,offset:" + offset + "}]");
    }

    /** The writers or readers, each as a line with these fields. */
    List<String> links(String list, String... fields) throws IOException {
        List<String> lines = new ArrayList<>();
        for (JsonNode link : call("describeFlow", "").get(list)) {
            lines.add(String.join(
                    " ",
                    List.of(fields).stream()
                            .map(field -> link.path(field).asText("-"))
                            .toList()));
        }
        return lines;
    }
}
