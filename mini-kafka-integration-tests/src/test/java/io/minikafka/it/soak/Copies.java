package io.minikafka.it.soak;

import io.minikafka.common.TopicPartition;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.it.clients.Admin;
import io.minikafka.it.clients.Clients;
import io.minikafka.it.clients.TransactionalCopier;
import io.minikafka.it.compatibility.CountingApplication;
import io.minikafka.it.compatibility.KafkaClients;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.tools.TransactionalMessageCopier;

/**
 * Programs with different clients copy numbered records in transactions. The records of each partition have one key and the
 * numbers from 1 on. At any time, {@code read_committed} consumers of a copy have to see each number once and in order.
 */
final class Copies implements Workload {
    private static final String INPUT = "numbers";
    private static final int PARTITIONS = 3;
    private static final int BURST = 20;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final String address;
    private final Path folder;
    private final int groupSize;
    private final int lead;
    private final Clients clients;
    private final Findings findings;
    private final Random random;
    private final List<Copier> copiers = new ArrayList<>();
    private final List<Numbers> outputs = new ArrayList<>();
    private final List<Loop> readers = new ArrayList<>();
    private final AtomicLong written = new AtomicLong(); // to each partition
    private final AtomicBoolean disturbed = new AtomicBoolean();
    private MiniKafkaProducer<String, String> producer;
    private Loop writer;
    private Loop supervisor;

    /**
     * @param groupSize how many of Kafka's copiers share their work
     * @param lead how many records the input is ahead of the slowest copy
     */
    Copies(String address, Path folder, int groupSize, int lead, Findings findings, Random random) {
        this.address = address;
        this.folder = folder;
        this.groupSize = groupSize;
        this.lead = lead;
        this.clients = new Clients(address);
        this.findings = findings;
        this.random = random;
    }

    @Override
    public void start() throws Exception {
        try (Admin admin = new Admin(address)) {
            admin.createTopic(INPUT, PARTITIONS, Map.of("retention.ms", "-1"));
            Numbers byKafka = output("copied-by-kafka", admin);
            for (int i = 1; i <= groupSize; i++) {
                addKafkasCopier(classPath(), "copier-" + i, byKafka);
            }
            Path old = Path.of("target", "old-clients", "kafka-clients-3.9.2.jar");
            addKafkasCopier(old + File.pathSeparator + classPath(), "old-copier", output("copied-by-kafka-3", admin));
            Numbers byMiniKafka = output("copied-by-mini-kafka", admin);
            add(
                    classPath(),
                    TransactionalCopier.class,
                    byMiniKafka,
                    address,
                    "native-copier",
                    INPUT,
                    byMiniKafka.topic,
                    Long.toString(random.nextLong()));
            Numbers byStreams = output("counted-by-streams", admin); // the count of a key is the number of its record
            String state = folder.resolve("streams").toString();
            add(classPath(), CountingApplication.class, byStreams, address, INPUT, byStreams.topic, state);
        }
        producer = clients.producer("delivery.timeout.ms", "600000", "max.block.ms", "120000");
        writer = new Loop("writer of " + INPUT, findings, this::write, producer::close);
        supervisor = new Loop("supervisor of the copiers", findings, this::supervise, this::killAll);
    }

    private static String classPath() {
        return System.getProperty("java.class.path");
    }

    private Numbers output(String topic, Admin admin) throws Exception {
        admin.createTopic(topic, PARTITIONS, Map.of("retention.ms", "-1"));
        Numbers output = new Numbers(topic, findings);
        outputs.add(output);
        MiniKafkaConsumer<String, String> consumer = clients.consumer("isolation.level", "read_committed");
        consumer.assign(IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList());
        readers.add(new Loop("reader of " + topic, findings, () -> read(consumer, output), consumer::close));
        return output;
    }

    private void addKafkasCopier(String classPath, String name, Numbers output) {
        add(
                classPath,
                TransactionalMessageCopier.class,
                output,
                "--group-mode",
                "--use-group-metadata",
                "--enable-random-aborts",
                "--broker-list=" + address,
                "--transactional-id=" + name,
                "--consumer-group=" + output.topic,
                "--input-topic=" + INPUT,
                "--input-partition=0", // required, and of no effect in a group
                "--output-topic=" + output.topic,
                "--transaction-size=50",
                "--transaction-timeout=5000");
    }

    private void add(String classPath, Class<?> program, Numbers output, String... args) {
        List<String> words = new ArrayList<>(List.of("-cp", classPath, program.getName()));
        words.addAll(Arrays.asList(args));
        copiers.add(new Copier(words, folder.resolve("copier-" + copiers.size() + ".err"), output));
    }

    private void write() {
        long slowest = outputs.stream().mapToLong(Numbers::count).min().orElseThrow();
        if (written.get() * PARTITIONS >= slowest + lead) {
            LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
            return;
        }
        for (int i = 0; i < BURST; i++) {
            String number = Long.toString(written.incrementAndGet());
            for (int partition = 0; partition < PARTITIONS; partition++) {
                producer.send(new ProducerRecord<>(INPUT, partition, "key " + partition, number), (where, failure) -> {
                    if (failure != null) {
                        findings.wrong(INPUT + ": record " + number + " failed: " + failure);
                    }
                });
            }
        }
    }

    private static void read(MiniKafkaConsumer<String, String> consumer, Numbers output) {
        for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(200))) {
            output.see(record.key(), record.value());
        }
    }

    private void supervise() {
        if (disturbed.getAndSet(false)) {
            copiers.get(random.nextInt(copiers.size())).kill();
            findings.count("copiers killed", 1);
        }
        for (Copier copier : copiers) {
            if (copier.startIfNeeded(written.get() * PARTITIONS)) {
                findings.count("copiers started", 1);
            }
        }
        LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
    }

    private void killAll() {
        copiers.forEach(Copier::kill);
    }

    /** Kills a copier. */
    @Override
    public void disturb() {
        disturbed.set(true);
    }

    /** Returns when each output has so many records. */
    void awaitCopied(long records) {
        for (Numbers output : outputs) {
            long count = -1;
            long giveUp = 0;
            while (output.count() < records) {
                if (output.count() > count) {
                    count = output.count();
                    giveUp = System.nanoTime() + PATIENCE.toNanos();
                } else if (System.nanoTime() > giveUp) {
                    findings.wrong(output + " does not get to " + records + " records");
                    return;
                }
                LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
            }
        }
    }

    /** Returns how many records the input has in the end. */
    long endInput() throws InterruptedException {
        writer.stop();
        return written.get() * PARTITIONS;
    }

    @Override
    public void finish() throws Exception {
        long all = endInput();
        awaitCopied(all);
        close();
        for (Numbers output : outputs) {
            Numbers again = readAgain(output.topic);
            if (again.count() != all) {
                findings.wrong(again + " in the end, but " + all + " records were written");
            }
        }
        findings.count("records in each copy", all);
    }

    /** With another client, up to the last stable offset. */
    private Numbers readAgain(String topic) {
        Numbers numbers = new Numbers(topic, findings);
        List<org.apache.kafka.common.TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new org.apache.kafka.common.TopicPartition(topic, partition))
                .toList();
        try (KafkaConsumer<String, String> consumer =
                new KafkaClients(address).consumer("isolation.level=read_committed")) {
            consumer.assign(partitions);
            Map<org.apache.kafka.common.TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> numbers.see(record.key(), record.value()));
            }
        }
        return numbers;
    }

    @Override
    public String toString() {
        return outputs.toString();
    }

    /** Ends the copiers and the readers. */
    @Override
    public void close() {
        try {
            if (supervisor != null) {
                supervisor.stop();
            }
            for (Loop reader : readers) {
                reader.stop();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
