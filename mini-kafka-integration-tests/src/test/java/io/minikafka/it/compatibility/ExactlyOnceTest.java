package io.minikafka.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.JavaProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.tools.TransactionalMessageCopier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Programs that read, compute and write in transactions. They are killed, and yet each record counts once. */
@ExtendWith(SharedBroker.class)
@Timeout(180)
@Tag("process")
@Tag("black-box")
final class ExactlyOnceTest {
    private static final int KILLS = Integer.getInteger("minikafka.kills", 2);

    @TempDir
    private Path folder;

    private final KafkaClients clients;

    ExactlyOnceTest(KafkaClients clients) {
        this.clients = clients;
    }

    private static List<String> numbers(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(Integer::toString).toList();
    }

    @Test
    void kafkasCopierCopiesEachRecordOnceAlthoughItAbortsAndIsKilled() throws Exception {
        int records = 2000;
        String input = clients.topic("copier-input", 1);
        String output = clients.topic("copier-output", 1);
        clients.write(input, 1, records);

        for (int i = 1; i <= KILLS; i++) {
            try (JavaProcess copier = copier(input, output, line -> {})) {
                clients.readCommitted(output, records * i / (KILLS + 2));
                copier.kill();
            }
        }
        List<String> lines = new CopyOnWriteArrayList<>();
        try (JavaProcess copier = copier(input, output, lines::add)) {
            assertThat(copier.awaitEnd()).as(lines.toString()).isZero();
        }

        assertThat(clients.readCommitted(output, records)).isEqualTo(numbers(records));
    }

    /** It reads its offset before it ends the transaction of the killed one, so it waits for the timeout. */
    private JavaProcess copier(String input, String output, Consumer<String> lines) {
        List<String> args = List.of(
                "--broker-list",
                clients.address(),
                "--transactional-id",
                input,
                "--consumer-group",
                input,
                "--input-topic",
                input,
                "--input-partition",
                "0",
                "--output-topic",
                output,
                "--transaction-size",
                "10",
                "--transaction-timeout",
                "5000",
                "--enable-random-aborts",
                "--use-group-metadata");
        return JavaProcess.start(TransactionalMessageCopier.class, args, folder.resolve("errors.log"), lines);
    }

    @Test
    void kafkaStreamsCountsRightAlthoughItIsKilled() throws Exception {
        int each = 50;
        String input = clients.topic("counted", 1);
        String output = clients.topic("counts", 1);
        List<String> args = List.of(
                clients.address(), input, output, folder.resolve("state").toString());

        for (int i = 1; i <= KILLS; i++) {
            try (JavaProcess application = start(args)) {
                writeSameKey(input, each);
                clients.readCommitted(output, each * i - each / 2);
                application.kill();
            }
        }
        try (JavaProcess application = start(args)) {
            writeSameKey(input, each);
            assertThat(clients.readCommitted(output, each * (KILLS + 1))).isEqualTo(numbers(each * (KILLS + 1)));
            application.kill();
        }
    }

    private JavaProcess start(List<String> args) {
        return JavaProcess.start(CountingApplication.class, args, folder.resolve("errors.log"), line -> {});
    }

    private void writeSameKey(String topic, int count) {
        try (KafkaProducer<String, String> producer = clients.producer()) {
            for (int i = 0; i < count; i++) {
                producer.send(new ProducerRecord<>(topic, "key", "value"));
            }
        }
    }
}
