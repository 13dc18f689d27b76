package io.minikafka.it.age;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ManyGroupConfigsTest {
    @Test
    void oneRequestWritesTheFileOnceAndEachGroupHasItsOwnOutcome(@TempDir Path data) throws IOException {
        FaultyDisk disk = new FaultyDisk();
        String valid = IntStream.range(0, 600)
                .mapToObj(i -> "{name:'ci-" + i + "',set:{'share.ordering':'key'}}")
                .collect(Collectors.joining(","));
        String invalid =
                "{name:'unknown',set:{colour:'red'}},{name:'missing',set:{'errors.deadletterqueue.topic.name':'none'}}";
        try (Broker broker = TestBroker.start(disk, BrokerClock.system(), data);
                RawClient client = new RawClient(broker.address())) {
            disk.takeForced();

            JsonNode outcomes = client.call("alterConfigs", "{groups:[" + invalid + "," + valid + "]}")
                    .result()
                    .get("groups");

            assertThat(disk.takeForced())
                    .filteredOn(name -> name.contains("topics.json"))
                    .hasSize(1);
            assertThat(outcomes)
                    .hasSize(602)
                    .filteredOn(one -> one.has("error"))
                    .map(one -> one.get("name").asText())
                    .containsExactly("unknown", "missing");
            assertThat(Files.readString(data.resolve("topics.json")))
                    .contains("ci-0", "ci-599")
                    .doesNotContain("missing");
        }
    }
}
