package io.minikafka.it.queue;

import static io.minikafka.it.compatibility.ShareGroup.EXPLICIT;
import static io.minikafka.it.compatibility.ShareGroup.accept;
import static io.minikafka.it.compatibility.ShareGroup.work;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.it.compatibility.KafkaClients;
import io.minikafka.it.compatibility.ShareGroup;
import io.minikafka.it.kafka.KafkaTestBase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An unchanged {@code KafkaShareConsumer} gets through configs what Apache Kafka's share groups lack. */
final class KafkaQueuesTest extends KafkaTestBase {
    private static final Duration LIMIT = Duration.ofSeconds(40);

    private KafkaClients clients;

    @Override
    protected Map<String, String> brokerSettings() {
        return Map.of("log.cleaner.backoff.ms", "100", "group.share.record.lock.duration.ms", "600000");
    }

    @BeforeEach
    void connect() {
        clients = new KafkaClients(bootstrapServers());
    }

    /** Writes one batch. The key of each record is the first letter of its value. */
    private void write(String topic, String... values) {
        try (KafkaProducer<String, String> producer = clients.producer("linger.ms=60000")) {
            List.of(values).forEach(value -> producer.send(new ProducerRecord<>(topic, value.substring(0, 1), value)));
        }
    }

    @Test
    void laterRecordsPassThoseThatWaitForTheirBackoffOrDelay() throws Exception {
        String topic = clients.topic("jobs", 1);
        ShareGroup group =
                ShareGroup.of(clients, topic, "share.delay.enable=true", "share.redelivery.backoff.ms=1,3600000");
        try (KafkaProducer<String, String> producer = clients.producer()) {
            var delay = new RecordHeader("x-delay", "3600000".getBytes(UTF_8));
            producer.send(new ProducerRecord<>(topic, 0, "key", "delayed", List.of(delay)));
        }
        write(topic, "failing");

        try (KafkaShareConsumer<String, String> worker = group.worker(EXPLICIT)) {
            assertThat(work(worker, 2, record -> RELEASE)).containsExactly("failing#1", "failing#2");
            write(topic, "later");
            assertThat(accept(worker, 1)).containsExactly("later#1");
        }
    }

    @Test
    void aRecordWaitsForTheEarlierOnesOfItsKey() throws Exception {
        String topic = clients.topic("jobs", 1);
        write(topic, "a1", "a2", "b1");
        ShareGroup group = ShareGroup.of(clients, topic, "share.ordering=key");

        try (KafkaShareConsumer<String, String> worker = group.worker(EXPLICIT)) {
            List<String> seen = work(
                    worker,
                    4,
                    record -> record.offset() == 0 && record.deliveryCount().orElseThrow() == 1 ? RELEASE : ACCEPT);

            assertThat(seen).containsExactly("a1#1", "b1#1", "a1#2", "a2#1");
        }
    }

    @Test
    void aRejectedRecordIsCopiedToTheDeadLetterTopicAndThenDeleted() throws Exception {
        String dead = clients.topic("dlq", 1, "errors.deadletterqueue.group.enable=true");
        try (Admin admin = clients.admin()) {
            NewTopic jobs = new NewTopic("jobs", 1, (short) 1).configs(Map.of("retention.consumed.by", "jobs"));
            admin.createTopics(List.of(jobs)).all().get();
        }
        write("jobs", "bad");
        ShareGroup group = ShareGroup.of(clients, "jobs", "errors.deadletterqueue.topic.name=" + dead);

        try (KafkaShareConsumer<String, String> worker = group.worker(EXPLICIT);
                KafkaConsumer<String, String> reader = clients.consumer()) {
            work(worker, 1, record -> REJECT);

            assertThat(clients.read(dead, 1)).singleElement().satisfies(letter -> {
                assertThat(letter.value()).isEqualTo("bad");
                assertThat(letter.headers().lastHeader("__dlq.errors.topic").value())
                        .asString(UTF_8)
                        .isEqualTo("jobs");
            });
            List<TopicPartition> jobs = List.of(new TopicPartition("jobs", 0));
            await().atMost(LIMIT).until(() -> reader.beginningOffsets(jobs).containsValue(1L));
        }
    }

    @Test
    void whatCompactionHasRemovedIsFinished() throws Exception {
        String topic =
                clients.topic("jobs", 1, "cleanup.policy=compact", "min.cleanable.dirty.ratio=0", "segment.ms=1");
        write(topic, "a1");
        write(topic, "b1", "a2", "c1", "a3", "d1", "e1");
        write(topic, "e2");
        await().atMost(LIMIT).until(() -> {
            write(topic, "z"); // closes the segment
            return clients.read(topic, 1).stream()
                    .noneMatch(record -> record.value().matches("a1|a2|e1"));
        });
        ShareGroup group = ShareGroup.of(clients, topic);
        write(topic, "last");

        try (KafkaShareConsumer<String, String> worker = group.worker(EXPLICIT);
                KafkaConsumer<String, String> reader = clients.consumer()) {
            List<String> seen = new ArrayList<>();
            while (!seen.contains("last#1")) {
                seen.addAll(accept(worker, 1));
            }

            assertThat(seen).startsWith("b1#1", "c1#1", "a3#1", "d1#1", "e2#1");
            TopicPartition partition = new TopicPartition(topic, 0);
            group.awaitFinished(reader.endOffsets(List.of(partition)).get(partition));
        }
    }
}
