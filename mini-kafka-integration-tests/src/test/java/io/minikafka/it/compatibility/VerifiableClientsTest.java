package io.minikafka.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.JavaProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.tools.VerifiableConsumer;
import org.apache.kafka.tools.VerifiableProducer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The programs that Kafka's own system tests are made of. They say in JSON what they see. */
@ExtendWith(SharedBroker.class)
@Timeout(90)
@Tag("process")
final class VerifiableClientsTest {
    private static final String RECORDS = "20000";

    @TempDir
    private Path folder;

    private final KafkaClients clients;

    VerifiableClientsTest(KafkaClients clients) {
        this.clients = clients;
    }

    @Test
    void allThatIsAcknowledgedIsConsumedAndCommitted() throws Exception {
        String topic = clients.topic("verifiable", 3);

        List<String> produced =
                run(VerifiableProducer.class, "--topic", topic, "--max-messages", RECORDS, "--acks", "-1");
        List<String> consumed = run(
                VerifiableConsumer.class,
                "--topic",
                topic,
                "--max-messages",
                RECORDS,
                "--group-id",
                topic,
                "--reset-policy",
                "earliest");

        assertThat(produced).last().asString().contains("\"sent\":" + RECORDS, "\"acked\":" + RECORDS);
        assertThat(consumed).anyMatch(line -> line.contains("shutdown_complete"));
        assertThat(consumed).anyMatch(line -> line.contains("partitions_assigned"));
        assertThat(consumed)
                .filteredOn(line -> line.contains("offsets_committed"))
                .isNotEmpty()
                .allMatch(line -> line.contains("\"success\":true"));
        assertThat(consumed.stream().mapToInt(VerifiableClientsTest::consumed).sum())
                .isEqualTo(Integer.parseInt(RECORDS));
    }

    private static int consumed(String line) {
        String count =
                line.replaceFirst("^\\{\"timestamp\":\\d+,\"name\":\"records_consumed\",\"count\":(\\d+).*", "$1");
        return count.equals(line) ? 0 : Integer.parseInt(count);
    }

    private List<String> run(Class<?> program, String... args) {
        List<String> all = new CopyOnWriteArrayList<>(List.of("--bootstrap-server", clients.address()));
        all.addAll(List.of(args));
        List<String> lines = new CopyOnWriteArrayList<>();
        int status = JavaProcess.start(program, all, folder.resolve("errors.log"), lines::add)
                .awaitEnd();
        assertThat(status).as(lines.toString()).isZero();
        return lines;
    }
}
