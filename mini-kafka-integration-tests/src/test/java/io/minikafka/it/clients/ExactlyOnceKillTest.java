package io.minikafka.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.listener.Listener;
import io.minikafka.doubles.JavaProcess;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import io.minikafka.producer.TransactionalOutput;
import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two processes with failing handlers work on a backlog, while they and the broker are killed, frozen and terminated. */
@Tag("process")
@Timeout(1200)
final class ExactlyOnceKillTest {
    private static final int PARTITIONS = 4;
    private static final int KEYS = 40;
    private static final int BACKLOG = 400;

    private enum Fault {
        KILL_FIRST,
        KILL_SECOND,
        KILL_BROKER,
        FREEZE,
        TERMINATE
    }

    /** The value of an input is its number. Prints a line for each finished handler. */
    static final class Program {
        private Program() {}

        public static void main(String[] args) throws InterruptedException {
            Random random = new Random(Long.parseLong(args[1]));
            var settings = Map.of("bootstrap.servers", args[0], "group.id", "billing", "session.timeout.ms", "2000");
            var output = new TransactionalOutput<>(
                    Map.of("transaction.timeout.ms", "3000"), new StringSerializer(), new StringSerializer());
            try (Listener listener = Listener.<String, String>forGroup(settings, "in")
                    .deserializers(new StringDeserializer(), new StringDeserializer())
                    .concurrency(8)
                    .retries(100, Duration.ofMillis(1))
                    .retryIf(IOException.class::isInstance)
                    .deadLetters("dead")
                    .startExactlyOnce(output, record -> {
                        int number = Integer.parseInt(record.value());
                        // Handlers of uneven speed finish out of order, and a kill finds some of them running.
                        Thread.sleep(random.nextInt(100) == 0 ? 100 : random.nextInt(10));
                        if (random.nextInt(30) == 0) {
                            throw new IOException("a failure to retry");
                        } else if (isInvalid(number)) {
                            throw new IllegalArgumentException("an invalid record");
                        }
                        System.out.println(number);
                        return outputsOf(number).stream()
                                .map(value -> new ProducerRecord<>("out", record.key(), value))
                                .toList();
                    })) {
                listener.await();
            }
        }
    }

    private record Instance(JavaProcess process, AtomicInteger handled) {}

    private final Random random = new Random(Seeds.one());
    private final List<Instance> instances = new ArrayList<>();
    private final Map<String, List<String>> outputs = new HashMap<>();
    private final Map<String, List<String>> deadLetters = new HashMap<>();
    private MiniKafkaProducer<String, String> producer;
    private int sent;
    private final AtomicInteger highestHandled = new AtomicInteger();

    @TempDir
    private Path folder;

    @AfterEach
    void endsTheProcesses() {
        instances.forEach(instance -> instance.process.close());
    }

    @Test
    void eachInputHasExactlyItsOutputsInTheOrderOfItsKey() throws Exception {
        try (RestartedBroker broker = new RestartedBroker(Files.createDirectory(folder.resolve("broker")))) {
            broker.start();
            try (Admin admin = new Admin(broker.address())) {
                for (String topic : List.of("in", "out", "dead")) {
                    admin.createTopic(topic, PARTITIONS);
                }
            }
            Clients clients = new Clients(broker.address());
            try (var opened = clients.producer()) {
                producer = opened;
                instances.add(start(broker));
                instances.add(start(broker));
                for (int round = 0; round < Seeds.rounds(1); round++) {
                    List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
                    Collections.shuffle(faults, random);
                    for (Fault fault : faults) {
                        instances.forEach(this::awaitWork);
                        System.out.println(fault + " after " + sent + " inputs");
                        inject(fault, broker);
                    }
                }
                instances.forEach(this::awaitWork);
            }

            until(() -> committedInputs(broker) == sent);
            instances.forEach(instance -> instance.process.terminate());
            until(() -> !hasOpenTransaction(clients));
            assertThat(read(clients, "out")).isEqualTo(outputs);
            assertThat(read(clients, "dead")).isEqualTo(deadLetters);
        }
    }

    private void inject(Fault fault, RestartedBroker broker) throws Exception {
        int victim = fault == Fault.KILL_FIRST ? 0 : fault == Fault.KILL_SECOND ? 1 : random.nextInt(2);
        JavaProcess process = instances.get(victim).process;
        awaitWork(instances.get(victim));
        switch (fault) {
            case KILL_FIRST, KILL_SECOND, TERMINATE -> {
                if (fault == Fault.TERMINATE) {
                    process.terminate();
                }
                process.close();
                instances.set(victim, start(broker));
            }
            case KILL_BROKER -> {
                broker.kill();
                broker.start();
            }
            case FREEZE -> {
                process.pause();
                until(() -> committedInputs(broker) == sent); // the other one has taken over its records
                process.resume();
            }
        }
    }

    private Instance start(RestartedBroker broker) {
        AtomicInteger handled = new AtomicInteger();
        List<String> args = List.of(broker.address(), Long.toString(random.nextLong()));
        return new Instance(
                JavaProcess.start(Program.class, args, folder.resolve("errors"), line -> {
                    handled.incrementAndGet();
                    highestHandled.accumulateAndGet(Integer.parseInt(line), Math::max);
                }),
                handled);
    }

    /** Keeps a backlog until the instance has handled some more records. */
    private void awaitWork(Instance instance) {
        int wanted = instance.handled.get() + 30 + random.nextInt(100);
        until(() -> {
            while (sent < highestHandled.get() + BACKLOG) {
                send(sent++);
            }
            if (!instance.process.isAlive()) {
                throw new AssertionError(Files.readString(folder.resolve("errors")));
            }
            return instance.handled.get() >= wanted;
        });
    }

    private void send(int number) {
        String key = "key-" + random.nextInt(KEYS);
        String value = Integer.toString(number);
        producer.send(new ProducerRecord<>("in", key, value));
        for (String expected : isInvalid(number) ? List.of(value) : outputsOf(number)) {
            (isInvalid(number) ? deadLetters : outputs)
                    .computeIfAbsent(key, none -> new ArrayList<>())
                    .add(expected);
        }
    }

    private static boolean isInvalid(int number) {
        return number % 50 == 7;
    }

    private static List<String> outputsOf(int number) {
        return IntStream.range(0, number % 3).mapToObj(i -> number + "." + i).toList();
    }

    private static long committedInputs(RestartedBroker broker) throws Exception {
        try (Admin admin = new Admin(broker.address())) {
            return admin.committed("billing").values().stream()
                    .mapToLong(Long::longValue)
                    .sum();
        }
    }

    private static boolean hasOpenTransaction(Clients clients) {
        List<TopicPartition> all = new ArrayList<>(partitionsOf("out"));
        all.addAll(partitionsOf("dead"));
        try (var committed = clients.consumer();
                var uncommitted = clients.consumer("isolation.level", "read_uncommitted")) {
            return !committed.endOffsets(all).equals(uncommitted.endOffsets(all));
        }
    }

    private static Map<String, List<String>> read(Clients clients, String topic) {
        Map<String, List<String>> byKey = new HashMap<>();
        for (TopicPartition partition : partitionsOf(topic)) {
            for (ConsumerRecord<String, String> record : clients.committedRecords(partition)) {
                byKey.computeIfAbsent(record.key(), none -> new ArrayList<>()).add(record.value());
            }
        }
        return byKey;
    }

    private static List<TopicPartition> partitionsOf(String topic) {
        return IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInSameThread()
                .ignoreExceptionsInstanceOf(Exception.class)
                .atMost(Duration.ofMinutes(2))
                .until(condition);
    }
}
