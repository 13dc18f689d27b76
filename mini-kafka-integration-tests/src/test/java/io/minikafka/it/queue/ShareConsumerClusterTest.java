package io.minikafka.it.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.admin.ConfigChanges;
import io.minikafka.admin.Execution;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.admin.NewTopic;
import io.minikafka.broker.TestCluster;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.ConsumerRecords;
import io.minikafka.consumer.MiniKafkaShareConsumer;
import io.minikafka.consumer.ShareConsumer;
import io.minikafka.it.clients.Clients;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A share consumer of three brokers, of which one stops. */
@Timeout(120)
final class ShareConsumerClusterTest {
    private static final int PARTITIONS = 3;
    private static final int JOBS = 60;

    @TempDir
    Path folder;

    @Test
    void aWorkerReadsFromAllLeadersAndFollowsThem() throws Exception {
        StringDeserializer text = new StringDeserializer();
        try (TestCluster cluster = TestCluster.start(folder, 3);
                MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", cluster.bootstrap()));
                MiniKafkaProducer<String, String> producer = new Clients(cluster.bootstrap()).producer("acks", "all");
                ShareConsumer<String, String> worker = new MiniKafkaShareConsumer<>(
                        Map.of(
                                "bootstrap.servers",
                                cluster.bootstrap(),
                                "group.id",
                                "mailers",
                                "share.acquire.mode",
                                "record_limit",
                                "max.poll.records",
                                "7"),
                        text,
                        text)) {
            admin.createTopic(new NewTopic("jobs", PARTITIONS)).get();
            admin.alterGroupConfigs(
                            "mailers", ConfigChanges.NONE.set("share.auto.offset.reset", "earliest"), Execution.APPLY)
                    .get();
            worker.subscribe(List.of("jobs"));
            Set<String> confirmed = new HashSet<>();

            work(producer, worker, "before", confirmed);
            cluster.stop(admin.describeTopic("jobs")
                    .get()
                    .partitions()
                    .get(0)
                    .leader()
                    .orElseThrow());
            work(producer, worker, "after", confirmed);
        }
    }

    /** Sends jobs to all partitions, and returns when each has come. None may come after its confirmation. */
    private static void work(
            MiniKafkaProducer<String, String> producer,
            ShareConsumer<String, String> worker,
            String round,
            Set<String> confirmed) {
        Set<String> missing = new HashSet<>();
        for (int i = 0; i < JOBS; i++) {
            missing.add(round + i);
            producer.send(new ProducerRecord<>("jobs", i % PARTITIONS, null, round + i));
        }
        while (!missing.isEmpty()) {
            ConsumerRecords<String, String> jobs = worker.poll(Duration.ofSeconds(1));
            assertThat(jobs.count()).isLessThanOrEqualTo(7);
            Map<TopicPartition, Optional<BrokerException>> outcomes = worker.commitSync();
            for (ConsumerRecord<String, String> job : jobs) {
                assertThat(confirmed).doesNotContain(job.value());
                missing.remove(job.value());
                if (outcomes.get(job.topicPartition()).isEmpty()) {
                    confirmed.add(job.value());
                }
            }
        }
    }
}
