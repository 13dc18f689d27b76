package io.minikafka.it.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Clients that work until they are closed, and note when each of their operations was acknowledged. Operations are numbered from 0. */
final class ClusterLoad implements AutoCloseable {
    static final String GROUP = "etl";
    static final TopicPartition LEFT = new TopicPartition("left", 0);
    private static final int PROBE_JOB = -2;

    final Map<Integer, Long> committedMs = new ConcurrentHashMap<>();
    final Map<Integer, Long> pricedMs = new ConcurrentHashMap<>();
    final Map<Integer, Long> queuedMs = new ConcurrentHashMap<>();
    final Map<Integer, Long> acceptedMs = new ConcurrentHashMap<>();
    final Set<Integer> received = ConcurrentHashMap.newKeySet();

    private final ClusterNodes nodes;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<KafkaProducer<String, String>> producers = new CopyOnWriteArrayList<>();
    private volatile Exception failure; // of any client

    private interface Operation {
        void run(int number) throws Exception;
    }

    ClusterLoad(ClusterNodes nodes) {
        this.nodes = nodes;
    }

    /** It also leaves a transaction open, whose record has the value -1. */
    void start() {
        KafkaProducer<String, String> open =
                producer(Map.of("transactional.id", "open", "transaction.timeout.ms", "600000"));
        open.initTransactions();
        open.beginTransaction();
        open.send(new ProducerRecord<>("left", "-1"));
        open.flush();

        KafkaProducer<String, String> transactional = producer(Map.of("transactional.id", "etl"));
        transactional.initTransactions();
        ConsumerGroupMetadata group;
        try (KafkaConsumer<String, String> consumer = consumer(nodes)) {
            group = consumer.groupMetadata();
        }
        repeat(number -> transact(transactional, group, number));

        KafkaProducer<String, String> plain = producer(Map.of());
        repeat(number -> {
            plain.send(price(number)).get();
            pricedMs.put(number, System.currentTimeMillis());
        });
        // A queue begins at the end of its topic, so it has to exist before the numbered jobs.
        ClusterNodes.eventually().until(() -> {
            work(PROBE_JOB);
            return !acceptedMs.isEmpty();
        });
        List.of(queuedMs, acceptedMs).forEach(Map::clear);
        repeat(this::work);
    }

    static boolean isAborted(int transaction) {
        return transaction % 5 == 4;
    }

    private void transact(KafkaProducer<String, String> producer, ConsumerGroupMetadata group, int number)
            throws Exception {
        producer.beginTransaction();
        long offset =
                producer.send(new ProducerRecord<>("left", "" + number)).get().offset();
        producer.send(new ProducerRecord<>("right", "" + number)).get();
        producer.sendOffsetsToTransaction(Map.of(LEFT, new OffsetAndMetadata(offset + 1, "" + number)), group);
        if (isAborted(number)) {
            producer.abortTransaction();
        } else {
            producer.commitTransaction();
            committedMs.put(number, System.currentTimeMillis());
        }
    }

    /** The record at this offset of the compacted topic. Most keys get a tombstone soon, and are never written again. */
    static ProducerRecord<String, String> price(int offset) {
        return offset % 2 == 0 || offset % 20 == 1
                ? new ProducerRecord<>("prices", "key" + offset, "" + offset)
                : new ProducerRecord<>("prices", "key" + (offset - 11), null);
    }

    /** Queues two jobs for each one that it finishes. Broker 3 forwards the requests, which may fail during an election. */
    private void work(int number) throws IOException {
        if (nodes.call(3, "produce", ClusterNodes.records("jobs", "" + number)).findValue("error") == null) {
            queuedMs.put(number, System.currentTimeMillis());
        }
        if (number % 2 == 0) {
            for (JsonNode job : nodes.call(3, "receive", "{group:'workers',topics:['jobs'],maxWaitMs:100,maxRecords:1}")
                    .at("/result/records")) {
                received.add(job.get("value").asInt());
                String accept = "{group:'workers',accept:[" + job.get("receipt") + "]}";
                if (nodes.call(3, "acknowledge", accept).findValue("error") == null) {
                    acceptedMs.put(job.get("value").asInt(), System.currentTimeMillis());
                }
            }
        }
    }

    private void repeat(Operation operation) {
        threads.execute(() -> {
            try {
                for (int number = 0; !threads.isShutdown(); number++) {
                    operation.run(number);
                }
            } catch (Exception e) {
                failure = e;
            }
        });
    }

    /** Returns when each client has finished some more operations. */
    void awaitProgress() {
        long sinceMs = System.currentTimeMillis();
        ClusterNodes.eventually().untilAsserted(() -> {
            if (failure != null) {
                throw failure;
            }
            List<Integer> counts = Stream.of(committedMs, pricedMs, queuedMs, acceptedMs)
                    .map(times -> times.size() - before(sinceMs, times).size())
                    .toList();
            assertThat(counts).as("commits, prices, jobs, accepted jobs").allMatch(count -> count >= 20);
        });
    }

    static Set<Integer> before(long limitMs, Map<Integer, Long> times) {
        return times.keySet().stream()
                .filter(number -> times.get(number) < limitMs)
                .collect(Collectors.toSet());
    }

    private KafkaProducer<String, String> producer(Map<String, String> own) {
        Map<String, Object> settings = new HashMap<>(own);
        settings.putAll(Map.of("bootstrap.servers", nodes.addresses(), "linger.ms", "0", "retry.backoff.ms", "20"));
        KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        producers.add(producer);
        return producer;
    }

    static KafkaConsumer<String, String> consumer(ClusterNodes nodes) {
        return new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers", nodes.addresses(),
                        "group.id", GROUP,
                        "enable.auto.commit", "false",
                        "fetch.max.wait.ms", "50",
                        "isolation.level", "read_committed"),
                new StringDeserializer(),
                new StringDeserializer());
    }

    @Override
    public void close() {
        threads.shutdownNow();
        producers.forEach(producer -> producer.close(Duration.ZERO));
        ClusterNodes.eventually().until(() -> threads.awaitTermination(1, TimeUnit.SECONDS));
    }
}
