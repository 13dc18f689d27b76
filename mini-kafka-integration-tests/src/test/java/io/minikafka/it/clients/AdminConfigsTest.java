package io.minikafka.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.admin.ConfigChanges;
import io.minikafka.admin.ConfigEntry;
import io.minikafka.admin.NewTopic;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The admin client describes and alters configs, and logs in use apply them. */
final class AdminConfigsTest extends AdminTestBase {
    @Test
    void smallerSegmentsAndRetentionHoldForALogInUse() {
        admin.createTopic(new NewTopic("orders", 1)).join();
        produce("orders", 0, "k", "a".repeat(900), "b".repeat(900), "c".repeat(900));
        assertThat(log(ORDERS_0).segments()).isEqualTo(1);

        alter("segment.bytes", "1024");
        produce("orders", 0, "k", "d".repeat(900), "e".repeat(900));
        assertThat(log(ORDERS_0).segments()).isEqualTo(3);
        assertThat(log(ORDERS_0).logStartOffset()).isZero();

        alter("retention.bytes", "900");
        await().until(() -> log(ORDERS_0).logStartOffset() == 4);

        alter("retention.ms", "0");
        await().until(() -> log(ORDERS_0).logStartOffset() == 5);
        assertThat(log(ORDERS_0).logEndOffset()).isEqualTo(5);
    }

    @Test
    void alteredConfigsApplyToTheNextRecords() {
        admin.createTopic(new NewTopic("orders", 1)).join();
        try (MiniKafkaProducer<String, String> producer = clients.producer()) {
            producer.send(new ProducerRecord<>("orders", "x".repeat(2000))).join();

            alter("max.message.bytes", "1000");
            assertFails(
                    producer.send(new ProducerRecord<>("orders", "x".repeat(2000))),
                    ErrorCode.MESSAGE_TOO_LARGE,
                    "1000 bytes");
            admin.alterConfigs("orders", ConfigChanges.NONE.unset("max.message.bytes"))
                    .join();
            producer.send(new ProducerRecord<>("orders", "x".repeat(2000))).join();

            alter("message.timestamp.before.max.ms", "1000");
            ProducerRecord<String, String> old = new ProducerRecord<>("orders", 0, 1_000L, "k", "old");
            assertFails(producer.send(old), ErrorCode.INVALID_TIMESTAMP);

            alter("message.timestamp.type", "LogAppendTime");
            assertThat(producer.send(old).join().timestamp()).isGreaterThan(1_000_000_000_000L);

            alter("compression.type", "gzip");
            alter("flush.policy", "commit");
            producer.send(new ProducerRecord<>("orders", "y".repeat(100_000))).join();
            assertThat(log(ORDERS_0).sizeBytes()).isLessThan(10_000);
            assertThat(log(ORDERS_0).highWatermark()).isEqualTo(4);
        }
    }

    @Test
    void compactionBeginsAndEndsWithTheCleanupPolicy() {
        admin.createTopic(new NewTopic("orders", 1).withConfigs(Map.of("segment.bytes", "1024", "retention.ms", "-1")))
                .join();
        String big = "x".repeat(600);
        produce("orders", 0, "a", "1" + big, "2" + big, "3" + big, "4" + big);
        long before = log(ORDERS_0).sizeBytes();

        admin.alterConfigs(
                        "orders",
                        ConfigChanges.NONE.set("cleanup.policy", "compact").set("min.cleanable.dirty.ratio", "0"))
                .join();

        await().until(() -> log(ORDERS_0).sizeBytes() < before);
        try (MiniKafkaProducer<String, String> producer = clients.producer()) {
            assertFails(producer.send(new ProducerRecord<>("orders", "no key")), ErrorCode.INVALID_RECORD);
        }

        alter("cleanup.policy", "delete");
        produce("orders", 0, null, "no key needed");
    }

    @Test
    void alteredConfigsSurviveARestart() throws Exception {
        admin.createTopic(new NewTopic("orders", 1).withConfigs(Map.of("segment.ms", "5000")))
                .join();
        admin.createPartitions("orders", 3).join();
        admin.alterConfigs(
                        "orders", ConfigChanges.NONE.set("retention.ms", "77").unset("segment.ms"))
                .join();
        produce("orders", 2, "k", "v");

        restart();

        assertThat(admin.describeTopic("orders").join().partitions()).hasSize(3);
        assertThat(log(new TopicPartition("orders", 2)).logEndOffset()).isEqualTo(1);
        assertThat(config("orders", "retention.ms").value()).isEqualTo("77");
        assertThat(config("orders", "retention.ms").source()).isEqualTo(ConfigEntry.Source.TOPIC);
        assertThat(config("orders", "segment.ms").source()).isEqualTo(ConfigEntry.Source.BROKER);
    }

    @Test
    void configsTellTheirValueTheirDefaultAndWhoHasSetThem() {
        admin.createTopic(new NewTopic("orders", 1)).join();
        alter("retention.bytes", "1000");

        ConfigEntry ofTopic = config("orders", "retention.bytes");
        assertThat(ofTopic.value()).isEqualTo("1000");
        assertThat(ofTopic.defaultValue()).isEqualTo("-1");
        assertThat(ofTopic.source()).isEqualTo(ConfigEntry.Source.TOPIC);
        assertThat(ofTopic.isReadOnly()).isFalse();
        assertThat(ofTopic.documentation()).contains("oldest segments");
        ConfigEntry ofBroker = config("orders", "segment.ms");
        assertThat(ofBroker.value()).isEqualTo("86400000");
        assertThat(ofBroker.source()).isEqualTo(ConfigEntry.Source.BROKER);
        assertThat(config("orders", "flush.ms").source()).isEqualTo(ConfigEntry.Source.DEFAULT);
        assertThat(admin.describeBrokerConfigs().join())
                .filteredOn(entry -> Set.of("log.roll.ms", "num.partitions").contains(entry.name()))
                .extracting(entry -> entry + " " + entry.isReadOnly())
                .containsExactly("num.partitions=1 (DEFAULT) true", "log.roll.ms=86400000 (BROKER) false");
        assertFails(admin.describeConfigs("none"), ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        assertFails(
                admin.alterConfigs("none", ConfigChanges.NONE.set("retention.ms", "1")),
                ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        assertFails(
                admin.alterConfigs(
                        "orders",
                        ConfigChanges.NONE.set("min.compaction.lag.ms", "9").set("cleanup.policy", "shred")),
                ErrorCode.INVALID_CONFIG,
                "cleanup.policy is \"shred\"");
        assertThat(config("orders", "min.compaction.lag.ms").source()).isEqualTo(ConfigEntry.Source.DEFAULT);
    }

    @Test
    void ofTheBrokersOwnTopicsOnlyTheLayoutCanBeAltered() {
        admin.alterConfigs("__consumer_offsets", ConfigChanges.NONE.set("segment.bytes", "2048"))
                .join();

        assertThat(config("__consumer_offsets", "segment.bytes").value()).isEqualTo("2048");
        assertThat(config("__consumer_offsets", "cleanup.policy").value()).isEqualTo("compact");
        assertThat(config("__consumer_offsets", "cleanup.policy").isReadOnly()).isTrue();
        assertFails(
                admin.alterConfigs("__consumer_offsets", ConfigChanges.NONE.set("cleanup.policy", "delete")),
                ErrorCode.INVALID_CONFIG,
                "cleanup.policy is set by the broker");
    }
}
