package io.minikafka.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.doubles.JavaProcess;
import io.minikafka.it.compatibility.KafkaClients;
import io.minikafka.it.compatibility.SharedBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.connect.cli.ConnectStandalone;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Kafka Connect carries the lines of a file through a topic into another file. */
@ExtendWith(SharedBroker.class)
@Timeout(180)
final class ConnectTest {
    @TempDir
    private Path folder;

    private final KafkaClients clients;

    ConnectTest(KafkaClients clients) {
        this.clients = clients;
    }

    @Test
    void linesGoFromFileToFile() throws Exception {
        String topic = KafkaClients.unique("connect");
        Path from = Files.writeString(folder.resolve("from.txt"), "one\ntwo\n");
        Path to = folder.resolve("to.txt");
        Path worker = write(
                "worker.properties",
                "bootstrap.servers=" + clients.address(),
                "key.converter=org.apache.kafka.connect.storage.StringConverter",
                "value.converter=org.apache.kafka.connect.storage.StringConverter",
                "offset.storage.file.filename=" + folder.resolve("offsets"),
                "offset.flush.interval.ms=1000",
                "plugin.discovery=service_load",
                "listeners=http://127.0.0.1:0");
        Path source = write(
                "source.properties",
                "name=source",
                "connector.class=org.apache.kafka.connect.file.FileStreamSourceConnector",
                "file=" + from,
                "topic=" + topic);
        Path sink = write(
                "sink.properties",
                "name=sink",
                "connector.class=org.apache.kafka.connect.file.FileStreamSinkConnector",
                "file=" + to,
                "topics=" + topic);
        List<String> words = List.of(
                "-Xmx256m",
                "-cp",
                System.getProperty("java.class.path"),
                ConnectStandalone.class.getName(),
                worker.toString(),
                source.toString(),
                sink.toString());

        try (JavaProcess connect = JavaProcess.start(words, folder.resolve("connect.log"), line -> {})) {
            await().atMost(Duration.ofSeconds(100))
                    .until(() -> !connect.isAlive() || linesOf(to).size() == 2);
            Files.writeString(from, "three\n", StandardOpenOption.APPEND);
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> !connect.isAlive() || linesOf(to).size() == 3);
        }

        assertThat(linesOf(to)).containsExactly("one", "two", "three");
    }

    private Path write(String name, String... lines) throws Exception {
        return Files.write(folder.resolve(name), List.of(lines));
    }

    private static List<String> linesOf(Path file) throws Exception {
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }
}
