package io.minikafka.it.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.disk.PowerLossDisk;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.transaction.TransactionState;
import io.minikafka.common.TopicPartition;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.it.FaultyNetwork;
import io.minikafka.it.NetworkFaults.Weather;
import io.minikafka.it.clients.Clients;
import io.minikafka.producer.MiniKafkaProducer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The disk ends only as many syncs as a test allows, and the broker's clock stands. So a transaction that needs more never ends. */
final class TransactionSyncsTest extends BrokerTestBase {
    private static final long SEED = 1;
    private static final TopicPartition OUT = new TopicPartition("out", 0);

    private final Semaphore syncs = new Semaphore(Integer.MAX_VALUE / 2);
    private PowerLossDisk disk;
    private FaultyNetwork network;
    private boolean hidesNewProtocol;
    private AutoCloseable producer;
    private Runnable commit;
    private Consumer<String> beginWith;

    enum Client {
        OURS(3),
        KAFKA(3),
        /** Its markers could end the next transaction, which therefore also waits until the log says that they are written. */
        KAFKA_OLD_PROTOCOL(4);

        final int syncsBackToBack;

        Client(int syncsBackToBack) {
            this.syncsBackToBack = syncsBackToBack;
        }
    }

    private void start(Client client, String flushPolicy) throws IOException {
        disk = new PowerLossDisk(SEED, folder);
        hidesNewProtocol = client == Client.KAFKA_OLD_PROTOCOL;
        network = FaultyNetwork.start(
                () -> broker().address(), new Weather(0, 0, 0, 0, 0), SEED, (frame, from, to) -> response(frame));
        startBroker();
        createTopic(connect(), "out", 1, "{'flush.policy':'" + flushPolicy + "'}");
        if (client == Client.OURS) {
            MiniKafkaProducer<String, String> ours =
                    new Clients(network.address()).producer("transactional.id", "till");
            ours.initTransactions();
            producer = ours;
            commit = ours::commitTransaction;
            beginWith = value -> {
                ours.beginTransaction();
                ours.send(new io.minikafka.producer.ProducerRecord<>("out", value));
                ours.flush();
            };
        } else {
            KafkaProducer<String, String> kafkas = new KafkaProducer<>(
                    Map.of("bootstrap.servers", network.address(), "transactional.id", "till"),
                    new StringSerializer(),
                    new StringSerializer());
            kafkas.initTransactions();
            producer = kafkas;
            commit = kafkas::commitTransaction;
            beginWith = value -> {
                kafkas.beginTransaction();
                kafkas.send(new ProducerRecord<>("out", value));
                kafkas.flush();
            };
        }
        transact("first");
        await().until(() -> broker().state()
                        .transactions()
                        .describe(Access.BROKER, "till")
                        .join()
                        .state()
                == TransactionState.COMPLETE_COMMIT);
    }

    private void startBroker() throws IOException {
        FaultyDisk counted = new FaultyDisk(disk);
        counted.onForce(file -> syncs.acquireUninterruptibly());
        start(
                counted,
                TestClock.standing(),
                "log.flush.policy=commit",
                "log.message.timestamp.after.max.ms=" + Long.MAX_VALUE,
                "transaction.state.log.num.partitions=1",
                "log.flush.offset.checkpoint.interval.ms=3600000",
                "advertised.port=" + network.address().replaceFirst(".*:", ""));
    }

    private byte[] response(byte[] frame) {
        return hidesNewProtocol
                ? new String(frame, ISO_8859_1)
                        .replace("transaction.version", "transaction.unknown")
                        .getBytes(ISO_8859_1)
                : frame;
    }

    @AfterEach
    void close() throws Exception {
        allow(Integer.MAX_VALUE / 2);
        producer.close();
        network.close();
    }

    private void transact(String value) {
        beginWith.accept(value);
        commit.run();
    }

    private void allow(int count) {
        syncs.drainPermits();
        syncs.release(count);
    }

    @ParameterizedTest
    @EnumSource
    void aTransactionWaitsForTwoSyncsAndTheNextOneOnlyForItsEnd(Client client) throws IOException {
        start(client, "commit");

        allow(2);
        transact("second");
        assertThat(syncs.availablePermits())
                .as("the records and the decision are synced")
                .isZero();
        long end = connect()
                .call(
                        "listOffsets",
                        "{isolationLevel:'read_committed',partitions:[{topic:'out',partition:0,timestamp:'latest'}]}")
                .result()
                .at("/partitions/0/offset")
                .asLong();

        syncs.release(10 * client.syncsBackToBack);
        for (int i = 0; i < 10; i++) {
            transact("next");
        }
        assertThat(broker().metrics().scrape().join()).doesNotContain("CONCURRENT_TRANSACTIONS");
        assertThat(end)
                .as("the end for a reader that starts before the marker is synced")
                .isEqualTo(3);
    }

    @Test
    void aCommitInATopicWithoutSyncsSurvivesAPowerCut() throws IOException {
        start(Client.KAFKA, "os");
        transact("second");

        cutPower();

        assertThat(committed(2)).containsExactly("first", "second");
    }

    private void cutPower() throws IOException {
        PowerLossDisk after = disk.cutToSynced(folder.resolve("after"));
        stop();
        disk = after;
        folder = after.root();
        startBroker();
    }

    /** A power cut looks like a restored snapshot, which may lack records of the transaction. */
    @ParameterizedTest
    @EnumSource
    void aTransactionWithoutARecordOfItsBeginningIsAbortedAfterAPowerCut(Client client) throws IOException {
        start(client, "commit");
        beginWith.accept("second");

        cutPower();

        assertThatThrownBy(commit::run).hasMessageFindingMatch("was aborted|fences");
        try (MiniKafkaProducer<String, String> plain = new Clients(network.address()).producer()) {
            plain.send(new io.minikafka.producer.ProducerRecord<>("out", "third"))
                    .join();
        }
        assertThat(committed(2)).containsExactly("first", "third");
    }

    @ParameterizedTest
    @EnumSource
    void aTransactionWithoutARecordOfItsBeginningGoesOnAfterARestart(Client client) throws IOException {
        start(client, "commit");
        beginWith.accept("second");

        stop();
        startBroker();
        commit.run();

        assertThat(committed(2)).containsExactly("first", "second");
    }

    private List<String> committed(int count) {
        List<String> values = new ArrayList<>();
        try (MiniKafkaConsumer<String, String> consumer =
                new Clients(network.address()).consumer("isolation.level", "read_committed")) {
            consumer.assign(List.of(OUT));
            while (values.size() < count) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
            }
        }
        return values;
    }
}
