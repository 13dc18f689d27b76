package io.minikafka.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A consumer sees a rebalance that its test wants, in both of Kafka's group protocols. */
@MiniKafkaTest(topics = "orders", brokerProperties = "group.min.session.timeout.ms=100")
@Timeout(60)
final class GroupFaultsTest {
    private final List<String> events = new ArrayList<>();

    private final ConsumerRebalanceListener listener = new ConsumerRebalanceListener() {
        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            events.add("revoked " + partitions);
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            events.add("assigned " + partitions);
        }

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            events.add("lost " + partitions);
        }
    };

    private KafkaConsumer<String, String> consumer(MiniKafka kafka, String protocol, String... more) {
        Properties settings = kafka.properties(more);
        settings.putAll(Map.of("group.id", protocol, "client.id", "billing-1", "group.protocol", protocol));
        settings.put("enable.auto.commit", "false"); // a commit fails if its member is evicted
        if (protocol.equals("classic")) {
            settings.put("heartbeat.interval.ms", "100"); // a member learns of a rebalance by a heartbeat
        }
        KafkaConsumer<String, String> consumer = new KafkaConsumer<>(settings);
        consumer.subscribe(List.of("orders"), listener);
        pollUntil(consumer, "assigned [orders-0]");
        consumer.position(
                new TopicPartition("orders", 0)); // Kafka's client fails if it is evicted while it asks for this
        return consumer;
    }

    private void pollUntil(KafkaConsumer<String, String> consumer, String event) {
        while (!events.contains(event)) {
            consumer.poll(Duration.ofMillis(50));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aRebalanceTakesThePartitionsAndGivesThemBack(String protocol, MiniKafka kafka) {
        try (KafkaConsumer<String, String> consumer = consumer(kafka, protocol)) {
            events.clear();

            kafka.group(protocol).rebalance();

            pollUntil(consumer, "assigned [orders-0]");
            assertThat(events).startsWith("revoked [orders-0]").doesNotContain("lost [orders-0]");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void anEvictedMemberLosesItsPartitionsAndJoinsAgain(String protocol, MiniKafka kafka) {
        try (KafkaConsumer<String, String> consumer = consumer(kafka, protocol)) {
            events.clear();
            assertThatThrownBy(() -> kafka.group(protocol).evict("billing-2"))
                    .hasMessageContaining("no member \"billing-2\" in group " + protocol + "; there are: [billing-1]");

            kafka.group(protocol).evict("billing-1");

            pollUntil(consumer, "assigned [orders-0]");
            assertThat(events).startsWith("lost [orders-0]");
        }
    }

    @Test
    void aSilentMemberIsExpiredAndLearnsItWhenItCommits(MiniKafka kafka) throws Exception {
        try (Admin admin = Admin.create(kafka.properties());
                KafkaConsumer<String, String> consumer = consumer(kafka, "classic", "session.timeout.ms", "3000")) {
            kafka.client("billing-1").silence();

            while (hasMembers(admin)) {
                consumer.poll(Duration.ofMillis(50));
            }
            assertThat(consumer.assignment()).hasSize(1);
            assertThatThrownBy(consumer::commitSync).isInstanceOf(CommitFailedException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aSilentMemberThatJoinsAgainHasANewSession(String protocol, MiniKafka kafka) {
        try (KafkaConsumer<String, String> consumer = consumer(kafka, protocol)) {
            kafka.client("billing-1").silence();
            kafka.clock().advance(Duration.ofMinutes(1));
            assertThatThrownBy(consumer::commitSync).isInstanceOf(CommitFailedException.class);
            events.clear();

            pollUntil(consumer, "assigned [orders-0]");
            consumer.position(new TopicPartition("orders", 0));
            consumer.commitSync();
        }
    }

    private static boolean hasMembers(Admin admin) throws InterruptedException, ExecutionException {
        return !admin.describeConsumerGroups(List.of("classic"))
                .describedGroups()
                .get("classic")
                .get()
                .members()
                .isEmpty();
    }
}
