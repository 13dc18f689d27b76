package io.minikafka.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.admin.AdminResults;
import io.minikafka.admin.ConfigChanges;
import io.minikafka.admin.ConfigEntry;
import io.minikafka.admin.Execution;
import io.minikafka.admin.LogDescription;
import io.minikafka.admin.LogDirDescription;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.admin.NewTopic;
import io.minikafka.admin.TopicListing;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the admin client does with topics and their records. */
@Tag("quick")
final class AdminClientTest extends AdminTestBase {
    @Test
    void topicsAreCreatedListedDescribedAndDeleted() {
        AdminResults<String, Void> created = admin.createTopics(
                List.of(
                        new NewTopic("orders", 3).withConfigs(Map.of("retention.ms", "5000")),
                        new NewTopic("bad name", 1),
                        new NewTopic("wrong", 1).withConfigs(Map.of("retention.ms", "soon"))),
                Execution.APPLY);

        created.value("orders").join();
        assertFails(created.value("bad name"), ErrorCode.INVALID_TOPIC_EXCEPTION);
        assertFails(created.value("wrong"), ErrorCode.INVALID_CONFIG, "retention.ms is \"soon\"; allowed: integer");
        assertFails(created.all(), ErrorCode.INVALID_TOPIC_EXCEPTION);
        assertFails(admin.createTopic(new NewTopic("orders")), ErrorCode.TOPIC_ALREADY_EXISTS);
        assertThat(admin.listTopics().join())
                .extracting(TopicListing::name)
                .containsExactly("__consumer_offsets", "orders");
        assertThat(admin.describeTopic("orders").join().partitions())
                .extracting(partition -> partition.leader().orElseThrow())
                .containsExactly(1, 1, 1);
        assertFails(admin.describeTopic("none"), ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "none");

        admin.deleteTopic("orders").join();
        assertFails(admin.deleteTopic("orders"), ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        assertFails(admin.deleteTopic("__consumer_offsets"), ErrorCode.INVALID_TOPIC_EXCEPTION);
    }

    @Test
    void aDryRunChecksAndChangesNothing() {
        admin.createTopic(new NewTopic("orders", 2)).join();

        admin.createTopics(List.of(new NewTopic("new")), Execution.DRY_RUN)
                .all()
                .join();
        admin.createPartitions(Map.of("orders", 5), Execution.DRY_RUN).all().join();
        ConfigChanges changes = ConfigChanges.NONE.set("segment.ms", "7");
        admin.alterConfigs(Map.of("orders", changes), Execution.DRY_RUN).all().join();

        assertThat(admin.listTopics().join()).extracting(TopicListing::name).doesNotContain("new");
        assertThat(admin.describeTopic("orders").join().partitions()).hasSize(2);
        assertThat(config("orders", "segment.ms").source()).isEqualTo(ConfigEntry.Source.BROKER);
        assertFails(
                admin.createPartitions(Map.of("orders", 2), Execution.DRY_RUN).all(), ErrorCode.INVALID_PARTITIONS);
        assertFails(
                admin.alterConfigs(Map.of("orders", ConfigChanges.NONE.set("segment.mss", "7")), Execution.DRY_RUN)
                        .all(),
                ErrorCode.INVALID_CONFIG,
                "did you mean segment.ms?");
    }

    @Test
    void onlyMorePartitionsCanBeAsked() {
        admin.createTopic(new NewTopic("orders", 3)).join();

        assertFails(admin.createPartitions("orders", 3), ErrorCode.INVALID_PARTITIONS, "orders has 3 partitions");
        assertFails(admin.createPartitions("orders", 0), ErrorCode.INVALID_PARTITIONS);
        assertFails(admin.createPartitions("orders", 10_001), ErrorCode.INVALID_PARTITIONS, "up to 10000");
        assertFails(admin.createPartitions("none", 3), ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        assertFails(admin.createPartitions("__consumer_offsets", 30), ErrorCode.INVALID_TOPIC_EXCEPTION);
    }

    @Test
    void aTopicGrowsUnderAProducerAndAGroupThatLoseNothing() {
        admin.createTopic(new NewTopic("orders", 2)).join();
        try (MiniKafkaProducer<String, String> producer =
                        clients.producer("metadata.max.age.ms", "50", "linger.ms", "0");
                PollingConsumer one = new PollingConsumer(clients.consumer("group.id", "billing"), "orders");
                PollingConsumer two = new PollingConsumer(clients.consumer("group.id", "billing"), "orders")) {
            await().until(() -> one.owned().size() == 1 && two.owned().size() == 1);
            Map<String, Integer> partitions = new HashMap<>();
            sendUntil(producer, partitions, Set.of(0, 1));

            admin.createPartitions("orders", 5).join();

            assertThat(admin.describeTopic("orders").join().partitions()).hasSize(5);
            sendUntil(producer, partitions, Set.of(0, 1, 2, 3, 4));
            await().untilAsserted(() -> assertThat(
                            admin.describeGroup("billing").join().partitions())
                    .hasSize(5)
                    .allMatch(partition -> partition.owner().isPresent()));
            await().until(() -> one.owned().size() + two.owned().size() == 5);
            await().until(() -> one.count() + two.count() >= partitions.size());
            assertThat(one.records()).extracting(record -> record.value()).doesNotHaveDuplicates();
            Set<String> read =
                    one.records().stream().map(record -> record.value()).collect(Collectors.toSet());
            two.records().forEach(record -> read.add(record.value()));
            assertThat(read).isEqualTo(partitions.keySet());
        }
    }

    /** Sends records without key until each of these partitions has got one that was sent by this call. */
    private static void sendUntil(
            MiniKafkaProducer<String, String> producer, Map<String, Integer> partitions, Set<Integer> wanted) {
        Map<String, Integer> sent = new HashMap<>();
        await().until(() -> {
            String value = "v" + (partitions.size() + sent.size());
            sent.put(
                    value,
                    producer.send(new ProducerRecord<>("orders", value)).join().partition());
            return Set.copyOf(sent.values()).containsAll(wanted);
        });
        partitions.putAll(sent);
    }

    @Test
    void aFetchThatWaitsIsNotDisturbedByNewPartitions() {
        admin.createTopic(new NewTopic("orders", 1)).join();
        CompletableFuture<String> waiting = admin.rpc(
                "fetch",
                "{\"maxWaitMs\":30000,\"format\":\"json\",\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"offset\":0}]}");

        admin.createPartitions("orders", 2).join();
        admin.alterConfigs("orders", ConfigChanges.NONE.set("segment.bytes", "2000"))
                .join();
        produce("orders", 0, "k", "awaited");

        assertThat(waiting.join()).contains("\"value\":\"awaited\"");
    }

    @Test
    void recordsAreDeletedAndLogsTellTheirSize() {
        admin.createTopic(new NewTopic("orders", 2)).join();
        produce("orders", 0, "k", "a", "b", "c");

        Map<TopicPartition, Long> deleted =
                admin.deleteRecords(Map.of(ORDERS_0, 2L)).all().join();

        assertThat(deleted).isEqualTo(Map.of(ORDERS_0, 2L));
        assertFails(admin.deleteRecords(Map.of(ORDERS_0, 9L)).all(), ErrorCode.OFFSET_OUT_OF_RANGE);
        assertThat(admin.deleteRecords(Map.of(ORDERS_0, MiniKafkaAdmin.ALL_RECORDS))
                        .all()
                        .join())
                .isEqualTo(Map.of(ORDERS_0, 3L));
        produce("orders", 0, "k", "d");
        LogDirDescription dir = admin.describeLogDirs().join();
        assertThat(dir.path()).isEqualTo(folder.resolve("data").toAbsolutePath().toString());
        assertThat(dir.usableBytes()).isBetween(1L, dir.totalBytes());
        assertThat(dir.logs().keySet())
                .containsExactly(new TopicPartition("__consumer_offsets", 0), ORDERS_0, ORDERS_1);
        LogDescription log = dir.logs().get(ORDERS_0);
        assertThat(log.logStartOffset()).isEqualTo(3);
        assertThat(log.highWatermark()).isEqualTo(4);
        assertThat(log.sizeBytes()).isPositive();
        assertThat(dir.logs().get(ORDERS_1).sizeBytes()).isZero();
        assertFails(admin.describeLogDirs(List.of("none")), ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "none");
    }

    @Test
    void anyMethodCanBeCalledByItsName() {
        assertThat(admin.rpc("createTopics", "{\"topics\":[{\"name\":\"orders\"}]}")
                        .join())
                .startsWith("{\"topics\":[{\"name\":\"orders\",\"topicId\":\"");
        assertFails(admin.rpc("makeCoffee", "{}"), ErrorCode.METHOD_NOT_FOUND, "makeCoffee");
        assertFails(admin.rpc("deleteTopics", "{}"), ErrorCode.INVALID_PARAMS, "params.topics");
        assertThatThrownBy(() -> admin.rpc("metadata", "{nonsense"))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.PARSE_ERROR));
    }
}
