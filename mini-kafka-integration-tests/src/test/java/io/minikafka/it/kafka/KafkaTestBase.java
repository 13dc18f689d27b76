package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.storage.FileSystem;
import io.netty.util.LeakPresenceDetector;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A broker inside this process, to which unchanged Kafka clients connect. */
@Timeout(60)
public abstract class KafkaTestBase {
    @TempDir
    private Path data;

    private Broker broker;

    @BeforeEach
    final void startBroker() throws IOException {
        start(0);
    }

    private void start(int port) throws IOException {
        Map<String, String> settings = new HashMap<>(brokerSettings());
        settings.putAll(Map.of("broker.id", "1", "port", Integer.toString(port), "data.dir", data.toString()));
        broker = Broker.start(BrokerConfig.of(settings), FileSystem.local(), brokerClock());
    }

    /** Starts it anew on its port and its data. */
    protected final void restartBroker(Runnable whileItIsDown) throws IOException {
        int port = broker.address().getPort();
        broker.close();
        whileItIsDown.run();
        start(port);
    }

    /** What a test wants its broker to do otherwise. */
    protected Map<String, String> brokerSettings() {
        return Map.of();
    }

    /** A test may give its broker a clock that it moves. */
    BrokerClock brokerClock() {
        return BrokerClock.system();
    }

    @AfterEach
    final void stopBroker() {
        broker.close();
        LeakPresenceDetector.check();
    }

    protected final Broker broker() {
        return broker;
    }

    protected final String bootstrapServers() {
        return "127.0.0.1:" + broker.address().getPort();
    }

    /** The committed records of partition 0. */
    final List<String> readCommitted(String topic) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", bootstrapServers(), "isolation.level", "read_committed");
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            TopicPartition assigned = new TopicPartition(topic, 0);
            consumer.assign(List.of(assigned));
            consumer.seekToBeginning(List.of(assigned));
            long end = consumer.endOffsets(List.of(assigned)).get(assigned);
            while (consumer.position(assigned) < end) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
            }
        }
        return values;
    }

    /** Reads so many records of a partition from its beginning, and checks that no more follow. */
    protected final List<String> read(String topic, int partition, int count) {
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrapServers(), "auto.offset.reset", "earliest");
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            TopicPartition assigned = new TopicPartition(topic, partition);
            consumer.assign(List.of(assigned));
            while (values.size() < count) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
            }
            assertThat(consumer.position(assigned))
                    .isEqualTo(consumer.endOffsets(List.of(assigned)).get(assigned));
        }
        return values;
    }
}
