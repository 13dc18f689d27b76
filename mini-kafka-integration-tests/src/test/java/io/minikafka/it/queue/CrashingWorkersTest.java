package io.minikafka.it.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.TestCluster;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.consumer.MiniKafkaShareConsumer;
import io.minikafka.it.compatibility.KafkaClients;
import io.minikafka.it.compatibility.ShareGroup;
import io.minikafka.it.kafka.RawShareWorker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareFetchRequestData.AcknowledgementBatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A job at which workers end takes no other job with it, although each of three brokers leads one partition of the queue. */
@Timeout(240)
final class CrashingWorkersTest {
    private static final Duration LIMIT = Duration.ofSeconds(40);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final TopicPartition DEAD = new TopicPartition("dead", 0);
    private static final int ACCEPT = 1;

    private TestCluster cluster;
    private KafkaClients clients;
    private ShareGroup group;
    private Uuid topicId;

    /** What a test does with a consumer of either kind. */
    private record Worker(Supplier<List<String>> poll, Runnable close) {}

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        cluster = TestCluster.start(folder, 3);
        clients = new KafkaClients(cluster.bootstrap());
        var replicas = Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2));
        NewTopic dead =
                new NewTopic("dead", 1, (short) 3).configs(Map.of("errors.deadletterqueue.group.enable", "true"));
        try (Admin admin = clients.admin()) {
            admin.createTopics(List.of(dead)).all().get();
            topicId = admin.createTopics(List.of(new NewTopic("jobs", replicas)))
                    .topicId("jobs")
                    .get();
        }
        group = ShareGroup.of(
                clients,
                "jobs",
                "share.delivery.count.limit=2",
                "share.record.lock.duration.ms=600000",
                "errors.deadletterqueue.topic.name=dead");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void kafkasConsumerLosesNoGoodJob() throws Exception {
        workThroughCrashes(() -> {
            KafkaShareConsumer<String, String> worker = group.worker();
            return new Worker(
                    () -> {
                        List<String> jobs = new ArrayList<>();
                        worker.poll(POLL).forEach(job -> jobs.add(job.value()));
                        return jobs;
                    },
                    worker::close);
        });
    }

    @Test
    void ourConsumerLosesNoGoodJob() throws Exception {
        workThroughCrashes(() -> {
            var worker = new MiniKafkaShareConsumer<>(
                    Map.of("bootstrap.servers", cluster.bootstrap(), "group.id", "jobs"),
                    new StringDeserializer(),
                    new StringDeserializer());
            worker.subscribe(List.of("jobs"));
            return new Worker(
                    () -> {
                        List<String> jobs = new ArrayList<>();
                        worker.poll(POLL).forEach(job -> jobs.add(job.value()));
                        return jobs;
                    },
                    worker::close);
        });
    }

    @Test
    void aLastDeliveryIsRepeatedForAWorkerThatHoldsNothingAtAnyBroker() throws Exception {
        write(0, "good");
        write(1, "crash");
        for (int delivery = 1; delivery <= 2; delivery++) {
            try (Session first = new Session(1, "crashing" + delivery);
                    Session second = new Session(2, "crashing" + delivery)) {
                assertThat(first.next()).containsExactly("0#" + delivery);
                assertThat(second.next()).containsExactly("0#" + delivery);
            }
        }
        write(2, "held");

        try (Session first = new Session(1, "ann");
                Session third = new Session(3, "ann")) {
            assertThat(third.next()).containsExactly("0#1");
            assertThat(first.fetch(1_500))
                    .as("while it holds a record elsewhere")
                    .isEmpty();
            third.accept(0);
            assertThat(first.next()).containsExactly("0#3");
            write(2, "later");
            assertThat(third.fetch(500)).as("while it holds the repeated one").isEmpty();
            first.accept(0);
            assertThat(third.next()).containsExactly("1#1");
        }
        try (Session second = new Session(2, "bob")) {
            assertThat(second.next()).containsExactly("0#3");
        }

        assertThat(await().atMost(LIMIT).until(this::deadLetters, all -> !all.isEmpty()))
                .containsExactly("crash");
    }

    /** One worker after the other polls until it gets a job at which it ends, without an acknowledgement. */
    private void workThroughCrashes(Supplier<Worker> workers) throws Exception {
        Set<String> good = new HashSet<>();
        for (int i = 0; i < 18; i++) {
            good.add("good" + i);
            write(i % 3, "good" + i);
            if (i % 5 == 0) {
                write(i % 2, "crash" + i);
            }
        }
        try (Admin admin = clients.admin()) {
            List<String> finished = List.of("8, lag 0", "8, lag 0", "6, lag 0");
            Worker worker = workers.get();
            try {
                while (true) {
                    List<String> jobs = worker.poll.get();
                    if (jobs.stream().anyMatch(job -> job.startsWith("crash"))) {
                        worker.close.run();
                        worker = workers.get();
                    } else if (!jobs.isEmpty()) {
                        jobs.forEach(good::remove);
                    } else if (group.offsets(admin).equals(finished)) {
                        break;
                    }
                }
            } finally {
                worker.close.run();
            }
        }
        assertThat(deadLetters()).containsExactlyInAnyOrder("crash0", "crash5", "crash10", "crash15");
        assertThat(good).isEmpty();
    }

    private void write(int partition, String value) throws Exception {
        try (KafkaProducer<String, String> producer = clients.producer()) {
            producer.send(new ProducerRecord<>("jobs", partition, null, value)).get();
        }
    }

    private List<String> deadLetters() {
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = clients.consumer()) {
            consumer.assign(List.of(DEAD));
            consumer.seek(DEAD, 0);
            long end = consumer.endOffsets(List.of(DEAD)).get(DEAD);
            while (consumer.position(DEAD) < end) {
                consumer.poll(POLL).forEach(letter -> values.add(letter.value()));
            }
        }
        return values;
    }

    /** The share session of a member at one broker, for the partition that this broker leads. */
    private final class Session implements AutoCloseable {
        private final RawShareWorker worker;
        private final int partition;
        private int epoch;

        Session(int broker, String member) throws IOException {
            this.worker = new RawShareWorker(cluster.broker(broker).address(), "jobs", member, topicId);
            this.partition = broker - 1;
        }

        /** Returns {@code OFFSET#DELIVERY_COUNT} for each range. */
        List<String> fetch(int waitMs) throws IOException {
            return worker.fetch(worker.fetching(epoch++, partition).setMaxWaitMs(waitMs)).responses().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .flatMap(fetched -> fetched.acquiredRecords().stream())
                    .map(range -> range.firstOffset() + "#" + range.deliveryCount())
                    .toList();
        }

        List<String> next() {
            return await().atMost(LIMIT).pollInSameThread().until(() -> fetch(500), ranges -> !ranges.isEmpty());
        }

        void accept(long offset) throws IOException {
            var request = worker.fetching(epoch++, partition).setMaxRecords(0);
            request.topics()
                    .find(topicId)
                    .partitions()
                    .find(partition)
                    .setAcknowledgementBatches(List.of(new AcknowledgementBatch()
                            .setFirstOffset(offset)
                            .setLastOffset(offset)
                            .setAcknowledgeTypes(List.of((byte) ACCEPT))));
            assertThat(RawShareWorker.partition(worker.fetch(request)).acknowledgeErrorCode())
                    .isZero();
        }

        @Override
        public void close() throws IOException {
            worker.close();
        }
    }
}
