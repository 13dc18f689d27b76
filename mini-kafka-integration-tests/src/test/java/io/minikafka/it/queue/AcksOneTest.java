package io.minikafka.it.queue;

import static io.minikafka.it.queue.TestQueue.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** In a cluster, {@code acks=1} means {@code all} unless the topic's flush policy accepts loss. */
@Timeout(120)
final class AcksOneTest {
    private static final Map<String, Boolean> MEANS_ALL = Map.of(
            "", true,
            ",'flush.policy':'os','flush.messages':'1'", true,
            ",'flush.policy':'os'", false,
            ",'flush.policy':'interval'", false);

    private static final String PRODUCE = "{acks:1,partitions:[{topic:'$',partition:0,records:[{value:'x'}]}]}";

    @Test
    void inBothProtocols(@TempDir Path folder) throws Exception {
        try (QueueCluster cluster = new QueueCluster(folder)) {
            cluster.start();
            for (String configs : MEANS_ALL.keySet()) {
                try (TestQueue topic = cluster.queue(name(configs))) {
                    topic.create(QueueCluster.ledBy(cluster.leader, 1), "'min.insync.replicas':'3'" + configs, "");
                    cluster.brokers.awaitMetadata();
                    for (long written = 1; written <= 20 && MEANS_ALL.get(configs); written++) {
                        topic.call("produce", PRODUCE);
                        assertThat(highWatermark(topic)).isEqualTo(written);
                    }
                }
            }

            cluster.brokers.stop(cluster.third);

            Map<String, Object> settings =
                    Map.of("bootstrap.servers", cluster.brokers.bootstrap(), "acks", "1", "retries", 0);
            try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                for (String configs : MEANS_ALL.keySet()) {
                    try (TestQueue topic = cluster.queue(name(configs))) {
                        ProducerRecord<String, String> record = new ProducerRecord<>(topic.name, "x");
                        if (MEANS_ALL.get(configs)) {
                            eventually(() -> assertThat(topic.client()
                                            .call("produce", PRODUCE.replace("$", topic.name))
                                            .envelope()
                                            .toString())
                                    .contains("NOT_ENOUGH_REPLICAS"));
                            assertThatThrownBy(producer.send(record)::get)
                                    .hasCauseInstanceOf(NotEnoughReplicasException.class);
                        } else {
                            eventually(() -> topic.call("produce", PRODUCE));
                            assertThat(producer.send(record).get().offset()).isPositive();
                        }
                    }
                }
            }
        }
    }

    private static String name(String configs) {
        return "t" + configs.replaceAll("\\W", "");
    }

    private static long highWatermark(TestQueue topic) throws IOException {
        return topic.call("listOffsets", "{partitions:[{topic:'$',partition:0,timestamp:'latest'}]}")
                .at("/partitions/0/offset")
                .asLong();
    }
}
