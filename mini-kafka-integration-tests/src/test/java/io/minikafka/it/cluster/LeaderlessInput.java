package io.minikafka.it.cluster;

import static io.minikafka.it.kafka.IdleStreamsApplication.counting;

import io.minikafka.broker.TestCluster;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.it.kafka.IdleStreamsApplication;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Gives a cluster of three brokers the streams group {@code counter} and the queue {@code workers}, which read {@code words}. Partition 0
 * is empty. In partition 1 both have two of three records left, and its only replica is on broker 3, which is stopped.
 */
public final class LeaderlessInput {
    private static final TopicPartition OFFLINE = new TopicPartition("words", 1);

    private LeaderlessInput() {}

    public static void createIn(TestCluster cluster) throws Exception {
        createIn(cluster, 1);
    }

    /** The same, with another start offset for the queue. */
    public static void createIn(TestCluster cluster, long queueOffset) throws Exception {
        Map<String, Object> config = Map.of("bootstrap.servers", cluster.bootstrap());
        try (Admin admin = Admin.create(config);
                var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic("words", Map.of(0, List.of(1), 1, List.of(3)))))
                    .all()
                    .get();
            cluster.awaitMetadata();
            for (String word : List.of("a", "b", "c")) {
                producer.send(new ProducerRecord<>("words", 1, word, word)).get();
            }
            admin.alterConsumerGroupOffsets("counter", Map.of(OFFLINE, new OffsetAndMetadata(1)))
                    .all()
                    .get();
            admin.alterShareGroupOffsets("workers", Map.of(OFFLINE, queueOffset))
                    .all()
                    .get();
            int port = admin.describeConsumerGroups(List.of("counter"))
                    .all()
                    .get()
                    .get("counter")
                    .coordinator()
                    .port();
            try (IdleStreamsApplication application = new IdleStreamsApplication(port, "counter", counting("words"))) {
                application.join("first", "one");
                application.awaitTasks(4, 0);
            }
        }
        cluster.stop(3);
        cluster.awaitState(3, BrokerImage.State.FENCED);
    }
}
