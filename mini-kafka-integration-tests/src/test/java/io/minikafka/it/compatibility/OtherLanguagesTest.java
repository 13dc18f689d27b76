package io.minikafka.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A small program for each client library. It writes with the codecs that the library has, reads the whole topic as a group and
 * commits; the topic begins with records of the Java client, which reads what the program wrote.
 */
@ExtendWith(SharedBroker.class)
@Timeout(90)
@Tag("foreign")
@Tag("black-box")
final class OtherLanguagesTest {
    private static final String PYTHON = "/usr/bin/python3"; // the one for which Debian packages the libraries

    private final KafkaClients clients;

    OtherLanguagesTest(KafkaClients clients) {
        this.clients = clients;
    }

    @Test
    void kafkajs() throws Exception {
        assertWritesAndReads(kafkajs("kafkajs.js"), 0, "kafkajs none", "kafkajs gzip", "kafkajs snappy");
    }

    @Test
    void kafkaPython() throws Exception {
        assertWritesAndReads(kafkaPython("kafka_python.py"), 0, "kafka-python none", "kafka-python gzip");
    }

    @Test
    void confluentKafka() throws Exception {
        assertWritesAndReads(
                confluentKafka("confluent.py"),
                45,
                "confluent none",
                "confluent gzip",
                "confluent snappy",
                "confluent lz4",
                "confluent zstd");
    }

    @Test
    void sarama() throws Exception {
        Map<String, String> environment = Map.of("GO111MODULE", "off", "GOPATH", "/usr/share/gocode");
        Program go = Program.find(
                List.of("go", "run", file("sarama.go")), environment, List.of("list", "github.com/Shopify/sarama"));

        assertWritesAndReads(go, 0, "sarama none", "sarama gzip", "sarama snappy", "sarama lz4");
    }

    @Test
    void kafkajsCopiesInTransactions() throws Exception {
        assertCopies(kafkajs("kafkajs_transactions.js"), "kafkajs");
    }

    @Test
    void confluentKafkaCopiesInTransactions() throws Exception {
        assertCopies(confluentKafka("confluent_transactions.py"), "confluent");
    }

    /** The program aborts each copy first, and then commits it. */
    private void assertCopies(Program program, String prefix) throws Exception {
        String input = clients.topic("copied", 1);
        String output = clients.topic("copies", 1);
        clients.write(input, 1, 3);

        List<String> lines = program.run("", clients.address(), input, output, "3");

        assertThat(lines).containsExactly("committed 3");
        assertThat(clients.readCommitted(output, 3)).containsExactly(prefix + " 1", prefix + " 2", prefix + " 3");
        assertThat(clients.read(output, 6)).extracting(ConsumerRecord::value).startsWith("aborted 1", prefix + " 1");
    }

    static Program kafkajs(String file) throws Exception {
        return Program.find(List.of("node", file(file)), List.of("-e", "require('kafkajs-snappy')"));
    }

    static Program kafkaPython(String file) throws Exception {
        return Program.find(List.of(PYTHON, file(file)), List.of("-c", "import kafka"));
    }

    static Program confluentKafka(String file) throws Exception {
        return Program.find(List.of(PYTHON, file(file)), List.of("-c", "import confluent_kafka"));
    }

    /** A copy, since the tests may come in a jar. */
    static String file(String name) throws IOException {
        Path file = Files.createTempFile("program", name);
        file.toFile().deleteOnExit();
        try (InputStream program = OtherLanguagesTest.class.getResourceAsStream(name)) {
            Files.copy(program, file, StandardCopyOption.REPLACE_EXISTING);
        }
        return file.toString();
    }

    /** {@code silent} is how many records more the program writes and does not print. */
    private void assertWritesAndReads(Program program, int silent, String... written) throws Exception {
        String topic = clients.topic("languages", 2);
        for (String codec : List.of("none", "gzip")) {
            try (KafkaProducer<String, String> producer = clients.producer("compression.type=" + codec)) {
                producer.send(new ProducerRecord<>(topic, codec, "java " + codec))
                        .get();
            }
        }
        List<String> values = new ArrayList<>(List.of("java none", "java gzip"));
        values.addAll(List.of(written));
        int records = values.size() + silent;

        List<String> lines = program.run("", clients.address(), topic, Integer.toString(records));

        assertThat(lines).first().isEqualTo("partitions 2");
        assertThat(lines).last().isEqualTo("committed " + records);
        assertThat(lines.subList(1, lines.size() - 1)).containsExactlyInAnyOrderElementsOf(values);
        assertThat(clients.read(topic, records))
                .extracting(ConsumerRecord::value)
                .containsAll(values);
    }
}
