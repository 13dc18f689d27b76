package io.minikafka.it.kafka;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.security.Access;
import io.minikafka.it.FaultyNetwork;
import io.minikafka.it.NetworkFaults.Weather;
import java.io.IOException;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * A producer runs while the broker is replaced by one that has the second protocol of transactions (KAFKA-18227). A network
 * between them changes the answers of the first broker into those of an older one.
 */
final class TransactionUpgradeTest extends KafkaTestBase {
    private final FaultyNetwork network;
    private volatile boolean upgraded;

    TransactionUpgradeTest() throws IOException {
        network = FaultyNetwork.start(
                () -> broker().address(), new Weather(0, 0, 0, 0, 0), 1, (frame, brokerPort, port) -> answer(frame));
    }

    @Override
    protected Map<String, String> brokerSettings() {
        return Map.of("advertised.port", network.address().replaceFirst(".*:", ""));
    }

    @AfterEach
    void closeNetwork() throws IOException {
        network.close();
    }

    /** An older broker has no feature with this name, and another epoch of its features. */
    private byte[] answer(byte[] frame) {
        String bytes = new String(frame, ISO_8859_1);
        return upgraded || !bytes.contains("transaction.version")
                ? frame
                : bytes.replace("transaction.version", "transaction.unknown")
                        .replace("\1\10\0\0\0\0\0\0\0\4", "\1\10\0\0\0\0\0\0\0\0")
                        .getBytes(ISO_8859_1);
    }

    @Test
    void aProducerChangesToTheSecondProtocolWhileItRuns() throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", network.address(), "transactional.id", "copier", "linger.ms", 0);
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            write(producer, "first");
            producer.commitTransaction();
            int first = epoch();
            write(producer, "second");
            producer.commitTransaction();
            assertThat(epoch()).as("the first protocol keeps the epoch").isEqualTo(first);

            write(producer, "during the upgrade");
            restartBroker(() -> upgraded = true);
            producer.send(new ProducerRecord<>("out", "after it")).get();
            producer.commitTransaction();
            write(producer, "third");
            producer.commitTransaction();
            int third = epoch();
            write(producer, "fourth");
            producer.commitTransaction();

            assertThat(epoch()).as("the second protocol raises the epoch").isEqualTo(third + 1);
        }
        await().untilAsserted(() -> assertThat(readCommitted("out"))
                .containsExactly("first", "second", "during the upgrade", "after it", "third", "fourth"));
    }

    private static void write(KafkaProducer<String, String> producer, String value) throws Exception {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("out", value)).get();
    }

    private int epoch() throws Exception {
        return broker().state()
                .transactions()
                .describe(Access.BROKER, "copier")
                .get()
                .producer()
                .producerEpoch();
    }
}
