package io.minikafka.it.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.ProcessCluster;
import io.minikafka.doubles.RawClient;
import io.minikafka.testing.FreePorts;
import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills one broker of a new cluster in the first seconds of its clients, while the JVMs are cold and the event loops are busy. Kafka's clients write
 * 200 records a second to {@code in}, read them in two groups, and copy them to {@code out} in transactions. Each seed has a cluster of its own.
 * The directory of a failed one stays, with the logs of the brokers.
 */
@Tag("soak")
@Timeout(value = 12, unit = TimeUnit.HOURS) // for many seeds; each wait has its own limit
final class EarlyKillTest {
    private static final int PARTITIONS = 6;
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final long NANOS_PER_RECORD = TimeUnit.MILLISECONDS.toNanos(5);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void everyPartitionCommitsAgainAndEveryReplicaReturns() {
        Seeds.range(3).forEach(seed -> {
            Path own = folder.resolve("seed-" + seed);
            try (ProcessCluster cluster = new ProcessCluster(own, FreePorts.choose(3))) {
                round(cluster, seed);
            } catch (Exception | AssertionError e) {
                throw new AssertionError(e + "\nThe logs are in " + own, e);
            }
            BrokerFiles.delete(own);
        });
    }

    private static void round(ProcessCluster cluster, long seed) throws Exception {
        List<String> program = Stream.concat(
                        Stream.of("-Xmx192m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"), // a third of the CPU time
                        BrokerProcess.classPathAndMain().stream())
                .toList();
        int victim = Math.floorMod(seed, 3) + 1;
        int recordsBeforeKill = new Random(seed).nextInt(1, 800);
        cluster.start(program, 1, 2, 3);
        try (Traffic traffic = new Traffic(cluster.addresses())) {
            await().atMost(LIMIT)
                    .until(() -> traffic.sent.get() >= recordsBeforeKill && traffic.committed.size() > PARTITIONS);

            cluster.kill(victim);
            traffic.awaitCommits();

            cluster.start(victim);
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(outOfSync(cluster, victim)).isEmpty());
            traffic.awaitCommits();
        }
    }

    /** It includes the internal topics. */
    private static List<String> outOfSync(ProcessCluster cluster, int asked) throws IOException {
        List<String> behind = new ArrayList<>();
        try (RawClient client = cluster.process(asked).connect()) {
            String params = "{topics:['in','out','__consumer_offsets','__transaction_state']}";
            for (JsonNode topic : client.call("metadata", params).result().get("topics")) {
                assertThat(topic.path("partitions")).isNotEmpty();
                topic.get("partitions")
                        .valueStream()
                        .filter(partition -> partition.get("isr").size() < 3)
                        .forEach(partition -> behind.add(topic.get("name").asText() + " " + partition));
            }
        }
        return behind;
    }

    private static final class Traffic implements AutoCloseable {
        final AtomicInteger sent = new AtomicInteger();

        /** The partitions with a committed record that was sent since the set was created. */
        volatile Set<String> committed = ConcurrentHashMap.newKeySet();

        private final String brokers;
        private final Findings findings = new Findings();
        private final List<Loop> loops = new ArrayList<>();
        private final KafkaProducer<String, String> writer;
        private volatile KafkaProducer<String, String> copier; // null while it has to be created

        Traffic(String brokers) throws Exception {
            this.brokers = brokers;
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", brokers))) {
                admin.createTopics(Stream.of("in", "out")
                                .map(name -> new NewTopic(name, PARTITIONS, (short) 3))
                                .toList())
                        .all()
                        .get();
            }
            writer = producer(Map.of("bootstrap.servers", brokers));
            loops.add(new Loop("writer", findings, this::write, () -> writer.close(Duration.ZERO)));
            KafkaConsumer<String, String> reader = consumer("reader");
            loops.add(new Loop("reader", findings, () -> reader.poll(POLL), reader::close));
            KafkaConsumer<String, String> source = consumer("copier");
            loops.add(new Loop("copier", findings, () -> copy(source), () -> {
                closeCopier();
                source.close();
            }));
        }

        private static KafkaProducer<String, String> producer(Map<String, Object> settings) {
            return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        }

        private KafkaConsumer<String, String> consumer(String group) {
            KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                    Map.of(
                            "bootstrap.servers",
                            brokers,
                            "group.id",
                            group,
                            "auto.offset.reset",
                            "earliest",
                            "enable.auto.commit",
                            group.equals("reader")),
                    new StringDeserializer(),
                    new StringDeserializer());
            consumer.subscribe(List.of("in"));
            return consumer;
        }

        @SuppressWarnings("FutureReturnValueIgnored") // the callback gets the result
        private void write() {
            Set<String> since = committed;
            int partition = sent.getAndIncrement() % PARTITIONS;
            writer.send(new ProducerRecord<>("in", partition, "key", "value"), (written, failure) -> {
                if (failure == null) {
                    since.add("in-" + partition);
                }
            });
            LockSupport.parkNanos(NANOS_PER_RECORD);
        }

        /** After a failure it goes on with the next records: other tests check that each is copied once. */
        @SuppressWarnings("FutureReturnValueIgnored") // the commit reports failures
        private void copy(KafkaConsumer<String, String> source) {
            ConsumerRecords<String, String> records = source.poll(POLL);
            Set<String> since = committed;
            try {
                if (copier == null) {
                    copier = producer(Map.of("bootstrap.servers", brokers, "transactional.id", "copier"));
                    copier.initTransactions();
                }
                if (!records.isEmpty()) {
                    copier.beginTransaction();
                    records.forEach(
                            read -> copier.send(new ProducerRecord<>("out", read.partition(), "key", read.value())));
                    copier.sendOffsetsToTransaction(records.nextOffsets(), source.groupMetadata());
                    copier.commitTransaction();
                    records.partitions().stream()
                            .map(TopicPartition::partition)
                            .forEach(partition -> since.add("out-" + partition));
                }
            } catch (KafkaException e) {
                System.err.println("  the copier begins again: " + e);
                closeCopier();
            }
        }

        private void closeCopier() {
            if (copier != null) {
                copier.close(Duration.ZERO);
                copier = null;
            }
        }

        void awaitCommits() {
            committed = ConcurrentHashMap.newKeySet();
            await().atMost(LIMIT).untilAsserted(() -> assertThat(committed).hasSize(2 * PARTITIONS));
        }

        @Override
        public void close() {
            try {
                for (Loop loop : loops) {
                    loop.stop();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            assertThat(findings.firstErrors()).isEmpty();
        }
    }
}
