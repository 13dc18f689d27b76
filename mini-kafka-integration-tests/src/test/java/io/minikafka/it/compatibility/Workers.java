package io.minikafka.it.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.consumer.listener.Listener;
import io.minikafka.consumer.listener.ListenerException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.RecordDeserializationException;
import org.apache.kafka.common.serialization.Deserializer;

/** Applications that consume with the default fetching and commits of their client libraries, and take their time for each record. */
final class Workers implements AutoCloseable {
    static final String POISON = "poison";

    enum Client {
        JAVA_CLASSIC,
        JAVA_CONSUMER,
        RDKAFKA_CLASSIC,
        RDKAFKA_CONSUMER,
        LISTENER;

        String protocol() {
            return name().endsWith("CLASSIC") ? "classic" : "consumer";
        }
    }

    enum AtPoison {
        PROCESS,
        HANG,
        CRASH
    }

    /** @param restartMs the pause after a crash */
    record Work(String topic, long recordMs, AtPoison atPoison, long restartMs) {}

    private final String address;
    private final Program python;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Queue<Exception> failures = new ConcurrentLinkedQueue<>();

    Workers(String address, Program python) {
        this.address = address;
        this.python = python;
    }

    void start(Client client, String group, Work work) {
        threads.execute(() -> {
            try {
                do {
                    switch (client) {
                        case JAVA_CLASSIC, JAVA_CONSUMER -> runJava(client, group, work);
                        case RDKAFKA_CLASSIC, RDKAFKA_CONSUMER -> runPython(client, group, work);
                        case LISTENER -> runListener(group, work);
                    }
                } while (!closesWithin(work.restartMs));
            } catch (IOException | InterruptedException | RuntimeException e) {
                failures.add(e);
            }
        });
    }

    private void runJava(Client client, String group, Work work) throws InterruptedException {
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                address,
                "group.id",
                group,
                "group.protocol",
                client.protocol(),
                "auto.offset.reset",
                "earliest");
        Deserializer<String> text = (topic, bytes) -> checked(bytes == null ? "" : new String(bytes, UTF_8), work);
        try (var consumer = new KafkaConsumer<>(config, text, text)) {
            consumer.subscribe(List.of(work.topic));
            while (!closesWithin(0)) {
                for (var record : consumer.poll(Duration.ofSeconds(1))) {
                    process(record.value(), work);
                }
            }
        } catch (RecordDeserializationException crash) {
            assertThat(work.atPoison).isEqualTo(AtPoison.CRASH);
        }
    }

    private void runPython(Client client, String group, Work work) throws IOException, InterruptedException {
        String atPoison = work.atPoison.name().toLowerCase(Locale.ROOT);
        try (Program.Running running =
                python.start(address, group, work.topic, client.protocol(), "" + work.recordMs / 1000.0, atPoison)) {
            boolean hasEnded = false;
            while (!hasEnded) {
                hasEnded = closesWithin(200) || !running.isAlive();
            }
        }
    }

    private void runListener(String group, Work work) throws InterruptedException {
        Properties config = new Properties();
        config.putAll(Map.of(
                "bootstrap.servers", address,
                "group.id", group,
                "auto.offset.reset", "earliest",
                "key.deserializer", "io.minikafka.common.serialization.StringDeserializer",
                "value.deserializer", "io.minikafka.common.serialization.StringDeserializer"));
        try (Listener listener = Listener.<String, String>forGroup(config, work.topic)
                .withoutShutdownHook()
                .start(record -> process(checked(record.value(), work), work))) {
            boolean hasEnded = false;
            while (!hasEnded) {
                hasEnded = closesWithin(200) || listener.stopped().isDone();
            }
        } catch (ListenerException crash) {
            assertThat(work.atPoison).isEqualTo(AtPoison.CRASH);
        }
    }

    private static String checked(String value, Work work) {
        if (value.equals(POISON) && work.atPoison == AtPoison.CRASH) {
            throw new IllegalArgumentException(POISON);
        }
        return value;
    }

    private void process(String value, Work work) throws InterruptedException {
        closesWithin(value.equals(POISON) && work.atPoison == AtPoison.HANG ? Long.MAX_VALUE : work.recordMs);
    }

    private boolean closesWithin(long ms) throws InterruptedException {
        return closed.await(ms, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        closed.countDown();
        threads.shutdown();
        await().atMost(Duration.ofMinutes(2)).until(threads::isTerminated);
        assertThat(failures).isEmpty();
    }
}
