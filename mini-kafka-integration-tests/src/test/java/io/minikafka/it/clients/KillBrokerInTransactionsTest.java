package io.minikafka.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import io.minikafka.testing.Seeds;
import io.netty.util.LeakPresenceDetector;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The broker is killed again and again, in whatever step the transactions are. */
@Timeout(180)
@Tag("process")
final class KillBrokerInTransactionsTest {
    private static final int ROUNDS = 4;
    private static final int PARTITIONS = 3;

    @TempDir
    private Path folder;

    private final AtomicBoolean producing = new AtomicBoolean(true);
    private final AtomicInteger produced = new AtomicInteger();

    @AfterEach
    void everyBufferWasReleased() {
        LeakPresenceDetector.check();
    }

    @Test
    void everyRecordIsCopiedOnce() throws Exception {
        Random random = new Random(Seeds.one());
        try (RestartedBroker broker = new RestartedBroker(folder)) {
            broker.start();
            try (Admin admin = new Admin(broker.address())) {
                admin.createTopic("in", PARTITIONS);
                admin.createTopic("out", PARTITIONS);
            }
            Clients clients = new Clients(broker.address());
            Thread producer = new Thread(() -> produce(clients), "producer of the input");
            producer.start();
            PollingConsumer reader = new PollingConsumer(
                    clients.consumer("group.id", "readers", "isolation.level", "read_committed"), "out");
            try (TransactionalCopier one = copier(clients, "a", random);
                    TransactionalCopier other = copier(clients, "b", random)) {
                for (int round = 0; round < ROUNDS; round++) {
                    int before = one.commits() + other.commits();
                    await("transactions are committed in round " + round)
                            .atMost(Duration.ofSeconds(60))
                            .until(() -> one.commits() + other.commits() > before + 10);
                    LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(random.nextInt(100_000)));
                    broker.kill();
                    broker.start();
                }
                producing.set(false);
                producer.join();
                await("all records are copied")
                        .atMost(Duration.ofSeconds(60))
                        .until(() -> distinct(reader) == produced.get());
            }
            reader.close();
            assertThatAllAreThereOnceInOrder(clients);
        }
    }

    private static TransactionalCopier copier(Clients clients, String name, Random random) {
        return new TransactionalCopier(clients, name, "in", "out", new Random(random.nextLong()));
    }

    private void produce(Clients clients) {
        try (MiniKafkaProducer<String, String> producer = clients.producer("linger.ms", "1")) {
            while (producing.get()) {
                int number = produced.getAndIncrement();
                producer.send(new ProducerRecord<>("in", number % PARTITIONS, null, Integer.toString(number)));
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
            }
        }
    }

    private static long distinct(PollingConsumer reader) {
        return reader.records().stream().map(ConsumerRecord::value).distinct().count();
    }

    private void assertThatAllAreThereOnceInOrder(Clients clients) {
        PollingConsumer all = new PollingConsumer(
                clients.consumer("group.id", "auditors", "isolation.level", "read_committed"), "out");
        await().atMost(Duration.ofSeconds(60)).until(() -> distinct(all) == produced.get());
        all.close();
        for (int p = 0; p < PARTITIONS; p++) {
            int partition = p;
            List<String> expected = IntStream.range(0, produced.get())
                    .filter(number -> number % PARTITIONS == partition)
                    .mapToObj(Integer::toString)
                    .toList();
            assertThat(all.records())
                    .filteredOn(record -> record.partition() == partition)
                    .extracting(ConsumerRecord::value)
                    .containsExactlyElementsOf(expected);
        }
    }
}
