package io.minikafka.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MiniKafkaClusterTest {
    @Test
    @Tag("process")
    void recordsOutliveEachOfThreeBrokers() throws Exception {
        try (MiniKafkaCluster cluster = MiniKafkaCluster.start(3).createTopic("orders", 1, 3);
                KafkaProducer<String, String> producer = new KafkaProducer<>(properties(cluster))) {
            for (int id : List.of(1, 2, 3)) {
                cluster.stopBroker(id);
                TopicPartitionInfo without = described(cluster);
                assertThat(without.leader().id()).isNotEqualTo(id);
                assertThat(without.isr()).extracting(Node::id).hasSize(2).doesNotContain(id);
                producer.send(new ProducerRecord<>("orders", "without " + id)).get();

                cluster.startBroker(id);
                assertThat(described(cluster).isr()).extracting(Node::id).containsExactlyInAnyOrder(1, 2, 3);
            }

            assertThat(read(properties(cluster), 3)).containsExactly("without 1", "without 2", "without 3");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    @Tag("slow")
    void allBrokersCanStopAndKeepTheirLoginsAndRecords(int count) throws Exception {
        try (MiniKafkaCluster cluster =
                MiniKafkaCluster.start(count, TestListenersTest.SASL).createTopic("orders", 1, count)) {
            Properties properties = TestListenersTest.asAnn(properties(cluster), "secret");
            try (KafkaProducer<String, String> producer = new KafkaProducer<>(properties)) {
                producer.send(new ProducerRecord<>("orders", "one coffee")).get();
            }

            cluster.brokerIds().forEach(cluster::stopBroker);
            cluster.brokerIds().forEach(cluster::startBroker);

            assertThat(read(properties, 1)).containsExactly("one coffee");
        }
    }

    @Test
    void aTakenPortIsExplainedWithItsRemedy() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> MiniKafkaCluster.start(
                            1, Map.of("listeners", "PLAINTEXT://127.0.0.1:" + taken.getLocalPort())))
                    .hasMessageContainingAll(":" + taken.getLocalPort(), "port 0", "@DirtiesContext");
        }
    }

    @Test
    void mistakesAreExplained() {
        assertThatThrownBy(() -> MiniKafkaCluster.start(0)).hasMessage("the number of brokers is 0; allowed: 1 to 20");
        assertThatThrownBy(() -> MiniKafkaCluster.start(2, Map.of("authorization", "acl")))
                .hasMessageStartingWith("the test kit has no ACLs with several brokers; allowed:");
        MiniKafkaCluster cluster = MiniKafkaCluster.start(1, Map.of("broker.id", "7"));
        try (cluster) {
            assertThatThrownBy(() -> cluster.stopBroker(1)).hasMessage("there is no broker 1; there are: [7]");
            assertThatThrownBy(() -> cluster.stopBroker(7).createTopic("orders", 1, 1))
                    .hasMessage("no broker runs that could create topic orders");
        }
        assertThatThrownBy(() -> cluster.startBroker(7)).hasMessage("this cluster is closed");
    }

    private static Properties properties(MiniKafkaCluster cluster) {
        return TestSettings.ofClients(cluster.bootstrapServers(), "", "", new String[] {"group.id", "billing"});
    }

    private static TopicPartitionInfo described(MiniKafkaCluster cluster) throws Exception {
        try (Admin admin = Admin.create(properties(cluster))) {
            return admin.describeTopics(List.of("orders"))
                    .allTopicNames()
                    .get()
                    .get("orders")
                    .partitions()
                    .get(0);
        }
    }

    private static List<String> read(Properties properties, int count) {
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(properties)) {
            consumer.subscribe(List.of("orders"));
            Await.until(
                    () -> {
                        consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                        return values.size() >= count;
                    },
                    values::toString);
        }
        return values;
    }
}
