package io.minikafka.it.cluster;

import static io.minikafka.it.QueueCalls.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.transaction.LocalPartitions;
import io.minikafka.broker.transaction.OpenTransactionCheck;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Which broker of a cluster asks the coordinator about a transaction that has been open for a long time. */
@Timeout(180)
final class ClusterOpenTransactionsTest {
    @TempDir
    private Path folder;

    @Test
    void onlyTheLeaderReportsAnOpenTransaction() throws Exception {
        try (TestCluster cluster = TestCluster.start(folder, 2)) {
            Broker leader = cluster.broker(1);
            Broker follower = cluster.broker(2);
            String address = "127.0.0.1:" + leader.address().getPort();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", address));
                    KafkaProducer<String, String> producer = new KafkaProducer<>(
                            Map.of("bootstrap.servers", address, "transactional.id", "billing"),
                            new StringSerializer(),
                            new StringSerializer())) {
                admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(1, 2)))))
                        .all()
                        .get();
                producer.initTransactions();
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("orders", "open")).get();
                await().atMost(LIMIT).until(() -> hasOpenTransactionInLog(follower));

                assertThat(reportedAnHourLater(leader)).hasSize(1);
                assertThat(reportedAnHourLater(follower)).isEmpty();
            }
        }
    }

    private static boolean hasOpenTransactionInLog(Broker broker) {
        return broker.state().registry().partitions().stream()
                .filter(replica -> replica.id().topic().equals("orders"))
                .anyMatch(replica -> !replica.transactions().open().isEmpty());
    }

    private static List<OpenTransactionCheck.Found> reportedAnHourLater(Broker broker) {
        InstantSource later = InstantSource.offset(InstantSource.system(), Duration.ofHours(1));
        return new LocalPartitions(broker.state().registry(), broker.state().groups(), later)
                .openForLong()
                .join();
    }
}
