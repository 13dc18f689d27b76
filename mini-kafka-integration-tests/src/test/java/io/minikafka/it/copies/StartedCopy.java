package io.minikafka.it.copies;

import static io.minikafka.it.BrokerTestBase.awaitGroups;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import io.minikafka.it.copies.MixedWork.Entry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A broker on a copy, as clients see partition 0 of its topics. Its retention does not run, so that it hides no leftover. */
final class StartedCopy implements AutoCloseable {
    final RawClient client;
    private final Broker broker;

    StartedCopy(Path data) throws IOException {
        broker = MixedWork.start(data, "3600000");
        client = new RawClient(broker.address());
        awaitGroups(client);
    }

    String address() {
        return TestBroker.addressOf(broker);
    }

    String topicId(String topic) throws IOException {
        return call("metadata", "{topics:['" + topic + "']}")
                .at("/topics/0/topicId")
                .asText();
    }

    /** @param which {@code earliest} or {@code latest} */
    long offset(String topic, String which) throws IOException {
        JsonNode result =
                call("listOffsets", "{partitions:[{topic:'" + topic + "',partition:0,timestamp:'" + which + "'}]}");
        assertThat(result.findValues("error")).isEmpty();
        return result.at("/partitions/0/offset").asLong();
    }

    /** The committed records before the first open transaction. */
    NavigableMap<Long, Entry> read(String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        Map<String, Object> settings =
                Map.of("bootstrap.servers", address(), "isolation.level", "read_committed", "fetch.max.wait.ms", "10");
        NavigableMap<Long, Entry> records = new TreeMap<>();
        try (MiniKafkaConsumer<String, String> consumer =
                new MiniKafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(20))
                        .forEach(record -> records.put(record.offset(), new Entry(record.key(), record.value())));
            }
        }
        return records;
    }

    /** What {@code doctor} would say of losses and damage. */
    List<String> losses() throws IOException {
        JsonNode dirs = call("describeLogDirs", "{}");
        return dirs.findParents("loss").stream().map(JsonNode::toString).toList();
    }

    JsonNode call(String method, String params) throws IOException {
        return client.call(method, params).result();
    }

    @Override
    public void close() throws IOException {
        client.close();
        broker.close();
    }
}
