package io.minikafka.it.upgrade;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A single broker raises the format of its folder when it first stores something that older versions would misread. */
final class FolderFormatTest extends BrokerTestBase {
    private static final String FIRST = "\"formatVersion\" : 1,";
    private static final String RAISED = "\"formatVersion\" : 3,";

    private final FaultyDisk disk = new FaultyDisk();
    private RawClient client;
    private Path meta;

    private interface Use {
        void run() throws Exception;
    }

    @BeforeEach
    void startWithATopic() throws IOException {
        start(disk, "transaction.state.log.num.partitions=1");
        meta = folder.resolve("data/meta.json");
        client = connect();
        createTopic(client, "orders", 1, "{'cleanup.policy':'delete','flush.ms':'10'}");
        produceJson(client, "orders", 0, "one");
    }

    @Test
    void whatTheFirstFormatHasLeavesItAsItIs() throws IOException {
        client.call("initProducerId", "{}").result();
        consume("consumer", consumer -> consumer.subscribe(List.of("orders")));
        stop();
        start();

        assertThat(meta).content().contains(FIRST);
    }

    @Test
    void transactionsRaiseIt() throws Exception {
        assertRaises(
                "__transaction_state",
                () -> await().until(() -> client.call("initProducerId", "{transactionalId:'copier'}")
                        .envelope()
                        .has("result")));
    }

    @Test
    void quotasRaiseIt() throws Exception {
        assertRaises("producer_byte_rate", () -> {
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", TestBroker.addressOf(broker())))) {
                admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                                new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "till")),
                                List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e6)))))
                        .all()
                        .get();
            }
        });
    }

    @Test
    void aNewerTopicConfigRaisesIt() throws Exception {
        assertRaises("min.insync.replicas", () -> createTopic(client, "bills", 1, "{'min.insync.replicas':'1'}"));
    }

    @Test
    void aConfigOfAGroupRaisesIt() throws Exception {
        assertRaises(
                "share.ordering",
                () -> client.call("alterConfigs", "{groups:[{name:'mailers',set:{'share.ordering':'key'}}]}")
                        .result());
    }

    @Test
    void aTopicThatValidatesSchemasRaisesIt() throws Exception {
        assertRaises(
                "validation", () -> createTopic(client, "checked", 1, "{'confluent.key.schema.validation':'true'}"));
    }

    @Test
    void aTopicConfigForQueuesRaisesIt() throws Exception {
        assertRaises(
                "retention.consumed.by", () -> createTopic(client, "jobs", 1, "{'retention.consumed.by':'mailers'}"));
    }

    @Test
    void aClassicGroupRaisesIt() throws Exception {
        assertRaises("classic", () -> consume("classic", consumer -> consumer.subscribe(List.of("orders"))));
    }

    @Test
    void aSubscriptionByRegularExpressionRaisesIt() throws Exception {
        assertRaises(
                "subscribedRegex",
                () -> consume("consumer", consumer -> consumer.subscribe(new SubscriptionPattern("ord.*"))));
    }

    /** The format is raised before any file has {@code text}; and by a start, if an earlier version has not done it. */
    private void assertRaises(String text, Use use) throws Exception {
        List<Boolean> storedBefore = new CopyOnWriteArrayList<>();
        disk.failRename(file -> {
            if (file.getFileName().toString().startsWith("meta.json")) {
                storedBefore.add(isStored(text));
            }
            return false;
        });

        use.run();
        stop();

        assertThat(storedBefore).isNotEmpty().containsOnly(false);
        assertThat(isStored(text)).isTrue();
        assertThat(meta).content().contains(RAISED);

        Files.writeString(meta, Files.readString(meta).replace(RAISED, FIRST));
        start();
        assertThat(meta).content().contains(RAISED);
    }

    private boolean isStored(String text) {
        try (Stream<Path> files = Files.walk(meta.getParent())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (file.toString().matches(".*\\.(json|log)")
                        && Files.readString(file, ISO_8859_1).contains(text)) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void consume(String protocol, Consumer<KafkaConsumer<String, String>> subscribe) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", TestBroker.addressOf(broker()),
                "group.id", "billing",
                "group.protocol", protocol,
                "fetch.max.wait.ms", "10",
                "auto.offset.reset", "earliest");
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            subscribe.accept(consumer);
            await().pollInSameThread()
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
            consumer.commitSync();
        }
    }
}
