package io.minikafka.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.admin.ConfigChanges;
import io.minikafka.admin.ConfigEntry;
import io.minikafka.admin.LogDescription;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.it.TestBroker;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import io.netty.util.LeakPresenceDetector;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An admin client, and a broker whose housekeeping is quick. */
@Timeout(60)
abstract class AdminTestBase {
    static final TopicPartition ORDERS_0 = new TopicPartition("orders", 0);
    static final TopicPartition ORDERS_1 = new TopicPartition("orders", 1);

    @TempDir
    Path folder;

    private Broker broker;
    MiniKafkaAdmin admin;
    Clients clients;

    @BeforeEach
    void start() throws Exception {
        broker = TestBroker.start(
                folder.resolve("data"),
                "offsets.topic.num.partitions=1",
                "log.retention.check.interval.ms=20",
                "log.flush.offset.checkpoint.interval.ms=20",
                "log.cleaner.backoff.ms=20",
                "log.roll.ms=86400000");
        String address = "127.0.0.1:" + broker.address().getPort();
        clients = new Clients(address);
        admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", address));
    }

    @AfterEach
    void stop() {
        admin.close();
        broker.close();
        LeakPresenceDetector.check();
    }

    void restart() throws Exception {
        stop();
        start();
    }

    static void assertFails(CompletableFuture<?> future, ErrorCode code, String... parts) {
        assertThatThrownBy(() -> future.get(20, TimeUnit.SECONDS))
                .cause()
                .isInstanceOfSatisfying(BrokerException.class, e -> {
                    assertThat(e.code()).isEqualTo(code);
                    assertThat(List.of(parts)).allMatch(part -> e.getMessage().contains(part), e.getMessage());
                });
    }

    void produce(String topic, int partition, String key, String... values) {
        try (MiniKafkaProducer<String, String> producer = clients.producer("batch.size", "0")) {
            List<CompletableFuture<?>> sent = List.of(values).stream()
                    .<CompletableFuture<?>>map(
                            value -> producer.send(new ProducerRecord<>(topic, partition, key, value)))
                    .toList();
            sent.forEach(CompletableFuture::join);
        }
    }

    LogDescription log(TopicPartition partition) {
        return admin.describeLogDirs(List.of(partition.topic())).join().logs().get(partition);
    }

    ConfigEntry config(String topic, String name) {
        return admin.describeConfigs(topic).join().stream()
                .filter(entry -> entry.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    void alter(String name, String value) {
        admin.alterConfigs("orders", ConfigChanges.NONE.set(name, value)).join();
    }

    void commit(String group, TopicPartition partition, long offset) {
        try (MiniKafkaConsumer<String, String> consumer = clients.consumer("group.id", group)) {
            consumer.assign(List.of(partition));
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(offset)));
        }
    }
}
