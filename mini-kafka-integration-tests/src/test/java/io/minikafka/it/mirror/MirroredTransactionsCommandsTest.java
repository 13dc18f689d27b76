package io.minikafka.it.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.Broker;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.it.TestBroker;
import io.minikafka.it.cli.CliTestBase;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the commands say of a transaction that is open at the source of a mirror. */
@Tag("long")
final class MirroredTransactionsCommandsTest extends CliTestBase {
    @Test
    void nobodyIsAdvisedToAbortIt() throws IOException {
        try (Broker source = TestBroker.start(folder.resolve("source"))) {
            String address = "127.0.0.1:" + source.address().getPort();
            produce("bills", "a\n", "--create", "--bootstrap-server", address);
            StringSerializer text = new StringSerializer();
            Map<String, String> settings = Map.of(
                    "bootstrap.servers", address, "transactional.id", "biller", "transaction.timeout.ms", "600000");
            try (MiniKafkaProducer<String, String> producer = new MiniKafkaProducer<>(settings, text, text)) {
                producer.initTransactions();
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("bills", "open")).join();
                assertThat(run("mirror", "create", "move", "--from", address, "--no-wait")
                                .status())
                        .isZero();
                await().atMost(Duration.ofSeconds(60))
                        .until(() -> run("consume", "bills", "--isolation-level", "read_uncommitted")
                                .out()
                                .equals("a\nopen\n"));
                long hangingMs = System.currentTimeMillis() + 10_000; // the doctor overlooks a younger transaction
                await().atMost(Duration.ofSeconds(60)).until(() -> System.currentTimeMillis() > hangingMs);

                assertThat(run("doctor", "--timeout", "30").out())
                        .contains("mirror move")
                        .doesNotContain("transactions abort");
                assertThat(run("consume", "bills").err())
                        .contains("it is open at the source of mirror move")
                        .doesNotContain("transactions abort");
            }
        }
    }
}
