package io.minikafka.it.soak;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.admin.ConfigChanges;
import io.minikafka.admin.Execution;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.admin.NewTopic;
import io.minikafka.common.QueueHeaders;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.Header;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.it.clients.Clients;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A queue with delays, order by key, dead letters and deletion, and the producer of its numbered jobs. */
final class Jobs implements AutoCloseable {
    static final String GROUP = "workers";
    static final String TOPIC = "jobs";
    static final int LOCK_MS = 2000;

    /** How long the soak waits for anything before it says that it hangs. */
    static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final String DEAD_LETTERS = "dlq.jobs";
    private static final int PARTITIONS = 3;
    private static final int KEYS = 300;

    /** Above this the producer slows down, so that the workers of a slow machine can empty the queue at the end. */
    private static final int BACKLOG = 500;

    private final String addresses;
    private final Clients clients;
    private final JobHistory history;
    private final Findings findings;
    private final Random random;
    private Loop writer; // null while nobody writes

    Jobs(String addresses, JobHistory history, Findings findings, Random random) {
        this.addresses = addresses;
        this.clients = new Clients(addresses);
        this.history = history;
        this.findings = findings;
        this.random = random;
    }

    /** The jobs are never synced, and the dead letters always. */
    void create(int replicas) throws Exception {
        Map<String, String> jobs = Map.of("retention.consumed.by", GROUP, "retention.ms", "-1", "flush.policy", "os");
        Map<String, String> dead = Map.of("errors.deadletterqueue.group.enable", "true", "flush.policy", "commit");
        ConfigChanges group = ConfigChanges.NONE
                .set("share.record.lock.duration.ms", Integer.toString(LOCK_MS))
                .set("share.delivery.count.limit", Integer.toString(JobHistory.DELIVERY_LIMIT))
                .set("share.redelivery.backoff.ms", JobHistory.BACKOFF_MS + ",200")
                .set("share.delay.enable", "true")
                .set("share.ordering", "key")
                .set("errors.deadletterqueue.topic.name", DEAD_LETTERS);
        try (MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", addresses))) {
            admin.createTopic(new NewTopic(DEAD_LETTERS, PARTITIONS, replicas).withConfigs(dead))
                    .get();
            admin.alterGroupConfigs(GROUP, group, Execution.APPLY).get();
            // Last, so that a broker that knows this topic knows the group's configs too.
            admin.createTopic(new NewTopic(TOPIC, PARTITIONS, replicas).withConfigs(jobs))
                    .get();
        }
    }

    void startWriting() {
        MiniKafkaProducer<String, String> producer = clients.producer(
                "delivery.timeout.ms", "600000", "request.timeout.ms", "10000", "max.block.ms", "120000");
        writer = new Loop("producer of jobs", findings, () -> write(producer), producer::close);
    }

    /** Returns when all jobs are acknowledged. */
    void stopWriting() throws InterruptedException {
        if (writer != null) {
            writer.stop();
            writer = null;
        }
    }

    private void write(MiniKafkaProducer<String, String> producer) {
        for (int i = random.nextInt(10); i > 0; i--) {
            int key = random.nextInt(KEYS);
            Optional<String> name = random.nextInt(5) == 0 ? Optional.empty() : Optional.of("key-" + key);
            long nowMs = System.currentTimeMillis();
            int delayMs = random.nextInt(10) == 0 ? 1 + random.nextInt(2000) : 0;
            int job = history.add(name, key % PARTITIONS, delayMs == 0 ? 0 : nowMs + delayMs);
            List<Header> headers = delayMs == 0 ? List.of() : List.of(delay(nowMs, delayMs));
            producer.send(
                    new ProducerRecord<>(
                            TOPIC, key % PARTITIONS, nowMs, name.orElse(null), Integer.toString(job), headers),
                    (where, failure) -> {
                        if (failure == null) {
                            history.written(job, where.offset());
                            findings.count("jobs", 1);
                        } else {
                            findings.wrong("job " + job + " was not written: " + failure);
                        }
                    });
        }
        LockSupport.parkNanos(
                Duration.ofMillis(history.backlog() < BACKLOG ? 20 : 500).toNanos());
    }

    private Header delay(long nowMs, int delayMs) {
        return random.nextBoolean()
                ? new Header(QueueHeaders.DELAY, Integer.toString(delayMs).getBytes(UTF_8))
                : new Header(
                        QueueHeaders.DELIVER_AT, Long.toString(nowMs + delayMs).getBytes(UTF_8));
    }

    Map<TopicPartition, Long> firstOffsets() {
        try (MiniKafkaConsumer<String, String> consumer = clients.consumer()) {
            return consumer.beginningOffsets(partitions(TOPIC));
        }
    }

    /**
     * Tells the history what a power cut has left. It may take records from the middle of a log, too.
     *
     * @param starts the {@link #firstOffsets} before the cut
     */
    void findLost(Map<TopicPartition, Long> starts) {
        Set<Integer> left = new HashSet<>();
        read(TOPIC, job -> left.add(Integer.parseInt(job.value())));
        starts.forEach((partition, start) -> history.lostFrom(partition.partition(), start, left));
    }

    /** Returns when the broker has deleted all jobs. */
    void awaitEmpty() {
        try (MiniKafkaConsumer<String, String> consumer = clients.consumer()) {
            await().atMost(PATIENCE)
                    .pollInSameThread()
                    .untilAsserted(() -> assertThat(consumer.beginningOffsets(partitions(TOPIC)))
                            .as("the first offsets of the jobs")
                            .isEqualTo(consumer.endOffsets(partitions(TOPIC))));
        }
    }

    void readDeadLetters() {
        read(DEAD_LETTERS, this::sawDeadLetter);
    }

    private void read(String topic, Consumer<ConsumerRecord<String, String>> reader) {
        try (MiniKafkaConsumer<String, String> consumer = clients.consumer()) {
            consumer.assign(partitions(topic));
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions(topic));
            await().atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(1))
                    .pollInSameThread()
                    .until(() -> {
                        consumer.poll(Duration.ofMillis(100)).forEach(reader);
                        return ends.keySet().stream()
                                .allMatch(partition -> consumer.position(partition) >= ends.get(partition));
                    });
        }
    }

    private void sawDeadLetter(ConsumerRecord<String, String> letter) {
        byte[] count =
                letter.headers().lastHeader(QueueHeaders.DEAD_DELIVERY_COUNT).value();
        history.saw(new JobEvent(
                JobEvent.Type.COPIED,
                Integer.parseInt(letter.value()),
                Integer.parseInt(new String(count, UTF_8)),
                letter.timestamp(),
                letter.timestamp()));
    }

    private static List<TopicPartition> partitions(String topic) {
        return IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
    }

    @Override
    public void close() {
        try {
            stopWriting();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
