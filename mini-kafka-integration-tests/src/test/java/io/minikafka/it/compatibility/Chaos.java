package io.minikafka.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * {@code soak.sh --languages [KILLS [SEED]]}: clients of several kinds write and read while their broker is killed again and again.
 * In the end each idempotent producer's records have to be in the log once and in order, and each group must have read all.
 */
public final class Chaos {
    private static final int PARTITIONS = 4;

    private final TestedBroker broker;
    private final KafkaClients clients;
    private final Random random;

    Chaos(TestedBroker broker, long seed) {
        this.broker = broker;
        this.clients = new KafkaClients(broker.address());
        this.random = new Random(seed);
    }

    public static void main(String[] args) throws Exception {
        int kills = args.length > 0 ? Integer.parseInt(args[0]) : 10;
        long seed = args.length > 1 ? Long.parseLong(args[1]) : Seeds.configured();
        System.err.println("chaos with seed " + seed);
        try (RunningBroker running = RunningBroker.start()) {
            System.out.println(new Chaos(running.broker(), seed).run(kills));
        }
        System.exit(0); // for threads of clients that have failed
    }

    /** Returns a line about what happened. Fails if a record is lost, there twice or unread. */
    String run(int kills) throws Exception {
        String topic = clients.topic("chaos", PARTITIONS);
        Program python = OtherLanguagesTest.confluentKafka("confluent_writer.py");
        Program node = OtherLanguagesTest.kafkajs("kafkajs_reader.js");
        try (Members classic = new Members(clients, topic, "group.protocol=classic");
                Members consumer = new Members(clients, topic, "group.protocol=consumer");
                Program.Running reader = node.start(clients.address(), topic, Integer.toString(kills));
                Program.Running writer = python.start(clients.address(), topic);
                NumberWriter java = new NumberWriter(clients, topic, "java");
                NumberWriter gzip = new NumberWriter(clients, topic, "gzip", "compression.type=gzip")) {
            List<Members> groups = List.of(classic, consumer);
            for (Members group : groups) {
                group.join();
                group.join();
            }
            for (int i = 0; i < kills; i++) {
                poll(groups, 1000 + random.nextInt(2000));
                broker.kill();
                poll(groups, random.nextInt(500));
                broker.start();
            }
            poll(groups, 1000);

            Map<String, Integer> written = new HashMap<>();
            written.put("java", java.end());
            written.put("gzip", gzip.end());
            written.put("python", Integer.valueOf(writer.end("").get(0)));
            int records = written.values().stream().mapToInt(Integer::intValue).sum();
            assertThatTheLogHas(written, clients.read(topic, records));
            for (Members group : groups) {
                group.pollUntil("all records", () -> group.differentValues() == records);
                group.pollUntilPartitionsAre(PARTITIONS / 2, PARTITIONS / 2);
            }
            assertThat(reader.end(Integer.toString(records))).containsExactly(Integer.toString(records));
            return kills + " kills: " + written
                    + " records are there, once and in order, and three groups have read them";
        }
    }

    private static void poll(List<Members> groups, int millis) {
        long end = System.nanoTime() + Duration.ofMillis(millis).toNanos();
        do {
            groups.forEach(Members::poll);
        } while (System.nanoTime() < end);
    }

    /** Each writer has a key, thus a partition, of its own. */
    private static void assertThatTheLogHas(Map<String, Integer> written, List<ConsumerRecord<String, String>> log) {
        Map<String, List<String>> byWriter = new HashMap<>();
        log.forEach(record ->
                byWriter.computeIfAbsent(record.key(), key -> new ArrayList<>()).add(record.value()));
        written.forEach((writer, count) -> assertThat(byWriter.get(writer))
                .isEqualTo(IntStream.range(0, count)
                        .mapToObj(i -> writer + " " + i)
                        .toList()));
    }
}
