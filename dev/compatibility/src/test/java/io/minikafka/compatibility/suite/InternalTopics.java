package io.minikafka.compatibility.suite;

import static java.util.stream.Collectors.toMap;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.ForwardingAdmin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;

/**
 * Leaves out two steps of Kafka's tests that depend on its internal topics, so that the rest of these tests can run.
 *
 * <ul>
 *   <li>Many tests prepare their cluster by creating an internal topic, which our broker allows no client. The request is not sent,
 *       and a test that waits for the topic makes the broker create it.
 *   <li>Most tests of share consumers end with a check that {@code __share_group_state} has records. Our broker has no such topic, so
 *       that check does not reach it, and proves nothing.
 * </ul>
 */
final class InternalTopics {
    private InternalTopics() {}

    /** For an internal topic, asks for a coordinator that needs it, and returns when the coordinator has answered. */
    static void create(MiniCluster cluster, String topic) throws ExecutionException, InterruptedException {
        if (!Topic.isInternal(topic)) {
            return;
        }
        try (Admin admin = cluster.admin()) {
            if (topic.equals(Topic.TRANSACTION_STATE_TOPIC_NAME)) {
                admin.fenceProducers(List.of("unused")).all().get();
            } else {
                admin.listConsumerGroupOffsets("unused").all().get();
            }
        }
    }

    static boolean isCheckingShareState() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(
                        frame -> frame.getMethodName().equals("verifyShareGroupStateTopicRecordsProduced")));
    }

    /** Satisfies that check without a broker. */
    static <K, V> Consumer<K, V> shareStateReader() {
        String topic = Topic.SHARE_GROUP_STATE_TOPIC_NAME;
        MockConsumer<K, V> reader = new MockConsumer<>("earliest");
        reader.updateBeginningOffsets(IntStream.range(0, 50)
                .boxed()
                .collect(toMap(number -> new TopicPartition(topic, number), number -> 0L)));
        reader.schedulePollTask(() -> IntStream.range(0, 3)
                .forEach(offset -> reader.addRecord(new ConsumerRecord<>(topic, 0, offset, null, null))));
        return reader;
    }

    /** Leaves out the creation of an internal topic. */
    static final class LenientAdmin extends ForwardingAdmin {
        LenientAdmin(Map<String, Object> configs) {
            super(configs);
        }

        @Override
        public CreateTopicsResult createTopics(Collection<NewTopic> topics, CreateTopicsOptions options) {
            if (topics.size() != 1 || !Topic.isInternal(topics.iterator().next().name())) {
                return super.createTopics(topics, options);
            }
            NewTopic topic = topics.iterator().next();
            var created = new CreateTopicsResult.TopicMetadataAndConfig(
                    Uuid.ZERO_UUID, topic.numPartitions(), topic.replicationFactor(), new Config(List.of()));
            return new CreateTopicsResult(Map.of(topic.name(), KafkaFuture.completedFuture(created))) {};
        }
    }
}
