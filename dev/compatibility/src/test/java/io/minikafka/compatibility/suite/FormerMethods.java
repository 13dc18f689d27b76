package io.minikafka.compatibility.suite;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.util.List;
import java.util.Properties;
import kafka.integration.KafkaServerTestHarness;
import kafka.utils.TestUtils;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.test.AdminUtils;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.server.util.ServerTestUtils;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import scala.Option;
import scala.collection.Seq;
import scala.collection.immutable.Map;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.OptionConverters;

/**
 * The helpers that {@link PreviousTests} call, with the signatures that they had in that release. Each calls its successor. The receiver
 * of an instance method is the first parameter. The types of Kafka's tests appear only in the bodies, because looking these methods up
 * must not load the classes that {@link Replacements} defines.
 */
public final class FormerMethods {
    private FormerMethods() {}

    public static void clearYammerMetrics() {
        ServerTestUtils.clearYammerMetrics();
    }

    public static int waitUntilLeaderIsElectedOrChangedWithAdmin(
            Object cluster, Admin admin, String topic, int partition, long timeoutMs) throws InterruptedException {
        return AdminUtils.fetchOrWaitForLeader(admin, topic, partition, timeoutMs);
    }

    public static ProducerRecord<byte[], byte[]> producerRecordWithExpectedTransactionStatus(
            String topic, Integer partition, String key, String value, boolean willBeCommitted) {
        return TestUtils.producerRecordWithExpectedTransactionStatus(
                topic, partition, key.getBytes(UTF_8), value.getBytes(UTF_8), willBeCommitted);
    }

    /** Scala calls it on the object {@code TestUtils}. */
    public static ProducerRecord<byte[], byte[]> producerRecordWithExpectedTransactionStatus(
            Object testUtils, String topic, Integer partition, String key, String value, boolean willBeCommitted) {
        return producerRecordWithExpectedTransactionStatus(topic, partition, key, value, willBeCommitted);
    }

    public static Map<Object, Object> createTopic(
            Object test,
            String topic,
            int partitions,
            int replicationFactor,
            Properties configs,
            ListenerName listener,
            Properties adminConfigs) {
        return ((KafkaServerTestHarness) test)
                .createTopic(
                        topic, partitions, replicationFactor, Utils.propsToStringMap(configs), listener, adminConfigs);
    }

    public static Properties groupMetadataTopicConfigs(GroupCoordinator coordinator) {
        return Utils.mkProperties(coordinator.groupMetadataTopicConfigs());
    }

    public static Option<UnifiedLog> getLog(LogManager logs, TopicPartition partition, boolean isFuture) {
        return OptionConverters.toScala(logs.getLog(partition, isFuture));
    }

    /** Scala's default for the parameter {@code isFuture} of {@link #getLog}. */
    public static boolean getLog$default$2(LogManager logs) {
        return false;
    }

    public static Seq<File> liveLogDirs(LogManager logs) {
        return CollectionConverters.asScala(List.copyOf(logs.liveLogDirs()));
    }
}
